# Routes etcd-probe's alerts. Replace the two receivers with your own, or copy "routes" and "inhibit_rules" into your
# file. Then run: amtool check-config alertmanager.yml
route:
  receiver: tickets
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

# A page holds back the alerts that it makes redundant. Nothing holds back a worse problem.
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

receivers:
  - name: pager
    webhook_configs:
      - url: http://127.0.0.1:5001/pager
  - name: tickets
    webhook_configs:
      - url: http://127.0.0.1:5001/tickets
