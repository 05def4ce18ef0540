# Completes when it is safe to stop the member, or fails after ten minutes:
#   kubectl apply -f job.yaml && kubectl -n kube-system wait --for=condition=complete --timeout=11m job/can-stop
apiVersion: batch/v1
kind: Job
metadata:
  name: can-stop
  namespace: kube-system
spec:
  # No retries are needed, because the command itself waits.
  backoffLimit: 0
  ttlSecondsAfterFinished: 3600
  template:
    metadata:
      labels:
        app.kubernetes.io/name: etcd-probe-can-stop
    spec:
      restartPolicy: Never
      # Run on the node whose member you want to stop.
      nodeName: control-plane-2
      hostNetwork: true
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: etcd-probe
          image: registry.example.com/etcd-probe-tool:0.2.0
          args:
            - can-stop
            - --wait=10m
            - --move-leader
            # While this is held, can-stop refuses to stop other members. Release it with --release and the same holder.
            - --hold=30m
            - --holder=control-plane-2
            - --endpoints=https://127.0.0.1:2379
            - --cacert=/etc/kubernetes/pki/etcd/ca.crt
            - --cert=/etc/kubernetes/pki/etcd/healthcheck-client.crt
            - --key=/etc/kubernetes/pki/etcd/healthcheck-client.key
          resources:
            requests:
              cpu: 50m
              memory: 128Mi
            limits:
              memory: 256Mi
          securityContext:
            # kubeadm's keys belong to root.
            runAsUser: 0
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: ca, mountPath: /etc/kubernetes/pki/etcd/ca.crt, readOnly: true}
            - {name: cert, mountPath: /etc/kubernetes/pki/etcd/healthcheck-client.crt, readOnly: true}
            - {name: key, mountPath: /etc/kubernetes/pki/etcd/healthcheck-client.key, readOnly: true}
      volumes:
        - {name: tmp, emptyDir: {medium: Memory}}
        - {name: ca, hostPath: {path: /etc/kubernetes/pki/etcd/ca.crt, type: File}}
        - {name: cert, hostPath: {path: /etc/kubernetes/pki/etcd/healthcheck-client.crt, type: File}}
        - {name: key, hostPath: {path: /etc/kubernetes/pki/etcd/healthcheck-client.key, type: File}}
