class-of-its-chart:
  base: platform-on-four-pcs
  edit:
  - file: Pulumi.home.yaml
    replace: 'longhorn: {}'
    with: 'longhorn: { priority: low }'
  expected:
  - rule: priority-without-effect
    file: Pulumi.home.yaml
    line: 40
    path: services.longhorn.priority
    value: longhorn
    problem: "the priority of longhorn cannot be chosen: its pods come with a class of their own, above all others"
    fix: remove `services.longhorn.priority`

chart-of-your-own:
  base: own-applications
  edit:
  - file: Pulumi.home.yaml
    replace: 'wiki: { service: own,'
    with: 'wiki: { service: own, priority: high,'
  expected:
  - rule: priority-without-effect
    file: Pulumi.home.yaml
    line: 81
    path: services.wiki.priority
    value: wiki
    problem: "the priority of wiki cannot be chosen: Isthmus knows of no pods of it"
    fix: remove `services.wiki.priority`

manifest-says-it-already:
  base: own-applications
  edit:
  - file: apps/whoami/whoami.yaml
    replace: '      automountServiceAccountToken: false'
    with: |2-
            priorityClassName: mine
            automountServiceAccountToken: false
  - file: Pulumi.home.yaml
    replace: 'manifests: apps/whoami/whoami.yaml'
    with: |-
      manifests: apps/whoami/whoami.yaml
              priority: high
  expected:
  - rule: priority-without-effect
    file: Pulumi.home.yaml
    line: 85
    path: services.whoami.priority
    value: whoami
    problem: "the priority of whoami cannot be chosen: the Deployment whoami names a class itself"
    fix: remove `services.whoami.priority`
