# Puts the sidecar into etcd's own static pod: kubeadm init|join|upgrade --patches DIRECTORY. The sidecar then starts
# and ends with etcd's pod. static-pod/ does not, and is the better choice unless you want a container in that very pod.
apiVersion: v1
kind: Pod
metadata:
  labels:
    app.kubernetes.io/name: etcd-probe
spec:
  # etcd must stay the first container. kubeadm reads etcd's version from it to refuse a downgrade, and kubectl exec and
  # kubectl logs use it by default.
  $setElementOrder/containers:
    - name: etcd
    - name: etcd-probe
  containers:
    - name: etcd-probe
      image: registry.example.com/etcd-probe:0.1.0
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
      # No readiness probe: what the sidecar finds must not make etcd's pod unready.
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
        - name: probe-tmp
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
    - name: probe-tmp
      emptyDir: {medium: Memory, sizeLimit: 16Mi}
