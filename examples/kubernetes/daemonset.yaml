# Generated from the chart with mode=daemonset. Replace registry.example.com with your registry.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: etcd-probe
  namespace: kube-system
  labels:
    app.kubernetes.io/name: etcd-probe
    app.kubernetes.io/instance: "etcd-probe"
    app.kubernetes.io/version: "0.2.0"
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: etcd-probe
      app.kubernetes.io/instance: "etcd-probe"
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 1
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: etcd-probe
        app.kubernetes.io/name: etcd-probe
        app.kubernetes.io/version: 0.2.0
    spec:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  - {key: node-role.kubernetes.io/control-plane, operator: Exists}
      tolerations:
        - operator: Exists
      priorityClassName: system-node-critical
      # etcd listens on the node's addresses, and the sidecar must keep working when the network plugin fails.
      hostNetwork: true
      terminationGracePeriodSeconds: 20
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsGroup: 0
        runAsUser: 0
        seccompProfile:
          type: RuntimeDefault
      initContainers:
        # Checks that the test writes go to etcd's disk. Only this container sees the data directory.
        - name: check-node
          image: "registry.example.com/etcd-probe:0.2.0"
          imagePullPolicy: IfNotPresent
          args:
            - sidecar
            - --check-config
            - --data-volume=/host/var/lib/etcd/member
            - --probe-dir=/probe
          resources:
            limits:
              memory: 512Mi
            requests:
              cpu: 50m
              memory: 128Mi
          terminationMessagePolicy: FallbackToLogsOnError
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: etcd-data
              mountPath: /host/var/lib/etcd
              readOnly: true
              recursiveReadOnly: IfPossible
            - {name: probe-dir, mountPath: /probe}
            - {name: probe-tmp, mountPath: /tmp}
      containers:
        - name: etcd-probe
          image: "registry.example.com/etcd-probe:0.2.0"
          imagePullPolicy: IfNotPresent
          args:
            - sidecar
            - --cacert=/etc/kubernetes/pki/etcd/ca.crt
            - --cert=/etc/kubernetes/pki/etcd/healthcheck-client.crt
            - --endpoints=https://127.0.0.1:2379
            - --key=/etc/kubernetes/pki/etcd/healthcheck-client.key
            - --probe-dir=/probe
            - --history=/var/lib/etcd-probe/history
            - --listen=:9579
          env:
            # For `kubectl exec POD -- etcd-probe check`, and for steps that name the right pod.
            - {name: SIDECAR_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            - {name: SIDECAR_POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: SIDECAR_NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
            - {name: SIDECAR_PROBE_DIR, value: /probe}
            - {name: ETCDCTL_CACERT, value: "/etc/kubernetes/pki/etcd/ca.crt"}
            - {name: ETCDCTL_CERT, value: "/etc/kubernetes/pki/etcd/healthcheck-client.crt"}
            - {name: ETCDCTL_ENDPOINTS, value: "https://127.0.0.1:2379"}
            - {name: ETCDCTL_KEY, value: "/etc/kubernetes/pki/etcd/healthcheck-client.key"}
          ports:
            - {name: metrics, containerPort: 9579}
          livenessProbe:
            httpGet: {path: /-/healthy, port: 9579}
            periodSeconds: 20
            timeoutSeconds: 5
            failureThreshold: 3
          readinessProbe:
            httpGet: {path: /-/ready, port: 9579}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 3
          startupProbe:
            httpGet: {path: /-/healthy, port: 9579}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 30
          resources:
            limits:
              memory: 512Mi
            requests:
              cpu: 50m
              memory: 128Mi
          terminationMessagePolicy: FallbackToLogsOnError
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - {name: etcd-ca, mountPath: /etc/kubernetes/pki/etcd/ca.crt, readOnly: true}
            - {name: etcd-client-cert, mountPath: /etc/kubernetes/pki/etcd/healthcheck-client.crt, readOnly: true}
            - {name: etcd-client-key, mountPath: /etc/kubernetes/pki/etcd/healthcheck-client.key, readOnly: true}
            - {name: probe-dir, mountPath: /probe}
            - {name: probe-state, mountPath: /var/lib/etcd-probe}
            - name: cgroups
              mountPath: /host/sys/fs/cgroup
              readOnly: true
              recursiveReadOnly: IfPossible
            - {name: container-names, mountPath: /var/log/containers, readOnly: true}
            - {name: probe-tmp, mountPath: /tmp}
      volumes:
        # Single files, because their directory also has the CA's key.
        - name: etcd-ca
          hostPath: {path: /etc/kubernetes/pki/etcd/ca.crt, type: File}
        - name: etcd-client-cert
          hostPath: {path: /etc/kubernetes/pki/etcd/healthcheck-client.crt, type: File}
        - name: etcd-client-key
          hostPath: {path: /etc/kubernetes/pki/etcd/healthcheck-client.key, type: File}
        - name: probe-dir
          emptyDir: {}
        - name: probe-state
          hostPath: {path: /var/lib/etcd-probe, type: DirectoryOrCreate}
        - name: cgroups
          hostPath: {path: /sys/fs/cgroup, type: Directory}
        - name: container-names
          hostPath: {path: /var/log/containers, type: DirectoryOrCreate}
        - name: probe-tmp
          emptyDir: {medium: Memory, sizeLimit: 16Mi}
        - name: etcd-data
          hostPath: {path: /var/lib/etcd, type: Directory}
