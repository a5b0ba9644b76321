# Films and music from the NAS.
apiVersion: v1
kind: PersistentVolume
metadata: { name: media }
spec:
  capacity: { storage: 4Ti }
  accessModes: [ReadOnlyMany]
  storageClassName: nas
  mountOptions: [nfsvers=4.2, ro]
  nfs: { server: 10.0.20.30, path: /export/media }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: media }
spec:
  accessModes: [ReadOnlyMany]
  storageClassName: nas
  volumeName: media
  resources: { requests: { storage: 4Ti } }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: config }
spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 10Gi } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: jellyfin }
spec:
  strategy: { type: Recreate }
  selector: { matchLabels: { app: jellyfin } }
  template:
    metadata: { labels: { app: jellyfin } }
    spec:
      automountServiceAccountToken: false
      securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000, seccompProfile: { type: RuntimeDefault } }
      containers:
        - name: jellyfin
          image: docker.io/jellyfin/jellyfin:10.11.4
          ports: [{ name: http, containerPort: 8096 }]
          readinessProbe: { httpGet: { path: /health, port: http } }
          resources: { requests: { memory: 384Mi, cpu: 250m }, limits: { memory: 1Gi } }
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
          volumeMounts:
            - { name: config, mountPath: /config }
            - { name: cache, mountPath: /cache }
            - { name: media, mountPath: /media, readOnly: true }
      volumes:
        - { name: config, persistentVolumeClaim: { claimName: config } }
        - { name: cache, emptyDir: { sizeLimit: 2Gi } }
        - { name: media, persistentVolumeClaim: { claimName: media } }
---
apiVersion: v1
kind: Service
metadata: { name: jellyfin }
spec: { selector: { app: jellyfin }, ports: [{ name: http, port: 80, targetPort: http }] }
