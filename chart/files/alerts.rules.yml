# etcd-probe's alerts. One problem fires one alert, however many sidecars report it. README.md explains the design.
#
# Targets with the same job, namespace and cluster labels are one etcd cluster. Each recording rule uses those above it,
# so keep all rules in one group and in this order.
groups:
  - name: etcd-probe
    interval: 15s
    rules:
      # Step 1: the findings that the sidecars agree on. Severity is 1 for info, 2 for warning and 3 for critical.

      # Warnings that can last for weeks have their own alert, so that they do not hide a new problem.
      # A disk whose fsync p99 is over 10ms is only info, and counts as a warning after 15 minutes.
      - record: instance:etcd_probe_finding_severity:acute
        expr: |-
          max by (job, namespace, cluster, instance, member, cause) (
            etcd_probe_finding_severity{cause!~"certificate-expiry|clock|disk-full|file-system|not-compacted|not-durable|quota|settings-differ"} == 2
            or etcd_probe_finding_severity == 3
            or 1 + (
              etcd_probe_finding_severity{cause="disk-slow"} == 1
              and min_over_time(etcd_probe_finding_severity{cause="disk-slow"}[15m]) > 0
              and etcd_probe_finding_severity{cause="disk-slow"} offset 15m > 0
            )
          )
      # A sidecar still counts while it takes a few seconds to confirm a problem.
      - record: cluster:etcd_probe_sidecars:count
        expr: count by (job, namespace, cluster) (min_over_time(etcd_probe_status{status="unknown"}[1m]) == 0 and etcd_probe_status)
      # A finding counts if it comes from the member's own sidecar, or if most sidecars rate the member as badly, for
      # any cause. So a sidecar that is cut off cannot report the other members as down.
      - record: member_cause:etcd_probe_finding_severity:agreed
        expr: |-
          max by (job, namespace, cluster, member, cause) (
            instance:etcd_probe_finding_severity:acute
              and on (job, namespace, cluster, instance, member) etcd_probe_local_member_info
            or instance:etcd_probe_finding_severity:acute == 3
              unless on (job, namespace, cluster, member)
              count by (job, namespace, cluster, member) (group without (cause) (instance:etcd_probe_finding_severity:acute == 3))
              <= on (job, namespace, cluster) group_left () cluster:etcd_probe_sidecars:count / 2
            or instance:etcd_probe_finding_severity:acute == 2
              unless on (job, namespace, cluster, member)
              count by (job, namespace, cluster, member) (group without (cause) (instance:etcd_probe_finding_severity:acute))
              <= on (job, namespace, cluster) group_left () cluster:etcd_probe_sidecars:count / 2
          )
      # While the cluster has a leader, a member has five minutes to restart or reboot. The time runs from its first
      # absence, so a crash loop or a flapping link is reported too.
      - record: member_cause:etcd_probe_finding_severity:due
        expr: |-
          member_cause:etcd_probe_finding_severity:agreed unless (
            member_cause:etcd_probe_finding_severity:agreed{cause=~"member-down|network-partition|not-serving"}
            and on (job, namespace, cluster) (etcd_probe_member_is_leader == 1 unless etcd_probe_member_reachable == 0)
            unless on (job, namespace, cluster, member) last_over_time(
              member_cause:etcd_probe_finding_severity:agreed{cause=~"member-down|network-partition|not-serving"}[5m] offset 5m
            )
          )

      # Step 2: the active problems. The label "kind" selects the alert. A problem outlasts its finding, so a finding
      # that comes and goes is one problem.

      - record: member_cause:etcd_probe_problem:active
        labels: {kind: critical}
        expr: max_over_time(member_cause:etcd_probe_finding_severity:due[15m]) == 3
      # It starts when a member has had findings for 2 of the last 10 minutes, and ends after 10 minutes without any.
      - record: member_cause:etcd_probe_problem:active
        labels: {kind: warning}
        expr: |-
          max_over_time(member_cause:etcd_probe_finding_severity:due[10m])
          and on (job, namespace, cluster, member) (
            count_over_time((group without (cause) (member_cause:etcd_probe_finding_severity:due))[10m:15s]) >= 8
            and on (job, namespace, cluster, member) member_cause:etcd_probe_finding_severity:due
            or member_cause:etcd_probe_problem:active{kind="warning"}
          )
          unless on (job, namespace, cluster, member) member_cause:etcd_probe_problem:active{kind="critical"}
          unless on (job, namespace, cluster) member:etcd_probe_problem:named{kind="critical", member="cluster"}
      # Each of these causes is its own kind. Missing compaction, the quota and the NOSPACE alarm are one problem, so
      # only the latest stage counts.
      - record: member_cause:etcd_probe_problem:active
        expr: |-
          label_replace(
            max by (job, namespace, cluster, member, cause) (
              max_over_time(etcd_probe_finding_severity{cause=~"certificate-expiry|clock|disk-full|file-system|not-compacted|not-durable|quota|settings-differ"}[2m]) >= 2
            )
            unless on (job, namespace, cluster, cause) (
              member_cause:etcd_probe_problem:active{kind="critical"}
              or label_replace(member_cause:etcd_probe_problem:active{cause="alarm"}, "cause", "quota", "", "")
              or label_replace(
                group by (job, namespace, cluster) (member_cause:etcd_probe_problem:active{cause=~"alarm|quota"}),
                "cause", "not-compacted", "", ""
              )
            ),
            "kind", "$1", "cause", "(.+)"
          )
      # Under another job name, a sidecar is a target that had its metrics in the last day.
      - record: instance:etcd_probe_blind:info
        expr: |-
          group by (job, namespace, cluster, instance, cause) (
            label_replace(
              up{job="control-plane-probe"} == 0
              or up == 0
                and on (job, namespace, cluster, instance) last_over_time(etcd_probe_status{status="unknown"}[1d]),
              "cause", "scrape-fails", "", ""
            )
            or label_replace(
              last_over_time(etcd_probe_local_member_info[6h])
              unless on (job, namespace, cluster, instance) up
              unless on (job, namespace, cluster, member) etcd_probe_local_member_info
              unless on (job, namespace, cluster, member) (
                last_over_time(etcd_probe_local_member_info[6h]) and on (job, namespace, cluster) etcd_probe_member_reachable
                unless on (job, namespace, cluster, member) etcd_probe_member_reachable
              ),
              "cause", "target-gone", "", ""
            )
            or label_replace(etcd_probe_status{status="unknown"} == 1, "cause", "status-unknown", "", "")
            or label_replace(time() - etcd_probe_last_report_timestamp_seconds > 60, "cause", "report-outdated", "", "")
            or label_replace(etcd_probe_disk_probe_state{state="failed"} == 1, "cause", "disk-probe-fails", "", "")
          )
      # A sidecar has the name of its member, or its address if it never reported one. When a whole node is down, the
      # finding about its member is the problem.
      - record: member_cause:etcd_probe_problem:active
        labels: {kind: blind}
        expr: |-
          (
            instance:etcd_probe_blind:info * on (job, namespace, cluster, instance) group_left (member)
            topk by (job, namespace, cluster, instance) (1, last_over_time(etcd_probe_local_member_info[1d]))
            or on (job, namespace, cluster, instance)
            label_replace(instance:etcd_probe_blind:info, "member", "$1", "instance", "(.*)")
          )
          unless on (job, namespace, cluster, member) member_cause:etcd_probe_finding_severity:agreed

      # Step 3: whom each alert names.

      # One member's disk, CPU or network can cause symptoms on the others, whose sidecars may not see the reason.
      - record: member_cause:etcd_probe_problem:explains
        expr: member_cause:etcd_probe_problem:active{cause=~"cpu-starved|defragmentation|disk-slow|disk-stall|maintenance|network-mtu|network-partition|raft-stuck|unresponsive"}
      - record: member_cause:etcd_probe_problem:unexplained
        expr: |-
          member_cause:etcd_probe_problem:active{cause!~"follower-lagging|leader-flapping|network-loss|network-slow|no-leader|overload|slow-requests|writes-stalled"}
          or member_cause:etcd_probe_problem:active
            unless on (job, namespace, cluster, kind) member_cause:etcd_probe_problem:explains
            unless on (job, namespace, cluster) member_cause:etcd_probe_problem:explains{kind="critical"}
      # One series for each cluster and kind. It names the member if only one is affected, otherwise "cluster". Once it
      # has named the cluster for 30s it keeps doing so, because members recover at different times.
      - record: member:etcd_probe_problem:named
        expr: |-
          label_replace(
            group by (job, namespace, cluster, kind) (
              count without (member) (group without (cause, instance) (member_cause:etcd_probe_problem:unexplained)) > 1
              or member_cause:etcd_probe_problem:unexplained{cause=~"alarm|quota"}
              or member:etcd_probe_problem:named{member="cluster"} offset 30s
                and member:etcd_probe_problem:named
                and on (job, namespace, cluster, kind) member_cause:etcd_probe_problem:unexplained
            ),
            "member", "cluster", "", ""
          )
          or on (job, namespace, cluster, kind) group without (cause, instance) (member_cause:etcd_probe_problem:unexplained)

      # One headroom for each member, for ranking. It is the lower of its own sidecar's value and the median of all
      # sidecars, so one sidecar with a bad link cannot put the other members first.
      - record: member:etcd_probe_member_headroom_ratio:agreed
        expr: |-
          min by (job, namespace, cluster, member) (
            etcd_probe_member_headroom_ratio and on (job, namespace, cluster, instance, member) etcd_probe_local_member_info
            or quantile by (job, namespace, cluster, member) (0.5, etcd_probe_member_headroom_ratio)
          )

      # Every sidecar serves the runbook. To link to another address, see README.md.
      - record: etcd_probe:runbook:info
        expr: |-
          group by (url) (
            etcd_runbook_info
            or on () label_replace(topk(1, etcd_probe_build_info), "url", "http://$1/runbook", "instance", "(.*)")
          )

      - alert: EtcdCritical
        expr: group without (kind) (member:etcd_probe_problem:named{kind="critical"})
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: >-
            etcd {{ if eq $labels.member "cluster" }}cluster{{ else }}member {{ $labels.member }}{{ end }}{{ with or $labels.cluster $externalLabels.cluster }} ({{ . }}){{ end }}
            is in critical condition:
            {{ range $i, $p := printf "group by (cause) (member_cause:etcd_probe_problem:active{job=%q,namespace=%q,cluster=%q,kind='critical'})" $labels.job $labels.namespace $labels.cluster | query | sortByLabel "cause" }}{{ if $i }}, {{ end }}{{ $p.Labels.cause }}{{ end }}.
          description: >-
            Requests fail, or the leadership or the quorum is at risk. Critical in the last 15 minutes:
            {{ range printf "member_cause:etcd_probe_problem:active{job=%q,namespace=%q,cluster=%q,kind='critical'}" $labels.job $labels.namespace $labels.cluster | query | sortByLabel "cause" | sortByLabel "member" }}{{ .Labels.cause }} on {{ .Labels.member }}. {{ end -}}
            {{ range printf "topk(1, sum_over_time(etcd_probe_finding_contributor_ratio{job=%q,namespace=%q,cluster=%q}[10m]))" $labels.job $labels.namespace $labels.cluster | query }}Likely source on {{ .Labels.member }}: {{ or .Labels.place .Labels.process }}. {{ end -}}
            The status page of any sidecar has the numbers and the next step.
          runbook_url: '{{ with query "etcd_probe:runbook:info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdcritical'
      - alert: EtcdDegraded
        expr: group without (kind) (member:etcd_probe_problem:named{kind="warning"})
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: >-
            etcd {{ if eq $labels.member "cluster" }}cluster{{ else }}member {{ $labels.member }}{{ end }}{{ with or $labels.cluster $externalLabels.cluster }} ({{ . }}){{ end }}
            is degraded:
            {{ range $i, $p := printf "group by (cause) (member_cause:etcd_probe_problem:active{job=%q,namespace=%q,cluster=%q,kind='warning'})" $labels.job $labels.namespace $labels.cluster | query | sortByLabel "cause" }}{{ if $i }}, {{ end }}{{ $p.Labels.cause }}{{ end }}.
          description: >-
            etcd works, but a warning lasts or keeps returning. In the last 10 minutes:
            {{ range printf "member_cause:etcd_probe_problem:active{job=%q,namespace=%q,cluster=%q,kind='warning'}" $labels.job $labels.namespace $labels.cluster | query | sortByLabel "cause" | sortByLabel "member" }}{{ .Labels.cause }} on {{ .Labels.member }}. {{ end -}}
            {{ range printf "topk(1, sum_over_time(etcd_probe_finding_contributor_ratio{job=%q,namespace=%q,cluster=%q}[10m]))" $labels.job $labels.namespace $labels.cluster | query }}Likely source on {{ .Labels.member }}: {{ or .Labels.place .Labels.process }}. {{ end -}}
            The status page of any sidecar has the numbers and the next step.
          runbook_url: '{{ with query "etcd_probe:runbook:info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcddegraded'
      # The member's own sidecar is enough, and the others need a majority. EtcdCritical and EtcdDegraded replace this alert.
      - alert: EtcdMemberAtRisk
        expr: |-
          member:etcd_probe_member_headroom_ratio:agreed
          and on (job, namespace, cluster, member) (
            etcd_probe_member_headroom_ratio <= 0.5
              and on (job, namespace, cluster, instance, member) etcd_probe_local_member_info
            or count by (job, namespace, cluster, member) (etcd_probe_member_headroom_ratio <= 0.5)
              > count by (job, namespace, cluster, member) (etcd_probe_member_reachable) / 2
          )
          unless on (job, namespace, cluster, member) member_cause:etcd_probe_problem:active{kind=~"critical|warning"}
          unless on (job, namespace, cluster) member:etcd_probe_problem:named{kind=~"critical|warning", member="cluster"}
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: >-
            etcd {{ if eq $labels.member "cluster" }}cluster{{ else }}member {{ $labels.member }}{{ end }}{{ with or $labels.cluster $externalLabels.cluster }} ({{ . }}){{ end }}
            is at risk: it stalled for at least half the election timeout.
          description: >-
            Its longest stall of the last day left {{ if gt $value 0.0 }}{{ $value | humanizePercentage }}{{ else }}nothing{{ end }}
            of the election timeout. A leader that uses it up can lose the leadership. Run etcd-probe check on its node
            for the time and the reason.
          runbook_url: '{{ with query "etcd_probe:runbook:info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdmemberatrisk'
      - alert: EtcdNeedsMaintenance
        expr: |-
          group without (kind) (
            label_replace(member:etcd_probe_problem:named{kind!~"critical|warning|blind"}, "cause", "$1", "kind", "(.*)")
          )
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: >-
            etcd {{ if eq $labels.member "cluster" }}cluster{{ else }}member {{ $labels.member }}{{ end }}{{ with or $labels.cluster $externalLabels.cluster }} ({{ . }}){{ end }}
            needs maintenance: {{ $labels.cause }}.
          description: >-
            This does not go away by itself, and can cause an outage later. The status page of any sidecar has the
            numbers and the next step.
          runbook_url: '{{ with query "etcd_probe:runbook:info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#{{ $labels.cause }}'
      - alert: EtcdProbeBlind
        expr: group without (kind) (member:etcd_probe_problem:named{kind="blind"})
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: >-
            etcd {{ if eq $labels.member "cluster" }}cluster{{ else }}member {{ $labels.member }}{{ end }}{{ with or $labels.cluster $externalLabels.cluster }} ({{ . }}){{ end }}
            is not fully monitored:
            {{ range $i, $p := printf "group by (cause) (member_cause:etcd_probe_problem:active{job=%q,namespace=%q,cluster=%q,kind='blind'})" $labels.job $labels.namespace $labels.cluster | query | sortByLabel "cause" }}{{ if $i }}, {{ end }}{{ $p.Labels.cause }}{{ end }}.
          description: >-
            {{ range printf "topk(10, member_cause:etcd_probe_problem:active{job=%q,namespace=%q,cluster=%q,kind='blind'})" $labels.job $labels.namespace $labels.cluster | query | sortByLabel "instance" }}{{ .Labels.cause }} at {{ .Labels.instance }}. {{ end -}}
            Problems of etcd can go unnoticed until this is fixed.
          runbook_url: '{{ with query "etcd_probe:runbook:info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobeblind'
      # One sidecar is enough, because only the one that requested a move knows that it failed. A dry run never alerts.
      - alert: EtcdProbeProtectionSuspended
        expr: |-
          label_replace(
            group by (job, namespace, cluster) (
              (etcd_probe_protection_suspended == 1 or etcd_probe_protection_budget_left == 0)
              and on (job, namespace, cluster, instance) etcd_probe_protection_mode{mode="on"} == 1
            ),
            "member", "cluster", "", ""
          )
        labels: {severity: warning}
        annotations:
          summary: >-
            etcd {{ if eq $labels.member "cluster" }}cluster{{ else }}member {{ $labels.member }}{{ end }}{{ with or $labels.cluster $externalLabels.cluster }} ({{ . }}){{ end }}
            has no leader protection for now.
          description: >-
            A sidecar will not move the leadership, because a move failed or did not help, or because the hourly budget
            of leader changes is used up. Its status page has the reason.
          runbook_url: '{{ with query "etcd_probe:runbook:info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobeprotectionsuspended'
      - alert: EtcdProbeAbsent
        expr: absent(etcd_probe_status) unless on () instance:etcd_probe_blind:info
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Prometheus does not scrape any etcd-probe.
          description: >-
            No other alert of etcd-probe can fire. Add the sidecars to the scrape configuration, or check that the
            PodMonitor has the labels that your Prometheus selects.
          runbook_url: '{{ with query "etcd_probe:runbook:info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobeabsent'
