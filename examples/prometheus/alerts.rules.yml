# etcd-probe's alerts, for Prometheus 2.42 or later and for vmalert. Severity "critical" is a page, and "warning" is a ticket.
#
# Each sidecar exports the cluster's open problems, with the texts of their notifications as labels. Sidecars with the same
# job, namespace, cluster and cluster_id labels watch the same etcd cluster. The first two lines of most rules make one
# alert of them: "max by" drops the other labels of the targets, such as pod, and "topk" takes one sidecar's text.
#
# Any target can export our metric names, so every selector starts with our job. If yours has another name, replace
# control-plane-probe in this whole file. The chart adds its namespace to each selector.
groups:
  - name: etcd
    interval: 5s
    rules:
      # One sidecar is enough, because the others may have died with their nodes. But its node is only cut off if another
      # sidecar saw a write succeed during the outage, or in the last 30s. The shortest outage has the best text.
      - alert: EtcdUnavailable
        expr: |-
          bottomk by (job, namespace, cluster, cluster_id) (1,
            max by (job, namespace, cluster, cluster_id, kind, member, instance, headline, impact, next, runbook) (
              etcd_probe_problem_duration_seconds{job="control-plane-probe", kind="unavailable", cluster_id!=""}
              unless clamp_min(etcd_probe_problem_duration_seconds{job="control-plane-probe", kind="unavailable"}, 30)
                > on (job, namespace, cluster, cluster_id) group_left () min by (job, namespace, cluster, cluster_id) (
                  (etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe"} < 10)
                  + time() - timestamp(etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe"}))))
        keep_firing_for: 1m
        # An empty value removes a label, so that a new text is not a new alert. Annotations can still read it.
        labels: &page {severity: critical, kind: "", instance: "", headline: "", impact: "", next: "", runbook: ""}
        annotations: &text
          summary: >-
            {{ or $labels.cluster $externalLabels.cluster "etcd" }}: {{ $labels.headline }}
            {{- if eq $labels.kind "disrupted" }} (it is over)
            {{- else if ne $labels.kind "at-risk" }} (for {{ humanizeDuration $value }}){{ end }}
          description: "{{ $labels.impact }}\n{{ $labels.next }}"
          status_url: http://{{ $labels.instance }}/
          runbook_url: http://{{ $labels.instance }}/runbook#{{ $labels.runbook }}

      - alert: EtcdWritesRefused
        expr: |-
          topk by (job, namespace, cluster, cluster_id, member, cause) (1,
            max by (job, namespace, cluster, cluster_id, kind, member, cause, instance, headline, impact, next, runbook) (
              etcd_probe_problem_duration_seconds{job="control-plane-probe", kind="writes-refused"}))
        keep_firing_for: 1m
        labels: *page
        annotations: *text

      # In an outage, every node seems to be cut off. So that pages only if some sidecar has seen writes succeed throughout
      # the last minute. An outage does not end an earlier page.
      - alert: EtcdRequestsFailing
        expr: |-
          topk by (job, namespace, cluster, cluster_id, member) (1,
            max by (job, namespace, cluster, cluster_id, kind, member, instance, headline, impact, next, runbook) (
              etcd_probe_problem_duration_seconds{job="control-plane-probe", kind="requests-failing"}
              or last_over_time(etcd_probe_problem_duration_seconds{job="control-plane-probe", kind="cut-off"}[30s]) and on (job, namespace, cluster, cluster_id) max_over_time(
                min by (job, namespace, cluster, cluster_id) (etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe"})[1m:5s]) < 10
              or etcd_probe_problem_duration_seconds{job="control-plane-probe", kind="cut-off"}
                and on (job, namespace, cluster, cluster_id, member) ALERTS{job="control-plane-probe", alertname="EtcdRequestsFailing"}))
        keep_firing_for: 1m
        labels: *page
        annotations: *text

      # The sidecar has already waited, for 30s or less if time is short.
      - alert: EtcdInDanger
        expr: |-
          topk by (job, namespace, cluster, cluster_id, member, cause) (1,
            max by (job, namespace, cluster, cluster_id, kind, member, cause, instance, headline, impact, next, runbook) (
              etcd_probe_problem_duration_seconds{job="control-plane-probe", kind="in-danger"}))
        keep_firing_for: 2m
        labels: *page
        annotations: *text

      # A member's page keeps this ticket and the next from beginning, but does not end them.
      - alert: EtcdMemberDown
        expr: |-
          topk by (job, namespace, cluster, cluster_id, member) (1,
            max by (job, namespace, cluster, cluster_id, kind, member, instance, headline, impact, next, runbook) (
              etcd_probe_problem_duration_seconds{job="control-plane-probe", kind="member-down"}))
          unless on (job, namespace, cluster, cluster_id, member) (
            last_over_time(etcd_probe_problem_duration_seconds{job="control-plane-probe", kind=~"requests-failing|cut-off"}[1m])
            unless on (job, namespace, cluster, cluster_id, member) ALERTS{job="control-plane-probe", alertname="EtcdMemberDown", alertstate="firing"})
        # Raise this if your nodes take longer to reboot.
        for: 5m
        keep_firing_for: 1m
        labels: &ticket {severity: warning, kind: "", instance: "", headline: "", impact: "", next: "", runbook: ""}
        annotations: *text

      - alert: EtcdDegraded
        expr: |-
          topk by (job, namespace, cluster, cluster_id, member, cause) (1,
            max by (job, namespace, cluster, cluster_id, kind, member, cause, instance, headline, impact, next, runbook) (
              etcd_probe_problem_duration_seconds{job="control-plane-probe", kind="degraded"}))
          unless on (job, namespace, cluster, cluster_id, member) (
            last_over_time(etcd_probe_problem_duration_seconds{job="control-plane-probe", kind=~"requests-failing|cut-off"}[1m])
            unless on (job, namespace, cluster, cluster_id, member) ALERTS{job="control-plane-probe", alertname="EtcdDegraded"})
        keep_firing_for: 1m
        labels: *ticket
        annotations: *text

      # Trouble that is over, and had no other alert. More of it on the same day is the same ticket.
      - alert: EtcdDisrupted
        expr: |-
          topk by (job, namespace, cluster, cluster_id, member) (1,
            max by (job, namespace, cluster, cluster_id, kind, member, instance, headline, impact, next, runbook) (
              etcd_probe_problem_duration_seconds{job="control-plane-probe", kind="disrupted"}))
          unless on (job, namespace, cluster, cluster_id, member) last_over_time(ALERTS{job="control-plane-probe", alertname=~"EtcdDegraded|EtcdRequestsFailing|EtcdAtRisk", alertstate="firing"}[2m])
          unless on (job, namespace, cluster, cluster_id) last_over_time(ALERTS{job="control-plane-probe", alertname=~"EtcdUnavailable|EtcdRequestsFailing", member="cluster"}[2m])
        keep_firing_for: 1d
        labels: *ticket
        annotations: *text

      # The member is at risk in the ranking. The wait outlasts one burst of stalls, and starts after EtcdDegraded.
      - alert: EtcdAtRisk
        expr: |-
          topk by (job, namespace, cluster, cluster_id, member) (1,
            max by (job, namespace, cluster, cluster_id, kind, member, instance, headline, impact, next, runbook) (
              etcd_probe_problem_duration_seconds{job="control-plane-probe", kind="at-risk"}))
          unless on (job, namespace, cluster, cluster_id, member) (
            ALERTS{job="control-plane-probe", alertname="EtcdDegraded"}
            unless on (job, namespace, cluster, cluster_id, member) ALERTS{job="control-plane-probe", alertname="EtcdAtRisk", alertstate="firing"})
        for: 30m
        keep_firing_for: 15m
        labels: *ticket
        annotations: *text

      - alert: EtcdNeedsMaintenance
        expr: |-
          topk by (job, namespace, cluster, cluster_id, member, cause) (1,
            max by (job, namespace, cluster, cluster_id, kind, member, cause, instance, headline, impact, next, runbook) (
              etcd_probe_problem_duration_seconds{job="control-plane-probe", kind="maintenance"}))
        for: 5m
        keep_firing_for: 5m
        labels: *ticket
        annotations: *text

  # Alerts about the sidecars themselves.
  - name: etcd-probe
    interval: 15s
    rules:
      # If all nodes die, no sidecar is left to report the outage.
      - alert: EtcdUnreachable
        expr: |-
          group by (job, namespace, cluster, cluster_id) (
            last_over_time(etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe"}[1d])
            and on (job, namespace, cluster, instance) up{job="control-plane-probe"}
            unless on (job, namespace, cluster, instance) etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe"} < 60
          )
          unless on (job, namespace, cluster, cluster_id) etcd_probe_cluster_last_commit_age_seconds{job="control-plane-probe"} < 60
          unless on (job, namespace, cluster) last_over_time(etcd_probe_problem_duration_seconds{job="control-plane-probe", kind=~"unavailable|writes-refused", cluster_id!=""}[30s])
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: '{{ or $labels.cluster $externalLabels.cluster "etcd" }}: etcd may be down. No sidecar has reported a write for over 1m'
          description: |-
            The nodes or all their sidecars are down, or the sidecars cannot use etcd.
            On Kubernetes, see whether etcd works: `kubectl get --raw /readyz/etcd`
            With the package (on any member): `sudo etcd-probe check`
          runbook_url: &runbook >-
            {{ with query `topk(1, etcd_probe_build_info{job="control-plane-probe"})` }}http://{{ . | first | label "instance" }}/runbook{{ else }}docs/runbook.md{{ end }}#alerts

      # Each line is one cause. A node that is down has its ticket already.
      - alert: EtcdProbeBlind
        expr: |-
          topk by (job, namespace, cluster, instance) (1, group by (job, namespace, cluster, instance, cause) (
            label_replace(up{job="control-plane-probe"} == 0, "cause", "scrape-fails", "", "")
            or label_replace(etcd_probe_status{job="control-plane-probe", status="unknown"} == 1, "cause", "status-unknown", "", "")
            or label_replace(etcd_probe_problem_duration_seconds{job="control-plane-probe", kind="unavailable", cluster_id=""}, "cause", "no-cluster", "", "")
            or label_replace(time() - etcd_probe_last_report_timestamp_seconds{job="control-plane-probe"} > 60, "cause", "report-outdated", "", "")
            or label_replace(etcd_probe_disk_probe_state{job="control-plane-probe", state="failed"} == 1, "cause", "disk-probe-fails", "", "")
            or label_replace(etcd_probe_self_history_failing{job="control-plane-probe"} == 1, "cause", "history-not-saved", "", "")))
          unless on (job, namespace, cluster, instance) (
            last_over_time(etcd_probe_local_member_info{job="control-plane-probe"}[1d])
            and on (job, namespace, cluster, member) last_over_time(etcd_probe_problem_duration_seconds{job="control-plane-probe", kind="member-down"}[1m]))
        for: 10m
        labels: {severity: warning, cause: ""}
        annotations:
          summary: '{{ or $labels.cluster $externalLabels.cluster "etcd" }}: The sidecar at {{ $labels.instance }} has not worked for 10m ({{ $labels.cause }})'
          description: |-
            Problems of its member can go unnoticed.
            With the chart, read the logs: `kubectl logs -n kube-system -l app.kubernetes.io/name=etcd-probe --prefix --ignore-errors`
            With the package (on its node): `sudo journalctl -u etcd-probe -n 20`
          runbook_url: *runbook

      # A member had a sidecar, has none now, is not down, and has not been removed from the others' member list.
      - alert: EtcdProbeGone
        expr: |-
          group by (job, namespace, cluster, instance) (
            last_over_time(etcd_probe_local_member_info{job="control-plane-probe"}[6h])
            unless on (job, namespace, cluster, instance) up{job="control-plane-probe"}
            unless on (job, namespace, cluster, member) etcd_probe_local_member_info{job="control-plane-probe"}
            unless on (job, namespace, cluster, member) last_over_time(etcd_probe_problem_duration_seconds{job="control-plane-probe", kind="member-down"}[1m])
            unless (last_over_time(etcd_probe_local_member_info{job="control-plane-probe"}[6h])
              and on (job, namespace, cluster) etcd_probe_member_reachable{job="control-plane-probe"}
              unless on (job, namespace, cluster, member) etcd_probe_member_reachable{job="control-plane-probe"}))
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: '{{ or $labels.cluster $externalLabels.cluster "etcd" }}: The sidecar at {{ $labels.instance }} has not been a scrape target for 10m'
          description: Problems of its member can go unnoticed. Check the service discovery, and the node's labels and taints.
          runbook_url: *runbook

      # One sidecar is enough, because only the one that requested a move knows that it failed. A dry run never alerts.
      - alert: EtcdProbeProtectionSuspended
        expr: |-
          topk by (job, namespace, cluster) (1, group by (job, namespace, cluster, instance) (
            (etcd_probe_protection_suspended{job="control-plane-probe"} == 1 or etcd_probe_protection_budget_left{job="control-plane-probe"} == 0)
            and on (job, namespace, cluster, instance) etcd_probe_protection_mode{job="control-plane-probe", mode="on"} == 1
          ))
        labels: *ticket
        annotations:
          summary: '{{ or $labels.cluster $externalLabels.cluster "etcd" }}: No leader protection for now'
          description: >-
            A sidecar will not move the leadership, because a move failed or did not help, or because the hourly budget
            of leader changes is used up. Its status page has the reason.
          status_url: http://{{ $labels.instance }}/
          runbook_url: *runbook

      # A sidecar that fails or is gone has its own ticket.
      - alert: EtcdProbeAbsent
        expr: |-
          absent(etcd_probe_status{job="control-plane-probe"})
          unless on () up{job="control-plane-probe"} == 0
          unless on () (last_over_time(etcd_probe_local_member_info{job="control-plane-probe"}[6h]) unless on (instance) up{job="control-plane-probe"})
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Prometheus does not scrape any etcd-probe
          description: >-
            No other alert of etcd-probe can fire, because no sidecar matches {job="control-plane-probe"}. Scrape
            the sidecars with these labels, or check that the PodMonitor has the labels that your Prometheus selects.
          runbook_url: *runbook
