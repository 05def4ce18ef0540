# Tests of alerts.rules.yml. Run: promtool test rules alerts.test.yml
#
# AlertsOnTracesIT covers recorded faults. These cases cover what a trace cannot show, such as sidecars that disagree.
# The queries on ALERTS list every alert, so a second alert for the same problem fails the test.
rule_files:
  - ../alerts.rules.yml
evaluation_interval: 15s
tests:
  - name: the only surviving sidecar pages once, and its new texts are the same alert
    interval: 15s
    external_labels: {cluster: prod}
    input_series:
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe", instance="n1", cluster_id="a"}', values: '1 15+15x7 1x10'}
      - {series: 'etcd_probe_local_member_info{job="control-plane-probe", instance="n1", member="m1"}', values: '1x20'}
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe", instance="n2", cluster_id="a"}', values: '1 1 stale'}
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe", instance="n3", cluster_id="a"}', values: '1 1 stale'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n1", cluster_id="a", kind="unavailable", member="cluster", headline="No quorum", impact="Impact.", next="Step.", runbook="entry"}', values: '_ 15 30 stale'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n1", cluster_id="a", kind="unavailable", member="cluster", headline="Still no quorum", impact="Impact.", next="Step.", runbook="entry"}', values: '_x3 45+15x5 stale'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n1", cluster_id="a", kind="cut-off", member="m1"}', values: '_ _ 30+15x7 stale'}
    promql_expr_test:
      - expr: count by (alertname, member) (ALERTS{alertstate="firing", alertname!="EtcdProbeAbsent"})
        eval_time: 1m
        exp_samples:
          - {labels: '{alertname="EtcdUnavailable", member="cluster"}', value: 1}
      - expr: count by (alertname, member) (ALERTS{alertstate="firing", alertname!="EtcdProbeAbsent"})
        eval_time: 2m15s
        exp_samples:
          - {labels: '{alertname="EtcdUnavailable", member="cluster"}', value: 1}
      - expr: count by (alertname, member) (ALERTS{alertstate="firing", alertname!="EtcdProbeAbsent"})
        eval_time: 3m30s
        exp_samples: []
    alert_rule_test:
      - {alertname: EtcdUnavailable, eval_time: 15s, exp_alerts: []}
      - alertname: EtcdUnavailable
        eval_time: 30s
        exp_alerts:
          - exp_labels: {job: control-plane-probe, cluster_id: a, member: cluster, severity: critical}
            exp_annotations:
              summary: "prod: No quorum (for 30s)"
              description: "Impact.\nStep."
              status_url: http://n1/
              runbook_url: http://n1/runbook#entry

  - name: a sidecar that is cut off pages for its own member
    interval: 15s
    input_series:
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe", instance="n1", cluster_id="a"}', values: '1+15x30'}
      - {series: 'etcd_probe_local_member_info{job="control-plane-probe", instance="n1", member="m1"}', values: '1x30'}
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe", instance="n2", cluster_id="a"}', values: '1x30'}
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe", instance="n3", cluster_id="a"}', values: '1x30'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n1", cluster_id="a", kind="unavailable", member="cluster"}', values: '_ 15+15x29'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n1", cluster_id="a", kind="cut-off", member="m1", headline="m1 fails", impact="Impact.", next="Step.", runbook="entry"}', values: '_ _ 30+15x28'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n2", cluster_id="a", kind="member-down", member="m1"}', values: '_ 15+15x29'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n3", cluster_id="a", kind="member-down", member="m1"}', values: '_ 15+15x29'}
    promql_expr_test:
      - expr: count by (alertname, cluster, member) (ALERTS{alertstate="firing", alertname!="EtcdProbeAbsent"})
        eval_time: 7m
        exp_samples:
          - {labels: '{alertname="EtcdRequestsFailing", member="m1"}', value: 1}
    alert_rule_test:
      - {alertname: EtcdRequestsFailing, eval_time: 15s, exp_alerts: []}
      - alertname: EtcdRequestsFailing
        eval_time: 30s
        exp_alerts:
          - exp_labels: {job: control-plane-probe, cluster_id: a, member: m1, severity: critical}
            exp_annotations:
              summary: "etcd: m1 fails (for 30s)"
              description: "Impact.\nStep."
              status_url: http://n1/
              runbook_url: http://n1/runbook#entry

  - name: an outage neither ends nor repeats the page for a member that was cut off before it
    interval: 15s
    input_series:
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe", instance="n1", cluster_id="a"}', values: '1x5 15+15x5 1x20'}
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe", instance="n3", cluster_id="a"}', values: '1x5 15+15x5 1x20'}
      - {series: 'etcd_probe_local_member_info{job="control-plane-probe", instance="n1", member="m1"}', values: '1x32'}
      - {series: 'etcd_probe_local_member_info{job="control-plane-probe", instance="n3", member="m3"}', values: '1x32'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n1", cluster_id="a", kind="requests-failing", member="m1"}', values: '_ 15+15x4 stale _x6 15+15x3 stale'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n1", cluster_id="a", kind="cut-off", member="m1"}', values: '_x8 30+15x3 stale'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n3", cluster_id="a", kind="unavailable", member="cluster"}', values: '_x6 15+15x5 stale'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n3", cluster_id="a", kind="cut-off", member="m3"}', values: '_x7 30+15x4 stale'}
    promql_expr_test:
      - expr: count by (alertname, member) (ALERTS{alertstate="firing", alertname!="EtcdProbeAbsent"})
        eval_time: 3m15s
        exp_samples:
          - {labels: '{alertname="EtcdUnavailable", member="cluster"}', value: 1}
          - {labels: '{alertname="EtcdRequestsFailing", member="m1"}', value: 1}
      - expr: count by (alertname, member) (ALERTS{alertstate="firing", alertname!="EtcdProbeAbsent"})
        eval_time: 6m
        exp_samples: []

  - name: an outage is not described by a sidecar that was cut off before it
    interval: 15s
    input_series:
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe", instance="n1", cluster_id="a"}', values: '1 1 1 15+15x5'}
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe", instance="n3", cluster_id="a"}', values: '1 16+15x7'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n1", cluster_id="a", kind="unavailable", member="cluster", headline="m2 and m3 are missing", impact="Impact.", next="Step.", runbook="entry"}', values: '_x3 15+15x5'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n3", cluster_id="a", kind="unavailable", member="cluster", headline="m3 is cut off"}', values: '_ 15+15x7'}
    alert_rule_test:
      - {alertname: EtcdUnavailable, eval_time: 30s, exp_alerts: []}
      - alertname: EtcdUnavailable
        eval_time: 1m
        exp_alerts:
          - exp_labels: {job: control-plane-probe, cluster_id: a, member: cluster, severity: critical}
            exp_annotations:
              summary: "etcd: m2 and m3 are missing (for 30s)"
              description: "Impact.\nStep."
              status_url: http://n1/
              runbook_url: http://n1/runbook#entry

  - name: a healthy cluster with the same member names hides no outage, with or without a cluster label
    interval: 15s
    input_series:
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe", instance="n1", cluster_id="a", cluster="eu"}', values: '1x4'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n1", cluster_id="a", kind="unavailable", member="cluster", cluster="us"}', values: '15x4'}
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe", instance="n2", cluster_id="b"}', values: '1x4'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n3", cluster_id="a", kind="unavailable", member="cluster"}', values: '15x4'}
    promql_expr_test:
      - expr: count by (alertname, cluster, member) (ALERTS{alertstate="firing", alertname!="EtcdProbeAbsent"})
        eval_time: 30s
        exp_samples:
          - {labels: '{alertname="EtcdUnavailable", member="cluster"}', value: 1}
          - {labels: '{alertname="EtcdUnavailable", member="cluster", cluster="us"}', value: 1}

  - name: an old sample from remote write hides no outage
    interval: 15s
    input_series:
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe", instance="n1", cluster_id="a"}', values: '1'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n2", cluster_id="a", kind="unavailable", member="cluster"}', values: '_ 15+15x4'}
    promql_expr_test:
      - expr: count by (alertname, cluster, member) (ALERTS{alertstate="firing", alertname!="EtcdProbeAbsent"})
        eval_time: 15s
        exp_samples: []
      - expr: count by (alertname, cluster, member) (ALERTS{alertstate="firing", alertname!="EtcdProbeAbsent"})
        eval_time: 30s
        exp_samples:
          - {labels: '{alertname="EtcdUnavailable", member="cluster"}', value: 1}

  # Prometheus does not mark a series as stale that ended while it was down.
  - name: series from before a restart of Prometheus do not page for the survivor of an outage, and hide no page
    interval: 15s
    input_series:
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe", instance="n1", cluster_id="a"}', values: '40 _ 1x14'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n1", cluster_id="a", kind="unavailable", member="cluster"}', values: '40'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n1", cluster_id="a", kind="cut-off", member="m1"}', values: '40'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n1", cluster_id="a", kind="requests-failing", member="m3"}', values: '_x7 15x3'}
    promql_expr_test:
      - expr: count by (alertname, member) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="EtcdRequestsFailing", member="m3"}', value: 1}

  - name: the end of an outage does not page for a survivor that is scraped last
    interval: 15s
    input_series:
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe", instance="n1", cluster_id="a"}', values: '1 15+15x7 1x10'}
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe", instance="n2", cluster_id="a"}', values: '1 stale _x6 1x11'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n1", cluster_id="a", kind="unavailable", member="cluster"}', values: '_ 15+15x7 stale'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n1", cluster_id="a", kind="cut-off", member="m1"}', values: '_ _ 30+15x6 stale'}
    promql_expr_test:
      - expr: count by (alertname, member) (last_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 4m30s
        exp_samples:
          - {labels: '{alertname="EtcdUnavailable", member="cluster"}', value: 1}

  - name: a sidecar that is cut off is no outage if a restarted Prometheus scrapes it first
    interval: 15s
    input_series:
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe", instance="n2", cluster_id="a"}', values: '1'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n1", cluster_id="a", kind="unavailable", member="cluster"}', values: '_x8 160'}
    alert_rule_test:
      - {alertname: EtcdUnavailable, eval_time: 2m, exp_alerts: []}

  - name: a new or worse problem is a new alert, and ends no other
    interval: 15s
    input_series:
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe", instance="n1", cluster_id="a"}', values: '1x8'}
      - {series: 'etcd_probe_local_member_info{job="control-plane-probe", instance="n1", member="m1"}', values: '1x8'}
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe", instance="n2", cluster_id="a"}', values: '1x8'}
      - {series: 'etcd_probe_local_member_info{job="control-plane-probe", instance="n2", member="m2"}', values: '1x8'}
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe", instance="n3", cluster_id="a"}', values: '1x8'}
      - {series: 'etcd_probe_local_member_info{job="control-plane-probe", instance="n3", member="m3"}', values: '1x8'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n1", cluster_id="a", kind="degraded", member="m1", headline="m1: disk slow", impact="Impact.", next="Step.", runbook="entry"}', values: '_ 40x15'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n2", cluster_id="a", kind="degraded", member="m1"}', values: '_ 39x15'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n3", cluster_id="a", kind="degraded", member="m1"}', values: '_ 39x15'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n1", cluster_id="a", kind="requests-failing", member="m1"}', values: '_ _ 15x15'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n2", cluster_id="a", kind="requests-failing", member="m2"}', values: '_x4 15x12'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n2", cluster_id="a", kind="degraded", member="m2"}', values: '_x6 40x3 stale'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n3", cluster_id="a", kind="unavailable", member="cluster"}', values: '_x10 15x6'}
    promql_expr_test:
      - expr: count by (alertname, cluster, member) (ALERTS{alertstate="firing", alertname!="EtcdProbeAbsent"})
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="EtcdDegraded", member="m1"}', value: 1}
          - {labels: '{alertname="EtcdRequestsFailing", member="m1"}', value: 1}
          - {labels: '{alertname="EtcdRequestsFailing", member="m2"}', value: 1}
      - expr: count by (alertname, cluster, member) (ALERTS{alertstate="firing", alertname!="EtcdProbeAbsent"})
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="EtcdDegraded", member="m1"}', value: 1}
          - {labels: '{alertname="EtcdRequestsFailing", member="m1"}', value: 1}
          - {labels: '{alertname="EtcdRequestsFailing", member="m2"}', value: 1}
          - {labels: '{alertname="EtcdUnavailable", member="cluster"}', value: 1}
    alert_rule_test:
      - {alertname: EtcdDegraded, eval_time: 0s, exp_alerts: []}
      - alertname: EtcdDegraded
        eval_time: 15s
        exp_alerts:
          - exp_labels: {job: control-plane-probe, cluster_id: a, member: m1, severity: warning}
            exp_annotations:
              summary: "etcd: m1: disk slow (for 40s)"
              description: "Impact.\nStep."
              status_url: http://n1/
              runbook_url: http://n1/runbook#entry

  - name: gaps under a minute do not end a page
    interval: 15s
    input_series:
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe", instance="n3", cluster_id="a"}', values: '1x20'}
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe", instance="n1", cluster_id="a"}', values: '1x20'}
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe", instance="n2", cluster_id="a"}', values: '1x20'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n2", cluster_id="a", kind="requests-failing", member="m3"}', values: '_ 15 stale _ _ 15 stale _ _ 15 stale _ _ 15'}
    promql_expr_test:
      - expr: count by (alertname, cluster, member) (ALERTS{alertstate="firing", alertname!="EtcdProbeAbsent"})
        eval_time: 0s
        exp_samples: []
      - expr: count by (alertname, cluster, member) (ALERTS{alertstate="firing", alertname!="EtcdProbeAbsent"})
        eval_time: 1m
        exp_samples:
          - {labels: '{alertname="EtcdRequestsFailing", member="m3"}', value: 1}
      - expr: count by (alertname, cluster, member) (ALERTS{alertstate="firing", alertname!="EtcdProbeAbsent"})
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="EtcdRequestsFailing", member="m3"}', value: 1}
      - expr: count by (alertname, cluster, member) (ALERTS{alertstate="firing", alertname!="EtcdProbeAbsent"})
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="EtcdRequestsFailing", member="m3"}', value: 1}

  - name: a node that is down is one ticket, after the time for a reboot
    interval: 15s
    input_series:
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe", instance="n1", cluster_id="a"}', values: '1x60'}
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe", instance="n2", cluster_id="a"}', values: '1x60'}
      - {series: 'etcd_probe_local_member_info{job="control-plane-probe", instance="n3", member="m3"}', values: '1 stale'}
      - {series: 'up{job="control-plane-probe", instance="n3"}', values: '1 0x60'}
      - {series: 'etcd_probe_status{job="control-plane-probe", instance="n3", status="unknown"}', values: '0 stale'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n1", cluster_id="a", kind="member-down", member="m3", headline="m3: member down", impact="Impact.", next="Step.", runbook="entry"}', values: '1+15x60'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n2", cluster_id="a", kind="member-down", member="m3"}', values: '0+15x60'}
    promql_expr_test:
      - expr: count by (alertname, cluster, member) (ALERTS{alertstate="firing", alertname!="EtcdProbeAbsent"})
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="EtcdMemberDown", member="m3"}', value: 1}
    alert_rule_test:
      - {alertname: EtcdMemberDown, eval_time: 4m45s, exp_alerts: []}
      - alertname: EtcdMemberDown
        eval_time: 5m
        exp_alerts:
          - exp_labels: {job: control-plane-probe, cluster_id: a, member: m3, severity: warning}
            exp_annotations:
              summary: "etcd: m3: member down (for 5m 1s)"
              description: "Impact.\nStep."
              status_url: http://n1/
              runbook_url: http://n1/runbook#entry

  - name: trouble that is over is a ticket, unless it had an alert
    interval: 15s
    input_series:
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe", instance="n1", cluster_id="a"}', values: '1x20'}
      - {series: 'etcd_probe_local_member_info{job="control-plane-probe", instance="n1", member="m1"}', values: '1x20'}
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe", instance="n2", cluster_id="a"}', values: '1x20'}
      - {series: 'etcd_probe_local_member_info{job="control-plane-probe", instance="n2", member="m2"}', values: '1x20'}
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe", instance="n3", cluster_id="a"}', values: '1x20'}
      - {series: 'etcd_probe_local_member_info{job="control-plane-probe", instance="n3", member="m3"}', values: '1x20'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n1", cluster_id="a", kind="disrupted", member="m1", headline="m1: disk stalls", impact="Impact.", next="Step.", runbook="entry"}', values: '_x8 25x3 stale'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n2", cluster_id="a", kind="degraded", member="m2"}', values: '40x3 stale'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n2", cluster_id="a", kind="disrupted", member="m2"}', values: '_x8 90x3 stale'}
    promql_expr_test:
      - expr: count by (alertname, cluster, member) (ALERTS{alertstate="firing", alertname!="EtcdProbeAbsent"})
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="EtcdDisrupted", member="m1"}', value: 1}
    alert_rule_test:
      - {alertname: EtcdDisrupted, eval_time: 1m, exp_alerts: []}
      - alertname: EtcdDisrupted
        eval_time: 5m
        exp_alerts:
          - exp_labels: {job: control-plane-probe, cluster_id: a, member: m1, severity: warning}
            exp_annotations:
              summary: "etcd: m1: disk stalls (it is over)"
              description: "Impact.\nStep."
              status_url: http://n1/
              runbook_url: http://n1/runbook#entry

  - name: a member at risk gets one ticket, unless it was a burst or it is degraded
    interval: 1m
    input_series:
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n1", cluster_id="a", kind="at-risk", member="m1", headline="m1 is most at risk", impact="Data.", next="Step.", runbook="etcdatrisk"}', values: '0+60x50'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n1", cluster_id="a", kind="disrupted", member="m1"}', values: '_x40 25 stale'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n1", cluster_id="a", kind="at-risk", member="m2"}', values: '0+60x22 stale'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n1", cluster_id="a", kind="at-risk", member="m3"}', values: '0+60x50'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n1", cluster_id="a", kind="degraded", member="m3"}', values: '0+60x50'}
    alert_rule_test:
      - {alertname: EtcdAtRisk, eval_time: 29m, exp_alerts: []}
      - {alertname: EtcdDisrupted, eval_time: 45m, exp_alerts: []}
      - alertname: EtcdAtRisk
        eval_time: 35m
        exp_alerts:
          - exp_labels: {job: control-plane-probe, cluster_id: a, member: m1, severity: warning}
            exp_annotations:
              summary: "etcd: m1 is most at risk"
              description: "Data.\nStep."
              status_url: http://n1/
              runbook_url: http://n1/runbook#etcdatrisk

  - name: each stage of a database that fills notifies, and one sidecar is enough
    interval: 15s
    input_series:
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe", instance="n1", cluster_id="a"}', values: '1x30'}
      - {series: 'etcd_probe_local_member_info{job="control-plane-probe", instance="n1", member="m1"}', values: '1x30'}
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe", instance="n2", cluster_id="a"}', values: '1x30'}
      - {series: 'etcd_probe_local_member_info{job="control-plane-probe", instance="n2", member="m2"}', values: '1x30'}
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe", instance="n3", cluster_id="a"}', values: '1x30'}
      - {series: 'etcd_probe_local_member_info{job="control-plane-probe", instance="n3", member="m3"}', values: '1x30'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n1", cluster_id="a", kind="maintenance", member="cluster", cause="quota", headline="Filling", impact="Impact.", next="Step.", runbook="entry"}', values: '9x21 stale'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n1", cluster_id="a", kind="in-danger", member="cluster", cause="quota", headline="Nearly full", impact="Impact.", next="Step.", runbook="entry"}', values: '_x22 9x3 stale'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n1", cluster_id="a", kind="writes-refused", member="cluster", cause="alarm", headline="Full", impact="Impact.", next="Step.", runbook="entry"}', values: '_x26 9x3'}
    alert_rule_test:
      - {alertname: EtcdNeedsMaintenance, eval_time: 4m45s, exp_alerts: []}
      - alertname: EtcdNeedsMaintenance
        eval_time: 5m
        exp_alerts:
          - exp_labels: {job: control-plane-probe, cluster_id: a, member: cluster, severity: warning, cause: quota}
            exp_annotations:
              summary: "etcd: Filling (for 9s)"
              description: "Impact.\nStep."
              status_url: http://n1/
              runbook_url: http://n1/runbook#entry
      - {alertname: EtcdInDanger, eval_time: 5m15s, exp_alerts: []}
      - alertname: EtcdInDanger
        eval_time: 5m30s
        exp_alerts:
          - exp_labels: {job: control-plane-probe, cluster_id: a, member: cluster, severity: critical, cause: quota}
            exp_annotations:
              summary: "etcd: Nearly full (for 9s)"
              description: "Impact.\nStep."
              status_url: http://n1/
              runbook_url: http://n1/runbook#entry
      - {alertname: EtcdWritesRefused, eval_time: 6m15s, exp_alerts: []}
      - alertname: EtcdWritesRefused
        eval_time: 6m30s
        exp_alerts:
          - exp_labels: {job: control-plane-probe, cluster_id: a, member: cluster, severity: critical, cause: alarm}
            exp_annotations:
              summary: "etcd: Full (for 9s)"
              description: "Impact.\nStep."
              status_url: http://n1/
              runbook_url: http://n1/runbook#entry

  - name: the death of the last sidecar pages, but a restore with a new cluster ID does not
    interval: 1m
    input_series:
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe", instance="n1", cluster_id="a"}', values: '1 stale'}
      - {series: 'up{job="control-plane-probe", instance="n1"}', values: '1 0x5'}
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe", instance="n2", cluster_id="a"}', values: '1x2 stale'}
      - {series: 'up{job="control-plane-probe", instance="n2"}', values: '1x2 0x3'}
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe", instance="n3", cluster_id="old"}', values: '1 stale'}
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe", instance="n3", cluster_id="new"}', values: '_ 1x5'}
      - {series: 'up{job="control-plane-probe", instance="n3"}', values: '1x6'}
      # The link to the runbook must not lead to this target.
      - {series: 'etcd_probe_build_info{job="other", instance="x"}', values: '1x6'}
    alert_rule_test:
      - {alertname: EtcdUnreachable, eval_time: 3m45s, exp_alerts: []}
      - alertname: EtcdUnreachable
        eval_time: 4m
        exp_alerts:
          - exp_labels: {job: control-plane-probe, cluster_id: a, severity: critical}
            exp_annotations:
              summary: "etcd: etcd may be down. No sidecar has reported a write for over 1m"
              description: |-
                The nodes or all their sidecars are down, or the sidecars cannot use etcd.
                On Kubernetes, see whether etcd works: `kubectl get --raw /readyz/etcd`
                With the package (on any member): `sudo etcd-probe check`
              runbook_url: docs/runbook.md#alerts

  - name: a sidecar that is down is reported, but no target of another job
    interval: 1m
    input_series:
      - {series: 'etcd_probe_status{job="control-plane-probe", instance="n1:9579", status="unknown"}', values: '0x40'}
      - {series: 'etcd_probe_local_member_info{job="control-plane-probe", instance="n1:9579", member="m1"}', values: '1x40'}
      - {series: 'etcd_probe_local_member_info{job="control-plane-probe", instance="n2:9579", member="m2"}', values: '1 stale'}
      - {series: 'etcd_probe_status{job="control-plane-probe", instance="n2:9579", status="unknown"}', values: '0 stale'}
      - {series: 'up{job="control-plane-probe", instance="n2:9579"}', values: '1 0x20'}
      - {series: 'up{job="node", instance="n3:9579"}', values: '0x20'}
    promql_expr_test:
      - expr: count by (alertname, cluster, instance) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="EtcdProbeBlind", instance="n2:9579"}', value: 1}
    alert_rule_test:
      - {alertname: EtcdProbeBlind, eval_time: 10m, exp_alerts: []}
      - alertname: EtcdProbeBlind
        eval_time: 11m
        exp_alerts:
          - exp_labels: {job: control-plane-probe, instance: "n2:9579", severity: warning}
            exp_annotations:
              summary: "etcd: The sidecar at n2:9579 has not worked for 10m (scrape-fails)"
              description: |-
                Problems of its member can go unnoticed.
                With the chart, read the logs: `kubectl logs -n kube-system -l app.kubernetes.io/name=etcd-probe --prefix --ignore-errors`
                With the package (on its node): `sudo journalctl -u etcd-probe -n 20`
              runbook_url: docs/runbook.md#alerts

  - name: a sidecar that cannot save its history is reported
    interval: 1m
    input_series:
      - {series: 'etcd_probe_status{job="control-plane-probe", instance="n1:9579", status="unknown"}', values: '0x20'}
      - {series: 'etcd_probe_self_history_failing{job="control-plane-probe", instance="n1:9579"}', values: '0x20'}
      - {series: 'etcd_probe_self_history_failing{job="control-plane-probe", instance="n2:9579"}', values: '1x20'}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="EtcdProbeBlind", instance="n2:9579"}', value: 1}

  - name: sidecars that never responded are reported
    interval: 1m
    input_series:
      - {series: 'up{job="control-plane-probe", instance="n1:9579"}', values: '0x20'}
      - {series: 'up{job="control-plane-probe", instance="n2:9579"}', values: '0x20'}
      - {series: 'up{job="control-plane-probe", instance="n3:9579"}', values: '0x20'}
    promql_expr_test:
      - expr: count by (alertname, cluster, instance) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="EtcdProbeBlind", instance="n1:9579"}', value: 1}
          - {labels: '{alertname="EtcdProbeBlind", instance="n2:9579"}', value: 1}
          - {labels: '{alertname="EtcdProbeBlind", instance="n3:9579"}', value: 1}

  - name: a cluster that stops sending by remote write is reported
    interval: 1m
    input_series:
      - {series: 'up{job="control-plane-probe", instance="n1:9579", cluster="eu"}', values: '1x20'}
      - {series: 'etcd_probe_local_member_info{job="control-plane-probe", instance="n1:9579", member="m1", cluster="eu"}', values: '1x20'}
      - {series: 'etcd_probe_member_reachable{job="control-plane-probe", instance="n1:9579", member="m1", cluster="eu"}', values: '1x20'}
      - {series: 'up{job="control-plane-probe", instance="n1:9579", cluster="us"}', values: '1'}
      - {series: 'etcd_probe_local_member_info{job="control-plane-probe", instance="n1:9579", member="m1", cluster="us"}', values: '1'}
      - {series: 'up{job="control-plane-probe", instance="n2:9579", cluster="us"}', values: '1'}
      - {series: 'etcd_probe_local_member_info{job="control-plane-probe", instance="n2:9579", member="m2", cluster="us"}', values: '1'}
    promql_expr_test:
      - expr: count by (alertname, cluster, instance) (ALERTS{alertstate="firing"})
        eval_time: 16m
        exp_samples:
          - {labels: '{alertname="EtcdProbeGone", instance="n1:9579", cluster="us"}', value: 1}
          - {labels: '{alertname="EtcdProbeGone", instance="n2:9579", cluster="us"}', value: 1}

  - name: a sidecar that responds can be blind too
    interval: 1m
    input_series:
      - {series: 'etcd_probe_status{job="control-plane-probe", instance="n1:9579", status="unknown", cluster="a"}', values: '1x20'}
      - {series: 'etcd_probe_status{job="control-plane-probe", instance="n1:9579", status="unknown", cluster="b"}', values: '0x40'}
      - {series: 'etcd_probe_local_member_info{job="control-plane-probe", instance="n1:9579", member="m1", cluster="b"}', values: '1x40'}
      - {series: 'etcd_probe_last_report_timestamp_seconds{job="control-plane-probe", instance="n1:9579", cluster="b"}', values: '0x20'}
      - {series: 'etcd_probe_status{job="control-plane-probe", instance="n1:9579", status="unknown", cluster="c"}', values: '0x40'}
      - {series: 'etcd_probe_local_member_info{job="control-plane-probe", instance="n1:9579", member="m1", cluster="c"}', values: '1x40'}
      - {series: 'etcd_probe_disk_probe_state{job="control-plane-probe", instance="n1:9579", state="failed", cluster="c"}', values: '1x20'}
      - {series: 'etcd_probe_status{job="control-plane-probe", instance="n1:9579", status="unknown", cluster="d"}', values: '0x40'}
      - {series: 'etcd_probe_local_member_info{job="control-plane-probe", instance="n1:9579", member="m1", cluster="d"}', values: '1x40'}
      - {series: 'etcd_probe_last_report_timestamp_seconds{job="control-plane-probe", instance="n1:9579", cluster="d"}', values: '0+60x20'}
      - {series: 'etcd_probe_disk_probe_state{job="control-plane-probe", instance="n1:9579", state="failed", cluster="d"}', values: '0x20'}
    promql_expr_test:
      - expr: count by (alertname, cluster, instance) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="EtcdProbeBlind", instance="n1:9579", cluster="a"}', value: 1}
          - {labels: '{alertname="EtcdProbeBlind", instance="n1:9579", cluster="b"}', value: 1}
          - {labels: '{alertname="EtcdProbeBlind", instance="n1:9579", cluster="c"}', value: 1}

  - name: a target that is gone is an alert, unless its member was removed
    interval: 1m
    input_series:
      - {series: 'etcd_probe_status{job="control-plane-probe", instance="n1:9579", status="unknown"}', values: '0x40'}
      - {series: 'etcd_probe_local_member_info{job="control-plane-probe", instance="n1:9579", member="m1"}', values: '1x40'}
      - {series: 'up{job="control-plane-probe", instance="n1:9579"}', values: '1x20'}
      - {series: 'etcd_probe_member_reachable{job="control-plane-probe", instance="n1:9579", member="m2"}', values: '1x20'}
      - {series: 'etcd_probe_local_member_info{job="control-plane-probe", instance="n2:9579", member="m2"}', values: '1 stale'}
      - {series: 'etcd_probe_local_member_info{job="control-plane-probe", instance="n3:9579", member="m3"}', values: '1 stale'}
    promql_expr_test:
      - expr: count by (alertname, cluster, instance) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="EtcdProbeGone", instance="n2:9579"}', value: 1}
    alert_rule_test:
      - {alertname: EtcdProbeGone, eval_time: 10m, exp_alerts: []}
      - alertname: EtcdProbeGone
        eval_time: 11m
        exp_alerts:
          - exp_labels: {job: control-plane-probe, instance: "n2:9579", severity: warning}
            exp_annotations:
              summary: "etcd: The sidecar at n2:9579 has not been a scrape target for 10m"
              description: Problems of its member can go unnoticed. Check the service discovery, and the node's labels and taints.
              runbook_url: docs/runbook.md#alerts

  - name: protection is suspended, but not in a dry run
    interval: 1m
    input_series:
      - {series: 'etcd_probe_protection_mode{job="control-plane-probe", instance="n1:9579", mode="on"}', values: '1x9'}
      - {series: 'etcd_probe_protection_suspended{job="control-plane-probe", instance="n1:9579"}', values: '0 0 1 0x6'}
      - {series: 'etcd_probe_protection_budget_left{job="control-plane-probe", instance="n1:9579"}', values: '5x4 0x4'}
      - {series: 'etcd_probe_protection_mode{job="control-plane-probe", instance="n2:9579", mode="on"}', values: '0x9'}
      - {series: 'etcd_probe_protection_suspended{job="control-plane-probe", instance="n2:9579"}', values: '1x9'}
    promql_expr_test:
      - expr: count by (alertname, cluster, instance) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples: []
      - expr: count by (alertname, cluster, instance) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="EtcdProbeProtectionSuspended"}', value: 1}
    alert_rule_test:
      - {alertname: EtcdProbeProtectionSuspended, eval_time: 1m, exp_alerts: []}
      - alertname: EtcdProbeProtectionSuspended
        eval_time: 2m
        exp_alerts:
          - exp_labels: {job: control-plane-probe, severity: warning}
            exp_annotations:
              summary: "etcd: No leader protection for now"
              status_url: http://n1:9579/
              description: >-
                A sidecar will not move the leadership, because a move failed or did not help, or because the hourly
                budget of leader changes is used up. Its status page has the reason.
              runbook_url: docs/runbook.md#alerts

  - name: another job neither fires an alert nor holds back the one that says that no sidecar is scraped
    interval: 1m
    input_series:
      - {series: 'up{job="other", instance="x"}', values: '0x11'}
      - {series: 'etcd_probe_build_info{job="other", instance="x"}', values: '1x11'}
      - {series: 'etcd_probe_status{job="other", instance="x", status="unknown"}', values: '1x11'}
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="other", instance="x", cluster_id="b"}', values: '99x11'}
      - {series: 'etcd_probe_problem_duration_seconds{job="other", instance="x", cluster_id="a", kind="writes-refused", member="cluster"}', values: '9x11'}
      - {series: 'etcd_probe_protection_mode{job="other", instance="x", mode="on"}', values: '1x11'}
      - {series: 'etcd_probe_protection_suspended{job="other", instance="x"}', values: '1x11'}
    promql_expr_test:
      - expr: count by (alertname) (last_over_time(ALERTS[1h]))
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="EtcdProbeAbsent"}', value: 2} # pending, then firing
    alert_rule_test:
      - {alertname: EtcdProbeAbsent, eval_time: 9m, exp_alerts: []}
      - alertname: EtcdProbeAbsent
        eval_time: 10m
        exp_alerts:
          - exp_labels: {job: control-plane-probe, severity: warning}
            exp_annotations:
              summary: "Prometheus does not scrape any etcd-probe"
              description: >-
                No other alert of etcd-probe can fire, because no sidecar matches {job="control-plane-probe"}. Scrape
                the sidecars with these labels, or check that the PodMonitor has the labels that your Prometheus selects.
              runbook_url: docs/runbook.md#alerts

  - name: another job neither writes nor holds back a page
    interval: 15s
    input_series:
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe", instance="n1", cluster_id="a"}', values: '15+15x4'}
      - {series: 'etcd_probe_problem_duration_seconds{job="control-plane-probe", instance="n1", cluster_id="a", kind="unavailable", member="cluster", headline="No quorum", impact="Impact.", next="Step.", runbook="entry"}', values: '15+15x4'}
      - {series: 'etcd_probe_cluster_last_commit_age_seconds{job="other", instance="x", cluster_id="a"}', values: '1x4'}
      - {series: 'etcd_probe_problem_duration_seconds{job="other", instance="x", cluster_id="a", kind="unavailable", member="cluster", headline="Other text"}', values: '99x4'}
    alert_rule_test:
      - alertname: EtcdUnavailable
        eval_time: 1m
        exp_alerts:
          - exp_labels: {job: control-plane-probe, cluster_id: a, member: cluster, severity: critical}
            exp_annotations:
              summary: "etcd: No quorum (for 1m 15s)"
              description: "Impact.\nStep."
              status_url: http://n1/
              runbook_url: http://n1/runbook#entry
