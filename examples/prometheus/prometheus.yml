# Scrapes a sidecar that runs on this machine with its default settings, and loads the alerts:
#
#   sudo etcd-probe sidecar &
#   prometheus --config.file=prometheus.yml
global:
  scrape_interval: 15s

rule_files:
  - alerts.rules.yml

scrape_configs:
  # Keep "etcd" out of the job name, because the etcd mixin treats every target of such a job as a member.
  - job_name: control-plane-probe
    static_configs:
      # For a cluster, start each sidecar with --listen NODE_ADDRESS:9579 and list all of them. For several clusters,
      # add one entry for each, with labels: {cluster: NAME}.
      - targets: ["127.0.0.1:9579"]
    # If the sidecars use TLS and a password (docs/reference/listener.md):
    # scheme: https
    # tls_config: {ca_file: probe-ca.crt}
    # basic_auth: {username: prometheus, password_file: probe-password}

# alerting:
#   alertmanagers:
#     - static_configs: [{targets: ["127.0.0.1:9093"]}]
