# Measures the links between the listeners and prints a matrix. It tests the host network first, then the pod network.
# Three nodes take about a minute.
apiVersion: batch/v1
kind: Job
metadata:
  name: preflight-run
  namespace: kube-system
spec:
  # A bad verdict is a valid result, so don't retry.
  backoffLimit: 0
  ttlSecondsAfterFinished: 86400
  template:
    metadata:
      labels:
        app.kubernetes.io/name: etcd-probe-preflight-run
    spec:
      restartPolicy: Never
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
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: etcd-probe
          image: registry.example.com/etcd-probe-tool:0.2.0
          args:
            - preflight
            - run
            - --members=host=dns+preflight-host
            - --members=pod=dns+preflight-pod
            - --ports=12380
            - --duration=10s
            - --bulk=1s
            - --token-file=/etc/etcd-probe/token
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
