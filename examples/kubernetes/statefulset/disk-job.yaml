# Tests whether a StorageClass is fast enough for etcd, on a new volume. It runs under the Pod Security level "restricted".
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: etcd-probe-disk
spec:
  # Use the class and the size that etcd will have, because the IOPS limit of a cloud volume often depends on its size.
  storageClassName: standard
  resources:
    requests: {storage: 8Gi}
  accessModes: [ReadWriteOnce]
---
apiVersion: batch/v1
kind: Job
metadata:
  name: etcd-probe-disk
spec:
  # The Job fails unless the verdict is OK. A bad verdict is a valid result, so don't retry.
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 65532
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: etcd-probe
          image: registry.example.com/etcd-probe:0.2.0
          command: [etcd-probe, disk, /volume]
          resources:
            # Don't set a CPU limit, because throttling would look like a slow disk.
            requests: {cpu: 200m, memory: 128Mi}
            limits: {memory: 256Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: volume, mountPath: /volume}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: volume, persistentVolumeClaim: {claimName: etcd-probe-disk}}
        - {name: tmp, emptyDir: {medium: Memory, sizeLimit: 16Mi}}
