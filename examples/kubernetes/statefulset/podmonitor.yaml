# Makes the Prometheus operator scrape the sidecars of sidecar.yaml.
#   kubectl -n NAMESPACE apply -f podmonitor.yaml
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: etcd-probe
  labels:
    # The name of kube-prometheus-stack's Helm release.
    release: kube-prometheus-stack
spec:
  selector:
    # The labels of etcd's pods.
    matchLabels: {app.kubernetes.io/name: etcd}
  podMetricsEndpoints:
    - port: metrics
      interval: 15s
      relabelings:
        # etcd's container can have a port named metrics too.
        - {action: keep, sourceLabels: [__meta_kubernetes_pod_container_name], regex: etcd-probe}
        # The alert rules select this job.
        - {targetLabel: job, replacement: control-plane-probe}
