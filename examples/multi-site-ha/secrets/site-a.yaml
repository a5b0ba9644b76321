registryPasswordA: ENC[AES256_GCM,data:gjF0nfdfYm6CgA==,iv:yNxXTgoY9qJ/HZflGmWBwJIBBX66hjuIKIxEoBNzJXo=,tag:v86poey6CTeO/0dEar412A==,type:str]
registryPasswordB: ENC[AES256_GCM,data:KHjw0IWAsL869Q==,iv:P44LcrWkzCznQVkSr4w/hWu+eyBcpy/jm290XJHOcuY=,tag:wD6RgbYF0S2DzqA5U/fkKw==,type:str]
sops:
  age:
    - recipient: age1p2q5a8c3zc5vgezn7jyg8d33lwgjhyxcdvgfeevmdsg2wyu7egjs8a4kal
      enc: |
        -----BEGIN AGE ENCRYPTED FILE-----
        YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSAvMmJUbFBqSXVFRnBaQWxK
        bzlsQ2U3M2p1T3psK3kxc3c3dlA0UlprWnlZCitXdFdDcFg3M08yT3U1aEpLdGlB
        OEgvTnhUTHlpdHd6bjdrZDVKOG1keGsKLS0tIEFNZUhER0lFZnlQNkRuWEcyblBK
        NElmd2IwYUlCWUhaWWdDNFNwNlFKWEkKh0eqngRk8aaxl7nFDRb7Ac3TZiSnE3gH
        e5orB2esDZmkDSCXJWkF615QpAmOeBANXR3TL+AervnC4EJsG/h8Mw==
        -----END AGE ENCRYPTED FILE-----
  lastmodified: "2026-12-25T02:12:56Z"
  mac: ENC[AES256_GCM,data:XKLf3J49HnP6dZrIlyRDMQQnLxA17bCJH1O4gW03FKYgPm6yTrKEGkpkIf88nhqSFmLPAKvNUbe+jlB+CDnkKA1ubDAqkafG/6acQoXPYBbsfTMWQ/jQLVdMm+tCkSJJ3rW/wpsOG8URkuqevrypHrql9h8obqnkgVgTIqLWPnA=,iv:HZ1ikMor/HL5mRy1nNsuLnA/+DO/YuJyy+BWNEGHJ9k=,tag:FWsYp7uLIUNLH+HD0jpzRA==,type:str]
  unencrypted_suffix: _unencrypted
  version: 3.12.2
