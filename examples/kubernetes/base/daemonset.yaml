apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: etcd-probe
  labels:
    app.kubernetes.io/name: etcd-probe
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: etcd-probe
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 1
  template:
    metadata:
      labels:
        app.kubernetes.io/name: etcd-probe
    spec:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  # kubeadm sets it to "", k3s and RKE2 to "true".
                  - {key: node-role.kubernetes.io/control-plane, operator: Exists}
      # Tolerate every taint. A node that is NotReady or under disk pressure needs the sidecar most.
      tolerations:
        - operator: Exists
      priorityClassName: system-node-critical
      # etcd's members listen on the node's addresses, and the watch must go on seeing them if the network plugin fails.
      hostNetwork: true
      dnsPolicy: ClusterFirstWithHostNet
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 20
      securityContext:
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: etcd-probe
          image: etcd-probe
          args: [sidecar, --config, /etc/etcd-probe/probe.yaml]
          env:
            - name: HOST_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.hostIP
            - name: ETCD_PROBE_LISTEN
              value: "[$(HOST_IP)]:9579"
          ports:
            - name: metrics
              containerPort: 9579
          startupProbe:
            httpGet: {path: /-/healthy, port: metrics}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 30
          livenessProbe:
            httpGet: {path: /-/healthy, port: metrics}
            periodSeconds: 20
            timeoutSeconds: 5
            failureThreshold: 3
          readinessProbe:
            httpGet: {path: /-/ready, port: metrics}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 3
          resources:
            requests:
              cpu: 50m
              memory: 128Mi
            # No limit of the processor: if it is throttled, its own pauses look like stalls.
            limits:
              memory: 256Mi
          # kubeadm's keys belong to root, and nobody else can read them. Root without any capability can read them and
          # can write to the probe directory, which the kubelet makes for root. It can do nothing else that a user could
          # not do. The overlay nonroot runs without root.
          securityContext:
            runAsUser: 0
            runAsGroup: 0
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: config
              mountPath: /etc/etcd-probe
              readOnly: true
            - name: etcd-ca
              mountPath: /etc/kubernetes/pki/etcd/ca.crt
              readOnly: true
            - name: etcd-client-certificate
              mountPath: /etc/kubernetes/pki/etcd/healthcheck-client.crt
              readOnly: true
            - name: etcd-client-key
              mountPath: /etc/kubernetes/pki/etcd/healthcheck-client.key
              readOnly: true
            - name: probe-dir
              mountPath: /var/lib/etcd/etcd-probe
            - name: control-groups
              mountPath: /host/sys/fs/cgroup
              readOnly: true
            - name: container-names
              mountPath: /var/log/containers
              readOnly: true
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: config
          configMap:
            name: etcd-probe
        # File by file: the directory also holds the CA's key and the members' keys.
        - name: etcd-ca
          hostPath: {path: /etc/kubernetes/pki/etcd/ca.crt, type: File}
        - name: etcd-client-certificate
          hostPath: {path: /etc/kubernetes/pki/etcd/healthcheck-client.crt, type: File}
        - name: etcd-client-key
          hostPath: {path: /etc/kubernetes/pki/etcd/healthcheck-client.key, type: File}
        # On the disk of etcd's data, beside member/ and never inside it. Nothing else of etcd's is mounted.
        - name: probe-dir
          hostPath: {path: /var/lib/etcd/etcd-probe, type: DirectoryOrCreate}
        # Who uses the node's disk, processors and memory: the kernel's accounts of all control groups, and links that are
        # called after pods and containers. The logs that they lead to are not mounted.
        - name: control-groups
          hostPath: {path: /sys/fs/cgroup, type: Directory}
        - name: container-names
          hostPath: {path: /var/log/containers, type: DirectoryOrCreate}
        - name: tmp
          emptyDir: {medium: Memory, sizeLimit: 16Mi}
