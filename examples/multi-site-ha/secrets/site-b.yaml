registryPasswordA: ENC[AES256_GCM,data:OSqcbUEHxZ1Ktg==,iv:YjGP/XtoRoaSz/Y2iRRnxTwhW8RqlF0ksZSIcfM+6mU=,tag:rhjRAXOwuV8GKyL64jf5iQ==,type:str]
registryPasswordB: ENC[AES256_GCM,data:F9b5r0lqRh3dIA==,iv:7vyH/b02HMTNeWXpXiJuV4klJQL/OhKpKq8uu7vMbNM=,tag:u6sh25qR6Z34EW8eUFOEZA==,type:str]
sops:
  age:
    - recipient: age1p2q5a8c3zc5vgezn7jyg8d33lwgjhyxcdvgfeevmdsg2wyu7egjs8a4kal
      enc: |
        -----BEGIN AGE ENCRYPTED FILE-----
        YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBIOTNLL3AvUFh4UW9LL3py
        MzQyWWxpZWdaUXp1WUJHMmh0M0V1L0R0MEhjCkdFdGk2bi9IZ2F0dHhwNDFWMUdk
        R3RSVW1KaTR5U1ExMDFXOFI5VlNVOU0KLS0tICs3NTBHM3NuMDFQQ3E0WjQxN0c0
        b3dheEwzUFZiUVpicHRpdjQxTHdrU2sKblW6eDCGlB/42Xg6k7Yacoq3V+xzs9XF
        35x9848A88J8E85Zaf60MOi59NB3PjxkSbxg6jnzs2h/SvEK+5LIpg==
        -----END AGE ENCRYPTED FILE-----
  lastmodified: "2026-12-25T02:12:57Z"
  mac: ENC[AES256_GCM,data:JWGpVKhKWw1vma/b3XIcDNpB0ctod8RWHYBiQkQQVqHXVbQpLbOBoyndzBI0RsAe+BenJyiDjd5NACsYQcin6CsjPmDz3XT+ne3hE7H/ItNJgReQZFDZVIfG0bmkcqxDImBgRyLgwEbgDgfAxgPpCqV5RGUDRmGgoOZB2lx/BJM=,iv:dCRL/XZREvN8S0kDpft+iIMsLeTQCxXWIx/yItlc0yc=,tag:N+MzdHFcKYR1Vi0Ztpj3Eg==,type:str]
  unencrypted_suffix: _unencrypted
  version: 3.12.2
