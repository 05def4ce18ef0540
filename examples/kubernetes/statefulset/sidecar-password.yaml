# If etcd has a root password, add this to sidecar.yaml, or apply it as a second patch.
spec:
  template:
    spec:
      containers:
        - name: etcd-probe
          env:
            - {name: ETCDCTL_USER, value: root}
            - {name: ETCDCTL_PASSWORD, valueFrom: {secretKeyRef: {name: etcd, key: etcd-root-password}}}
