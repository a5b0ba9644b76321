# Devices away from home reach the whole network by way of this pod; it needs no rights on its node.
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: tailscale }
spec:
  serviceName: tailscale
  selector: { matchLabels: { app: tailscale } }
  template:
    metadata: { labels: { app: tailscale } }
    spec:
      automountServiceAccountToken: false
      securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000, seccompProfile: { type: RuntimeDefault } }
      containers:
        - name: tailscale
          image: tailscale/tailscale:v1.102.3
          env:
            - { name: TS_USERSPACE, value: "true" }
            - { name: TS_ROUTES, value: 10.0.0.0/24 }
            - { name: TS_HOSTNAME, value: pis }
            - { name: TS_STATE_DIR, value: /state }
            - { name: TS_AUTH_ONCE, value: "true" }
            - { name: TS_KUBE_SECRET, value: "" }
          envFrom: [{ secretRef: { name: tailscale } }]
          resources: { requests: { memory: 64Mi, cpu: 50m }, limits: { memory: 128Mi } }
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
          volumeMounts: [{ name: state, mountPath: /state }, { name: tmp, mountPath: /tmp }]
      volumes: [{ name: tmp, emptyDir: {} }]
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: state }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 100Mi } } }
---
# A placeholder that no key opens. Replace it with your own, sealed with kubeseal for this namespace and name.
apiVersion: bitnami.com/v1alpha1
kind: SealedSecret
metadata:
  name: tailscale
  namespace: tailscale
spec:
  encryptedData:
    TS_AUTHKEY: AgALX0GVHET8104yHytlGo47f1uO5/ZJpcXLDSRLMZ9Frll19aaeXkOcrma/KlRNhcPRg0gZzdLHGQNgTSezNK/V6BfnhGFnzzDvccmZjIHQ5tt87PWWBr46fo40yeUZHGTKoharS2Pphi9cf7MfuLrN2Yl/LK2yHZ5GRXKGzCUs2ckHiTZk0A+KoDpi4GLSemjrE5ohSapuQaaKQXanKnCliDQ3nH6wCOzRK31n2qMaf0j/O1C28y0mnoYT6i+Tlf8cfusFtXQgrUM8CgITrfK3oCONun7xLTU6fJRcxNhXYVKCz5zkc+t4QMI+lBcgzPJ9Tni2UbETJuiXu+6aUg68z8+Vecc4cdQTJ+RJNQcU2egZbDvNKX1sQ8YfzpP/KIhS/Utdn8hhXVZedihJc9OR40uEWEG47mlaZ5omK27D32XvO+ZPuEEHui0zXRKC3/Z/sHeshaQUNK+qHBoP0Cd8tGlzqW4wwocfzhwLDVHy9nvrKOOzFPI0YZkGRBkulSlmdcCJP/8rnDHaWWk5dBDMAemFIBOPZLRUR2Iw2sYjv09dD6roYOy9lP9BRxR/1Sw+9SNzgYbrSiJqGIQLoTtWA1B3Xk2mvhXSgFaYf99/XOKkKaWZ48qAg8nDCssGBEcxe82vWFb23rXFxEW3x3y6TdC2WzWuIQJl3BFahPCCVO1rzos0nt/Fj2sWJ5Z0UkmtNwPCcdlBF2YF
  template:
    metadata:
      name: tailscale
      namespace: tailscale
