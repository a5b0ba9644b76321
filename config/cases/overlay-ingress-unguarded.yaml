no-firewall:
  base: ways-in
  edit:
  - file: Pulumi.home.yaml
    replace: |2
          firewall: {}
    with: ""
  expected:
  - rule: overlay-ingress-unguarded
    file: Pulumi.home.yaml
    line: 44
    path: services.admin.overlay.port
    value: "30043"
    problem: admin is for the overlay only, and no firewall keeps the site's own network away from port 30043
    fix: "turn on the nodes' firewall: `firewall: {}`, beside `nodes`"

firewall-off:
  base: ways-in
  edit:
  - file: Pulumi.home.yaml
    replace: "firewall: {}"
    with: "firewall: false"
  expected:
  - rule: overlay-ingress-unguarded
    file: Pulumi.home.yaml
    line: 45
    path: services.admin.overlay.port
    value: "30043"
    problem: admin is for the overlay only, and no firewall keeps the site's own network away from port 30043
    fix: "turn on the nodes' firewall: `firewall: {}`, beside `nodes`"

opened-by-hand:
  base: ways-in
  edit:
  - file: Pulumi.home.yaml
    replace: "firewall: {}"
    with: "firewall: { open: [30043/tcp] }"
  expected:
  - rule: overlay-ingress-unguarded
    file: Pulumi.home.yaml
    line: 45
    path: services.admin.overlay.port
    value: "30043"
    problem: admin is for the overlay only, and no firewall keeps the site's own network away from port 30043
    fix: take the port out of `firewall.open`
