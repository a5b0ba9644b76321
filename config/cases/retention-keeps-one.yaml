nothing:
  base: backed-up-application
  edit:
  - file: Pulumi.home.yaml
    replace: 'password: backupPassword'
    with: 'password: backupPassword, keep: { last: 0, daily: 0, weekly: 0, monthly: 0 }'
  expected:
  - rule: retention-keeps-one
    file: Pulumi.home.yaml
    line: 29
    path: services.photos.backup.restic.keep.last
    value: '0'
    problem: 'with 0 here and no other count above 1, a backup of damaged data would remove the only good copy of photos'
    fix: 'set `services.photos.backup.restic.keep.last` to `3`'

only-the-last:
  base: backed-up-application
  edit:
  - file: Pulumi.home.yaml
    replace: 'password: backupPassword'
    with: 'password: backupPassword, keep: { last: 1, daily: 0, weekly: 0, monthly: 0 }'
  expected:
  - rule: retention-keeps-one
    file: Pulumi.home.yaml
    line: 29
    path: services.photos.backup.restic.keep.last
    value: '1'
    problem: 'with 1 here and no other count above 1, a backup of damaged data would remove the only good copy of photos'
    fix: 'set `services.photos.backup.restic.keep.last` to `3`'

one-of-each:
  base: backed-up-application
  edit:
  - file: Pulumi.home.yaml
    replace: 'password: backupPassword'
    with: 'password: backupPassword, keep: { last: 1, daily: 1, weekly: 1, monthly: 1 }'
  expected:
  - rule: retention-keeps-one
    file: Pulumi.home.yaml
    line: 29
    path: services.photos.backup.restic.keep.last
    value: '1'
    problem: 'with 1 here and no other count above 1, a backup of damaged data would remove the only good copy of photos'
    fix: 'set `services.photos.backup.restic.keep.last` to `3`'
