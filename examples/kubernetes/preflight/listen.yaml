# Runs two listeners on each control-plane node, one in the host network and one in the pod network. A listener exits 15
# minutes after its last request, and Kubernetes restarts it. Delete them when you are done.
apiVersion: v1
kind: Service
metadata:
  name: preflight-host
  namespace: kube-system
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: etcd-probe-preflight
    etcd-probe/network: host
---
apiVersion: v1
kind: Service
metadata:
  name: preflight-pod
  namespace: kube-system
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: etcd-probe-preflight
    etcd-probe/network: pod
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: preflight-host
  namespace: kube-system
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: etcd-probe-preflight
      etcd-probe/network: host
  template:
    metadata:
      labels:
        app.kubernetes.io/name: etcd-probe-preflight
        etcd-probe/network: host
    spec:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  # kubeadm sets it to "", k3s and RKE2 to "true".
                  - {key: node-role.kubernetes.io/control-plane, operator: Exists}
      tolerations:
        - {key: node-role.kubernetes.io/control-plane, operator: Exists}
        # k3s and RKE2 use this taint to keep other workloads off their servers.
        - {key: CriticalAddonsOnly, operator: Exists}
      hostNetwork: true
      dnsPolicy: ClusterFirstWithHostNet
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 5
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: etcd-probe
          image: registry.example.com/etcd-probe-tool:0.2.0
          # Avoids ports 2380 and 2379, which etcd may already use on this node.
          args: [preflight, listen, "--listen=:12380", --token-file=/etc/etcd-probe/token]
          resources:
            requests:
              cpu: 50m
              memory: 128Mi
            limits:
              memory: 256Mi
          securityContext:
            runAsUser: 65532
            runAsGroup: 65532
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: token
              mountPath: /etc/etcd-probe
              readOnly: true
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: token
          secret:
            secretName: etcd-probe-preflight
        - name: tmp
          emptyDir: {medium: Memory, sizeLimit: 16Mi}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: preflight-pod
  namespace: kube-system
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: etcd-probe-preflight
      etcd-probe/network: pod
  template:
    metadata:
      labels:
        app.kubernetes.io/name: etcd-probe-preflight
        etcd-probe/network: pod
    spec:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  # kubeadm sets it to "", k3s and RKE2 to "true".
                  - {key: node-role.kubernetes.io/control-plane, operator: Exists}
      tolerations:
        - {key: node-role.kubernetes.io/control-plane, operator: Exists}
        # k3s and RKE2 use this taint to keep other workloads off their servers.
        - {key: CriticalAddonsOnly, operator: Exists}
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 5
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: etcd-probe
          image: registry.example.com/etcd-probe-tool:0.2.0
          args: [preflight, listen, "--listen=:12380", --token-file=/etc/etcd-probe/token]
          resources:
            requests:
              cpu: 50m
              memory: 128Mi
            limits:
              memory: 256Mi
          securityContext:
            runAsUser: 65532
            runAsGroup: 65532
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: token
              mountPath: /etc/etcd-probe
              readOnly: true
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: token
          secret:
            secretName: etcd-probe-preflight
        - name: tmp
          emptyDir: {medium: Memory, sizeLimit: 16Mi}
