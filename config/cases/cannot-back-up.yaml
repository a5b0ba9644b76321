a-volume-for-each-pod:
  base: backed-up-application
  edit:
  - file: apps/photos.yaml
    replace: 'replicas: 1'
    with: 'replicas: 2'
  expected:
  - rule: cannot-back-up
    file: Pulumi.home.yaml
    line: 28
    path: services.photos.backup
    value: '"library"'
    problem: 'no single running pod mounts all volumes of photos, so a backup cannot reach "library"'
    fix: 'move its workload to a service of its own, or give a reason to leave it out in `services.photos.backup.except.library`'

unknown-user:
  base: backed-up-application
  edit:
  - file: apps/photos.yaml
    replace: 'runAsUser: 1000, '
    with: ''
  expected:
  - rule: cannot-back-up
    file: Pulumi.home.yaml
    line: 28
    path: services.photos.backup
    value: 'photos'
    problem: 'the pods of photos state no runAsUser, so only root could read their files'
    fix: 'set `services.photos.podSecurity` to `baseline`, or state runAsUser in the manifest'

misspelled-exception:
  base: backed-up-application
  edit:
  - file: Pulumi.home.yaml
    replace: 'thumbnails:'
    with: 'thumbs:'
  expected:
  - rule: cannot-back-up
    file: Pulumi.home.yaml
    line: 28
    path: services.photos.backup
    value: '"thumbs"'
    problem: 'photos has no volume or database "thumbs"; it has: library, thumbnails, index, visits'
    fix: 'remove `services.photos.backup.except.thumbs`'

too-little-memory:
  base: backed-up-application
  edit:
  - file: Pulumi.home.yaml
    replace: 'password: backupPassword'
    with: 'password: backupPassword, memory: 64Mi'
  expected:
  - rule: cannot-back-up
    file: Pulumi.home.yaml
    line: 29
    path: services.photos.backup.restic
    value: '"64Mi"'
    problem: '"64Mi" of memory is too little for a restore test'
    fix: 'set `services.photos.backup.restic.memory` to `1Gi`'
