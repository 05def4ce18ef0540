# One process that watches many clusters (docs/fleet.md). Each cluster is a secret with cluster.yaml and its keys:
#   kubectl -n monitoring create secret generic etcd-prod-eu \
#       --from-file=cluster.yaml --from-file=ca.crt --from-file=tls.crt --from-file=tls.key
# cluster.yaml: endpoints: [https://10.0.0.1:2379, ...], cacert: ca.crt, cert: tls.crt, key: tls.key
apiVersion: apps/v1
kind: Deployment
metadata:
  name: etcd-probe-fleet
  namespace: monitoring
spec:
  # A second one would only ask every member twice. For more clusters see examples/prometheus, "Many clusters".
  replicas: 1
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app.kubernetes.io/name: etcd-probe-fleet
  template:
    metadata:
      labels:
        app.kubernetes.io/name: etcd-probe-fleet
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 65532
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: etcd-probe
          image: registry.example.com/etcd-probe-fleet:0.1.0
          args:
            - sidecar
            - --fleet=/etc/etcd-probe/clusters
            - --listen=:9579
          ports:
            - name: metrics
              containerPort: 9579
          # A thousand members took 30 % of a processor and 404 MB, three thousand 94 % and 790 MB.
          resources:
            requests:
              cpu: 100m
              memory: 256Mi
            limits:
              memory: 640Mi
          startupProbe:
            httpGet: {path: /-/healthy, port: metrics}
            periodSeconds: 2
            failureThreshold: 30
          livenessProbe:
            httpGet: {path: /-/healthy, port: metrics}
            periodSeconds: 30
            timeoutSeconds: 5
          readinessProbe:
            httpGet: {path: /-/ready, port: metrics}
            periodSeconds: 10
            timeoutSeconds: 5
          securityContext:
            runAsUser: 65532
            runAsGroup: 65532
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: prod-eu
              mountPath: /etc/etcd-probe/clusters/prod-eu
              readOnly: true
            - name: prod-us
              mountPath: /etc/etcd-probe/clusters/prod-us
              readOnly: true
            - name: tmp
              mountPath: /tmp
      volumes:
        # A line here and one above for each cluster.
        - name: prod-eu
          secret: {secretName: etcd-prod-eu, defaultMode: 0440}
        - name: prod-us
          secret: {secretName: etcd-prod-us, defaultMode: 0440}
        - name: tmp
          emptyDir: {medium: Memory, sizeLimit: 16Mi}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: etcd-probe-fleet
  namespace: monitoring
  # labels: {release: kube-prometheus-stack}
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: etcd-probe-fleet
  podMetricsEndpoints:
    - port: metrics
      interval: 15s
      # The metrics bring the labels "cluster" and "member" of their own.
      honorLabels: true
      relabelings:
        # No "etcd" in the name: the alerts that come with etcd would take such a job for a member.
        - targetLabel: job
          replacement: control-plane-probe
        # Each new pod has a new address and name. Without this, the old one would count as vanished.
        - targetLabel: instance
          replacement: etcd-probe-fleet
        - action: labeldrop
          regex: pod
