# If etcd uses TLS, add this to sidecar.yaml, or apply it as a second patch. The volume etcd-client-certs is etcd's own.
spec:
  template:
    spec:
      containers:
        - name: etcd-probe
          env:
            - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            # The name must be in etcd's certificate.
            - {name: ETCDCTL_ENDPOINTS, value: "https://$(POD).etcd-headless.$(NAMESPACE).svc.cluster.local:2379"}
            - {name: ETCDCTL_CACERT, value: /etc/etcd-probe/ca.crt}
            - {name: ETCDCTL_CERT, value: /etc/etcd-probe/cert.pem}
            - {name: ETCDCTL_KEY, value: /etc/etcd-probe/key.pem}
          volumeMounts:
            - {name: etcd-client-certs, mountPath: /etc/etcd-probe, readOnly: true}
