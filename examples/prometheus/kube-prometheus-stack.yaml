# Values for the kube-prometheus-stack chart, with the routes and inhibitions of alertmanager.yml.
# Replace the receivers "pager" and "tickets" with your own.
#
# Helm replaces lists instead of merging them, so this file repeats the stack's defaults. If your values already have
# alertmanager.config, don't pass this file. Copy our entries into your lists instead, with our routes first.
alertmanager:
  config:
    route:
      routes:
        # Each page has its own group, so that it never waits behind an earlier one.
        - matchers: ['alertname=~"Etcd.*"', 'severity="critical"']
          receiver: pager
          group_by: ["..."]
          group_wait: 0s
          group_interval: 15s
          repeat_interval: 1h
        # Several sidecars often fail for one reason.
        - matchers: ['alertname=~"EtcdProbe.*"']
          receiver: tickets
          group_by: [alertname, job, namespace, cluster]
          repeat_interval: 2d
        # The sidecars have already waited to see whether the problem lasts.
        - matchers: ['alertname=~"Etcd.*"']
          receiver: tickets
          group_by: ["..."]
          group_wait: 0s
          group_interval: 15s
          repeat_interval: 2d
        # The stack's default.
        - matchers: ['alertname = "Watchdog"']
          receiver: "null"

    inhibit_rules:
      - source_matchers: ['alertname="EtcdUnavailable"']
        target_matchers: ['alertname=~"EtcdDegraded|EtcdMemberDown"']
        equal: [job, namespace, cluster, cluster_id]
      - source_matchers: ['alertname="EtcdRequestsFailing"']
        target_matchers: ['alertname=~"EtcdDegraded|EtcdMemberDown"']
        equal: [job, namespace, cluster, cluster_id, member]
      - source_matchers: ['alertname="EtcdWritesRefused"']
        target_matchers: ['alertname=~"EtcdInDanger|EtcdNeedsMaintenance"', 'cause=~"quota|not-compacted"']
        equal: [job, namespace, cluster, cluster_id]
      - source_matchers: ['alertname="EtcdUnreachable"']
        target_matchers: ['alertname=~"EtcdProbeBlind|EtcdProbeGone"']
        equal: [job, namespace, cluster]
      # The stack's defaults.
      - source_matchers: ['severity = critical']
        target_matchers: ['severity =~ warning|info']
        equal: [namespace, alertname]
      - source_matchers: ['severity = warning']
        target_matchers: ['severity = info']
        equal: [namespace, alertname]
      - source_matchers: ['alertname = InfoInhibitor']
        target_matchers: ['severity = info']
        equal: [namespace]
      - target_matchers: ['alertname = InfoInhibitor']

    receivers:
      - name: pager
        webhook_configs:
          - url: http://alerts.example.com/pager
      - name: tickets
        webhook_configs:
          - url: http://alerts.example.com/tickets
      # The stack's default.
      - name: "null"
