monthly:
  base: backed-up-application
  edit:
  - file: Pulumi.home.yaml
    replace: 'password: backupPassword'
    with: 'password: backupPassword, schedule: "0 3 1 * *", rpo: 30d'
  expected:
  - rule: schedule-misses-rpo
    file: Pulumi.home.yaml
    line: 29
    path: services.photos.backup.restic.rpo
    value: '"30d"'
    problem: '"30d" cannot be kept: the schedule "0 3 1 * *" leaves up to 31d between backups, and each takes time'
    fix: 'set `services.photos.backup.restic.rpo` to `750h`, or back up more often'

not-on-weekends:
  base: backed-up-application
  edit:
  - file: Pulumi.home.yaml
    replace: 'password: backupPassword'
    with: 'password: backupPassword, schedule: "0 3 * * 1-5", rpo: 2d'
  expected:
  - rule: schedule-misses-rpo
    file: Pulumi.home.yaml
    line: 29
    path: services.photos.backup.restic.rpo
    value: '"2d"'
    problem: '"2d" cannot be kept: the schedule "0 3 * * 1-5" leaves up to 3d between backups, and each takes time'
    fix: 'set `services.photos.backup.restic.rpo` to `78h`, or back up more often'

no-time-to-run:
  base: backed-up-application
  edit:
  - file: Pulumi.home.yaml
    replace: 'password: backupPassword'
    with: 'password: backupPassword, schedule: "0 3 * * *", rpo: 24h'
  expected:
  - rule: schedule-misses-rpo
    file: Pulumi.home.yaml
    line: 29
    path: services.photos.backup.restic.rpo
    value: '"24h"'
    problem: '"24h" cannot be kept: the schedule "0 3 * * *" leaves up to 1d between backups, and each takes time'
    fix: 'set `services.photos.backup.restic.rpo` to `30h`, or back up more often'
