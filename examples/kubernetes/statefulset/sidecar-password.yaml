# If etcd has a root password, add this to sidecar.yaml, or apply it as a second patch.
spec:
  template:
    spec:
      containers:
        - name: etcd-probe
          env:
            - {name: ETCDCTL_USER, value: root}
            - {name: ETCDCTL_PASSWORD, valueFrom: {secretKeyRef: {name: etcd, key: etcd-root-password}}}
            # Without TLS, the password goes only to the members that you name, so list them all. With TLS, remove this.
            - {name: NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            - name: ETCDCTL_ENDPOINTS
              value: "http://127.0.0.1:2379,\
                http://etcd-0.etcd-headless.$(NAMESPACE).svc.cluster.local:2379,\
                http://etcd-1.etcd-headless.$(NAMESPACE).svc.cluster.local:2379,\
                http://etcd-2.etcd-headless.$(NAMESPACE).svc.cluster.local:2379"
