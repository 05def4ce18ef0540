# A static pod beside kubeadm's etcd. Write the image's name into this file and put it into /etc/kubernetes/manifests of
# each control-plane node, after `kubeadm init` or `kubeadm join` (both want /var/lib/etcd empty). The kubelet runs it
# without an API server, so it watches even while the control plane is down.
apiVersion: v1
kind: Pod
metadata:
  name: etcd-probe
  namespace: kube-system
  labels:
    app.kubernetes.io/name: etcd-probe
    tier: control-plane
spec:
  priorityClassName: system-node-critical
  hostNetwork: true
  automountServiceAccountToken: false
  enableServiceLinks: false
  terminationGracePeriodSeconds: 20
  securityContext:
    seccompProfile:
      type: RuntimeDefault
  containers:
    - name: etcd-probe
      image: registry.example.com/etcd-probe:0.1.0
      # A static pod takes no ConfigMap, so all settings are here.
      args:
        - sidecar
        - --endpoints=https://127.0.0.1:2379
        - --cacert=/etc/kubernetes/pki/etcd/ca.crt
        - --cert=/etc/kubernetes/pki/etcd/healthcheck-client.crt
        - --key=/etc/kubernetes/pki/etcd/healthcheck-client.key
        - --probe-dir=/var/lib/etcd/etcd-probe
        # Move the leadership away from a member with a disk or CPU problem (docs/protect.md). dry-run only reports what
        # it would do, and on does it. The limits survive restarts in the probe directory, which is on the node.
        # - --protect=dry-run
        # - --state-dir=/var/lib/etcd/etcd-probe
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
        limits:
          memory: 256Mi
      securityContext:
        runAsUser: 0
        runAsGroup: 0
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities:
          drop: [ALL]
      volumeMounts:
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
    - name: etcd-ca
      hostPath: {path: /etc/kubernetes/pki/etcd/ca.crt, type: File}
    - name: etcd-client-certificate
      hostPath: {path: /etc/kubernetes/pki/etcd/healthcheck-client.crt, type: File}
    - name: etcd-client-key
      hostPath: {path: /etc/kubernetes/pki/etcd/healthcheck-client.key, type: File}
    - name: probe-dir
      hostPath: {path: /var/lib/etcd/etcd-probe, type: DirectoryOrCreate}
    - name: control-groups
      hostPath: {path: /sys/fs/cgroup, type: Directory}
    - name: container-names
      hostPath: {path: /var/log/containers, type: DirectoryOrCreate}
    - name: tmp
      emptyDir: {medium: Memory, sizeLimit: 16Mi}
