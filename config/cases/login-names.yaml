group-of-a-person:
  base: one-login
  edit:
  - file: Pulumi.home.yaml
    replace: 'mail: ada@example.com, groups: [admins, family]'
    with: 'mail: ada@example.com, groups: [admins, famliy]'
  expected:
  - rule: login-names
    file: Pulumi.home.yaml
    line: 51
    path: services.authentik.users.ada.groups.1
    value: '"famliy"'
    problem: there is no group "famliy"
    fix: write `family`, or remove it

group-that-may-use-it:
  base: one-login
  edit:
  - file: Pulumi.home.yaml
    replace: 'photos-login: [family],'
    with: 'photos-login: [family, friends],'
  expected:
  - rule: login-names
    file: Pulumi.home.yaml
    line: 53
    path: services.authentik.access.photos-login.1
    value: '"friends"'
    problem: there is no group "friends"
    fix: write `admins`, or remove it

login-of-nobody:
  base: one-login
  edit:
  - file: Pulumi.home.yaml
    replace: 'photos-login: [family],'
    with: 'photos: [family],'
  expected:
  - rule: login-names
    file: Pulumi.home.yaml
    line: 53
    path: services.authentik.access.photos
    value: '"photos"'
    problem: there is no login "photos"
    fix: write `photos-login`, or remove it

client-that-is-there:
  base: one-login
  edit:
  - file: Pulumi.home.yaml
    replace: 'applications: {'
    with: 'applications: { photos-login: { redirectUris: ["https://photos.home.home.arpa/again"] },'
  expected:
  - rule: login-names
    file: Pulumi.home.yaml
    line: 55
    path: services.authentik.applications.photos-login
    value: '"photos-login"'
    problem: '"photos-login" is already the login that photos claims'
    fix: remove `services.authentik.applications.photos-login`, or give it another name
