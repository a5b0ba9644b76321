unknown-site:
  base: with-a-witness
  edit:
  - file: Pulumi.yaml
    replace: "managedBy: home"
    with: "managedBy: hone"
  expected:
  - rule: witness-hears-nothing
    file: Pulumi.yaml
    line: 11
    path: witness.managedBy
    value: '"hone"'
    problem: '"hone" is not a site of the fleet'
    fix: 'did you mean `home`? Known: home, cabin'

no-monitoring:
  base: with-a-witness
  edit:
  - file: Pulumi.home.yaml
    replace: "services:\n      monitoring: {}"
    with: "services: {}"
  expected:
  - rule: witness-hears-nothing
    file: Pulumi.yaml
    line: 12
    path: witness.overlay
    value: '"10.147.17.99"'
    problem: 'no site calls "10.147.17.99", because none has monitoring'
    fix: 'add the service monitoring to a site, or remove `witness`'

node-off-the-overlay:
  base: with-a-witness
  edit:
  - file: Pulumi.home.yaml
    replace: "overlay: 10.147.17.11"
    with: "overlay: none"
  expected:
  - rule: witness-hears-nothing
    file: Pulumi.home.yaml
    line: 6
    path: nodes.home-1
    value: '"home-1"'
    problem: 'Alertmanager may run on "home-1", and the witness would not know its calls from there'
    fix: 'set `nodes.home-1.overlay` to its address on the overlay'
