with: [service]
good:
  - type: kubernetes:helm.sh/v3:Release
    name: argocd
    props:
      name: argocd
      chart: argo-cd
      values:
        configs:
          cm:
            admin.enabled: true
            oidc.config: |
              name: Our logins
              issuer: https://shop.example.org/application/o/argocd/
  - type: kubernetes:helm.sh/v3:Release
    name: grafana
    props:
      name: grafana
      chart: grafana
      values:
        env: [{ name: GF_AUTH_DISABLE_LOGIN_FORM, value: "false" }]
        grafana.ini:
          auth: { disable_login_form: false }
          auth.generic_oauth: { auth_url: "https://admin.site-a.home.arpa/authorize" }
bad:
  - set: { /1/values/configs/cm/admin.enabled: false }
    says: "Release argocd lets people in by shop alone: when that is down, nobody sees here why"
  - set: { /2/values/grafana.ini/auth/disable_login_form: true }
    says: "Release grafana lets people in by shop alone: when that is down, nobody sees here why"
  - set: { /2/values/env/0/value: "true" }
    says: "Release grafana lets people in by shop alone: when that is down, nobody sees here why"
fine:
  - set:
      /1/values/configs/cm/admin.enabled: "false"
      /1/values/configs/cm/oidc.config: "name: Others\nissuer: https://accounts.example.com\n"
    because: that login provider runs elsewhere
edges:
  fail:
    a provider by its host name:
      { /0/claims/0/ask: { hostName: shop.example.org }, /1/values/configs/cm/admin.enabled: false }
    a provider by an alias, and by its instance:
      {
        /0/claims/0/ask: { aliases: [shop.example.org] },
        /0/instance: logins,
        /1/values/configs/cm/admin.enabled: false,
      }
    a provider that another object of the service names:
      {
        /+:
          [
            { type: "isthmus:core:Service", name: argo, props: {} },
            { apiVersion: v1, kind: Secret, stringData: { uri: "https://shop.example.org" } },
          ],
        /1/$parent: 3,
        /4/$parent: 3,
        /1/values/configs/cm: { admin.enabled: false },
      }
  pass:
    the service's own name: { /1/$parent: 0, /1/values/configs/cm/admin.enabled: false }
    keys and values that are no issuer:
      {
        /1/values/configs/cm:
          {
            admin.enabled: false,
            issuer: shop.example.org,
            redirect_uri: "https://shop.example.org",
            issuers: "https://shop.example.org",
          },
      }
    a provider that only another service names:
      {
        /+: { type: "isthmus:core:Service", name: argo, props: {} },
        /1/$parent: 3,
        /1/values/configs/cm: { admin.enabled: false },
      }
  not-applicable:
    what is not in a cluster:
      { /+: { type: "command:local:Command", name: it, props: { admin.enabled: false } }, /2: null, /1: null }
