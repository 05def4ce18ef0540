# Sends a test page and a test ticket for each cluster whose sidecars Prometheus scrapes. It does not touch etcd.
# Load this file next to alerts.rules.yml, wait for both notifications, and remove it again.
groups:
  - name: etcd-probe-test
    interval: 5s
    rules:
      # The names and severities take the same routes as the real alerts.
      # The delay lets Prometheus scrape each sidecar first.
      - alert: EtcdTestPage
        expr: count by (job, namespace, cluster) (etcd_probe_build_info{job="control-plane-probe"})
        for: 20s
        labels: {severity: critical}
        annotations: &text
          summary: '{{ or $labels.cluster $externalLabels.cluster "etcd" }}: This is a test. Sidecars that Prometheus scrapes: {{ $value }}'
          description: >-
            This alert says nothing about the health of etcd. To end the test, remove test.rules.yml from Prometheus,
            or set prometheusRule.test=false in the Helm chart.

      - alert: EtcdTestTicket
        expr: count by (job, namespace, cluster) (etcd_probe_build_info{job="control-plane-probe"})
        for: 20s
        labels: {severity: warning}
        annotations: *text
