passphrase-in-an-application:
  base: backed-up-application
  edit:
  - file: Pulumi.yaml
    replace: 'password manager, paper in the safe'
    with: 'home/photos, Photos'
  expected:
  - rule: key-in-what-it-opens
    file: Pulumi.yaml
    line: 13
    path: state.passphraseAt
    value: 'home/photos'
    problem: 'the passphrase is only kept in home/photos and Photos, which cannot be restored without it'
    fix: 'add a place outside the fleet to `state.passphraseAt`, such as paper in a safe'

state-in-an-application:
  base: backed-up-application
  edit:
  - file: Pulumi.yaml
    replace: 'standsAt: Backblaze B2'
    with: 'standsAt: home/photos'
  expected:
  - rule: key-in-what-it-opens
    file: Pulumi.yaml
    line: 11
    path: state.standsAt
    value: 'home/photos'
    problem: 'the state is only kept in home/photos, which cannot be restored without it'
    fix: 'name a place outside the fleet in `state.copyAt`'

state-on-a-volume:
  base: backed-up-application
  edit:
  - file: Pulumi.yaml
    replace: 'standsAt: Backblaze B2'
    with: 'standsAt: local-path'
  expected:
  - rule: key-in-what-it-opens
    file: Pulumi.yaml
    line: 11
    path: state.standsAt
    value: 'local-path'
    problem: 'the state is only kept in local-path, which cannot be restored without it'
    fix: 'name a place outside the fleet in `state.copyAt`'
