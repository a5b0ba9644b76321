with: [release]
bad:
  - set: { /0/values/auth/password: hunter2 }
    says: "Release shop: values.auth.password holds a secret as plain text"
  - set: { /0/values/sidecar/door: 7hQ2mZ9rT4xW8kLp }
    says: "Release shop: values.sidecar.door holds a text that was drawn by lot, as secrets are"
  - set: { /0/values/users: [{ name: anna, login: "https://anna:hunter2@example.org" }] }
    says: "Release shop: values.users[0].login holds a URL with a password"
  - set: { /0/values/config: "[database]\nhost = db\npassword = hunter2\n" }
    says: "Release shop: values.config holds a secret as plain text"
  - set: { /0/values/extraArgs: [--user, anna, --password, hunter2] }
    says: "Release shop: values.extraArgs[3] holds a secret as plain text"
  - set: { /0/values/passwords: { anna: hunter2, ben: hunter3 } }
    says:
      - "Release shop: values.passwords.anna holds a secret as plain text"
      - "Release shop: values.passwords.ben holds a secret as plain text"
fine:
  - set: { /0/values/auth/password: "${PASSWORD}" }
    because: it is filled in later
  - set: { /0/values/image/digest: "sha256:e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855" }
  - set:
      {
        /0/values/podAnnotations: { checksum/config: e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855 },
      }
    because: a checksum is told to everybody
edges:
  unknown:
    files of values: { /0/valueYamlFiles: [values.yaml] }
    anything else that is not known: { /0/values/door: (unknown) }
  pass:
    a checksum that is not known: { /0/values/checksum: (unknown) }
