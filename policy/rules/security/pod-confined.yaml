good:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web, namespace: web }
    spec:
      template:
        metadata: { annotations: { container.apparmor.security.beta.kubernetes.io/front: runtime/default } }
        spec:
          securityContext:
            seccompProfile: { type: RuntimeDefault }
            sysctls: [{ name: net.ipv4.ping_group_range, value: "0 65535" }]
          containers:
            - name: front
              image: docker.io/library/nginx:1.29.3
              securityContext: { procMount: Default, appArmorProfile: { type: RuntimeDefault } }
bad:
  - set: { /0/spec/template/spec/securityContext/seccompProfile/type: Unconfined }
    says: "Deployment web/web says seccompProfile.type: Unconfined, and so is confined less than every other container"
  - set: { /0/spec/template/spec/securityContext/sysctls/0/name: kernel.msgmax }
    says: "Deployment web/web says sysctls.name: kernel.msgmax, and so is confined less than every other container"
  - set: { /0/spec/template/spec/containers/0/securityContext/procMount: Unmasked }
    says: "Deployment web/web: container front says procMount: Unmasked, and so is confined less than every other container"
  - set: { /0/spec/template/spec/containers/0/securityContext/appArmorProfile/type: Unconfined }
    says: "Deployment web/web: container front says appArmorProfile.type: Unconfined, and so is confined less than every other container"
  - set: { /0/spec/template/spec/containers/0/securityContext/seLinuxOptions: { type: spc_t } }
    says: "Deployment web/web: container front says seLinuxOptions.type: spc_t, and so is confined less than every other container"
  - set:
      /0/spec/template/metadata/annotations/container.apparmor.security.beta.kubernetes.io~1front: unconfined
    says: "Deployment web/web: container front is not confined by AppArmor, by an annotation of its pods"
fine:
  - set: { /0/spec/template/spec/securityContext: null }
    because: what is not said is as the runtime has it
edges:
  pass:
    a privileged container, which another rule refuses:
      { /0/spec/template/spec/containers/0/securityContext: { privileged: true, procMount: Unmasked } }
    another annotation with that word: { /0/spec/template/metadata/annotations: { example.org/mode: unconfined } }
  fail:
    a user and a role of SELinux:
      { /0/spec/template/spec/containers/0/securityContext/seLinuxOptions: { user: root, role: system_r } }
    a loosening beside what is not known:
      { /0/spec/template/spec/containers/0/securityContext: { procMount: Unmasked, runAsUser: (unknown) } }
