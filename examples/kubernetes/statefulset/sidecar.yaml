# Adds the sidecar to etcd's StatefulSet. It runs under the Pod Security level "restricted". This restarts each member.
#   kubectl -n NAMESPACE patch statefulset etcd --patch-file=sidecar.yaml
spec:
  template:
    spec:
      containers:
        # This keeps etcd's container first, where `kubectl logs` and `kubectl exec` go by default.
        - name: etcd
        # `kubectl etcd-probe` finds the sidecar by the names of this container and its port.
        - name: etcd-probe
          image: registry.example.com/etcd-probe:0.2.0
          args: [sidecar, --probe-dir=/var/lib/etcd-probe, "--listen=:9579"]
          env:
            - {name: ETCDCTL_ENDPOINTS, value: "http://127.0.0.1:2379"}
            - {name: SIDECAR_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            - {name: SIDECAR_POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
          ports:
            - {name: metrics, containerPort: 9579}
          # There is no readiness or liveness probe, because they could make etcd's pod unready.
          resources:
            requests: {cpu: 50m, memory: 128Mi}
            # Don't set a CPU limit, because a throttled sidecar does not measure the disk.
            limits: {memory: 512Mi}
          terminationMessagePolicy: FallbackToLogsOnError
          securityContext:
            runAsNonRoot: true
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
            seccompProfile: {type: RuntimeDefault}
          volumeMounts:
            # A directory on etcd's volume, for the test writes (4 MB) and the history (at most 50 MB). The sidecar
            # does not see etcd's data. It can write there if the pod has an fsGroup.
            - {name: data, subPath: etcd-probe, mountPath: /var/lib/etcd-probe}
            - {name: etcd-probe-tmp, mountPath: /tmp}
      volumes:
        - {name: etcd-probe-tmp, emptyDir: {medium: Memory, sizeLimit: 16Mi}}
