# The rules of examples/prometheus, group by group; a test compares them. To make this file: concatenate those files and
# indent them by two more spaces.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: etcd-probe
  labels:
    app.kubernetes.io/name: etcd-probe
    # release: kube-prometheus-stack
spec:
  groups:
    - name: etcd-probe-disk
      rules:
        - record: instance:etcd_probe_disk_samples:increase10m
          expr: increase(etcd_probe_disk_fsync_duration_seconds_count[10m]) or histogram_count(increase(etcd_probe_disk_fsync_duration_seconds[10m]))
        - record: instance:etcd_probe_disk_fsync_seconds:p50_10m
          expr: >-
            histogram_quantile(0.5, rate(etcd_probe_disk_fsync_duration_seconds_bucket[10m]))
            or histogram_quantile(0.5, rate(etcd_probe_disk_fsync_duration_seconds[10m]))
        - record: instance:etcd_probe_disk_fsync_seconds:p99_10m
          expr: >-
            histogram_quantile(0.99, rate(etcd_probe_disk_fsync_duration_seconds_bucket[10m]))
            or histogram_quantile(0.99, rate(etcd_probe_disk_fsync_duration_seconds[10m]))
        - record: instance:etcd_probe_disk_write_seconds:p99_10m
          expr: >-
            histogram_quantile(0.99, rate(etcd_probe_disk_write_duration_seconds_bucket[10m]))
            or histogram_quantile(0.99, rate(etcd_probe_disk_write_duration_seconds[10m]))
        - record: instance:etcd_probe_disk_response_seconds:p99_10m
          expr: >-
            histogram_quantile(0.99, rate(etcd_probe_disk_response_duration_seconds_bucket[10m]))
            or histogram_quantile(0.99, rate(etcd_probe_disk_response_duration_seconds[10m]))
        # Shares beyond a bucket's boundary are exact; a quantile between two boundaries is a guess.
        - record: instance:etcd_probe_disk_fsync_over_10ms:ratio10m
          expr: >-
            1 - rate(etcd_probe_disk_fsync_duration_seconds_bucket{le="0.01"}[10m])
            / ignoring (le) rate(etcd_probe_disk_fsync_duration_seconds_count[10m])
            or histogram_fraction(0.01, +Inf, rate(etcd_probe_disk_fsync_duration_seconds[10m]))
        - record: instance:etcd_probe_disk_fsync_over_50ms:ratio10m
          expr: >-
            1 - rate(etcd_probe_disk_fsync_duration_seconds_bucket{le="0.05"}[10m])
            / ignoring (le) rate(etcd_probe_disk_fsync_duration_seconds_count[10m])
            or histogram_fraction(0.05, +Inf, rate(etcd_probe_disk_fsync_duration_seconds[10m]))
        - record: instance:etcd_probe_disk_stalls:increase15m
          expr: increase(etcd_probe_disk_stalls_total[15m])

    - name: etcd-probe-host
      rules:
        - record: instance:etcd_probe_volume_free:ratio
          expr: etcd_probe_volume_free_bytes / etcd_probe_volume_size_bytes
        - record: instance:etcd_probe_host_pressure:ratio5m
          expr: rate(etcd_probe_host_pressure_seconds_total[5m])
        - record: instance:etcd_probe_host_steal:rate5m
          expr: rate(etcd_probe_host_steal_seconds_total[5m])
        - record: instance:etcd_probe_device_flush_seconds:mean5m
          expr: rate(etcd_probe_device_flush_seconds_total[5m]) / (rate(etcd_probe_device_flushes_total[5m]) > 0)
        - record: instance:etcd_probe_device_write_seconds:mean5m
          expr: rate(etcd_probe_device_write_seconds_total[5m]) / (rate(etcd_probe_device_writes_total[5m]) > 0)
        - record: instance:etcd_probe_device_busy:ratio5m
          expr: rate(etcd_probe_device_busy_seconds_total[5m])
        - record: instance:etcd_probe_process_cpu:rate5m
          expr: rate(process_cpu_seconds_total[5m]) and on (job, namespace, cluster, instance) etcd_probe_build_info

    - name: etcd-probe-cluster
      rules:
        - record: member_cause:etcd_probe_finding_severity:agreed
          expr: |-
            max by (job, namespace, cluster, member, cause) (
                quantile by (job, namespace, cluster, member, cause) (0.5, etcd_probe_finding_severity)
              or
                etcd_probe_finding_severity * on (job, namespace, cluster, instance, member) group_left ()
                max by (job, namespace, cluster, instance, member) (etcd_probe_local_member_info)
            )
        - record: member:etcd_probe_member_reachable:agreed
          expr: quantile by (job, namespace, cluster, member) (0.5, etcd_probe_member_reachable)
        - record: member:etcd_probe_member_is_leader:agreed
          expr: quantile by (job, namespace, cluster, member) (0.5, etcd_probe_member_is_leader)
        - record: member:etcd_probe_member_database:ratio_agreed
          expr: >-
            quantile by (job, namespace, cluster, member) (0.5,
            etcd_probe_member_database_bytes / (etcd_probe_member_quota_bytes > 0))
        - record: cluster:etcd_probe_leader_changes:increase15m_agreed
          expr: >-
            quantile by (job, namespace, cluster) (0.5,
            increase(etcd_probe_cluster_leader_changes_total[15m]) - increase(etcd_probe_cluster_leader_moves_total[15m])
            or increase(etcd_probe_cluster_leader_changes_total[15m]))
    - name: etcd-probe-disk-alerts
      rules:
        - alert: EtcdProbeDiskStallLosesLeadership
          # While the timing is only assumed, a stall of less than 5 s may be harmless: k3s and RKE2 run with E = 5 s. A
          # cluster of one has no other member that could take the leadership.
          expr: >-
            instance:etcd_probe_disk_stalls:increase15m{beyond="leadership_at_risk", origin="disk"} > 0
            unless on (job, namespace, cluster, instance) (etcd_probe_disk_service_max_seconds{window="1h"} < 5
            and on (job, namespace, cluster, instance) etcd_probe_timing_assumed == 1)
            unless on (job, namespace, cluster, instance) etcd_probe_cluster_size == 1
          for: 0s
          labels:
            severity: critical
          annotations:
            summary: The disk of {{ $labels.instance }} stood still long enough to cost a leader its leadership.
            description: >-
              {{ $value | printf "%.0f" }} write(s) in the last 15 minutes took longer than the election timeout minus a
              heartbeat interval. Other threads ran on time, so it was the disk. The longest of the last hour took
              {{ with printf "etcd_probe_disk_service_max_seconds{job='%s',namespace='%s',cluster='%s',instance='%s',window='1h'}" $labels.job $labels.namespace $labels.cluster $labels.instance | query }}{{ . | first | value | humanizeDuration }}{{ else }}an unknown time{{ end }}.
            runbook: docs/runbook.md#etcdprobediskstalllosesleadership
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobediskstalllosesleadership'
        - alert: EtcdProbeDiskStallDelaysHeartbeats
          expr: instance:etcd_probe_disk_stalls:increase15m{beyond="late_heartbeat", origin="disk"} > 0
          for: 0s
          labels:
            severity: warning
          annotations:
            summary: The disk of {{ $labels.instance }} stood still for more than two heartbeats.
            description: >-
              {{ $value | printf "%.0f" }} write(s) in the last 15 minutes took longer than two heartbeat intervals; a
              leader's heartbeats would have been late. The longest of the last hour took
              {{ with printf "etcd_probe_disk_service_max_seconds{job='%s',namespace='%s',cluster='%s',instance='%s',window='1h'}" $labels.job $labels.namespace $labels.cluster $labels.instance | query }}{{ . | first | value | humanizeDuration }}{{ else }}an unknown time{{ end }}.
            runbook: docs/runbook.md#etcdprobediskstalldelaysheartbeats
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobediskstalldelaysheartbeats'
        - alert: EtcdProbeDiskHangs
          expr: >-
            etcd_probe_disk_sample_under_way_seconds
            > etcd_probe_election_timeout_seconds - etcd_probe_heartbeat_interval_seconds
            unless on (job, namespace, cluster, instance) (etcd_probe_disk_sample_under_way_seconds < 5
            and on (job, namespace, cluster, instance) etcd_probe_timing_assumed == 1)
          for: 0s
          labels:
            severity: critical
          annotations:
            summary: A write to the disk of {{ $labels.instance }} hangs.
            description: >-
              It has taken {{ $value | humanizeDuration }} so far. If a leader sends no heartbeat for so long, the others
              may elect a new one.
            runbook: docs/runbook.md#etcdprobediskhangs
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobediskhangs'
        - alert: EtcdProbeDiskSlow
          expr: >-
            instance:etcd_probe_disk_fsync_over_10ms:ratio10m > 0.01
            and instance:etcd_probe_disk_samples:increase10m >= 300
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: The p99 of fdatasync on {{ $labels.instance }} is over etcd's 10 ms.
            description: >-
              {{ $value | humanizePercentage }} of the fdatasyncs of the last 10 minutes took more than 10 ms; etcd asks
              for less than 1 %.
            runbook: docs/runbook.md#etcdprobediskslow
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobediskslow'
        - alert: EtcdProbeDiskVerySlow
          expr: >-
            instance:etcd_probe_disk_fsync_over_50ms:ratio10m > 0.01
            and instance:etcd_probe_disk_samples:increase10m >= 100
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: The p99 of fdatasync on {{ $labels.instance }} is over 50 ms.
            description: >-
              {{ $value | humanizePercentage }} of the fdatasyncs of the last 10 minutes took more than 50 ms.
            runbook: docs/runbook.md#etcdprobediskveryslow
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobediskveryslow'
        - alert: EtcdProbeDiskRefusesWrites
          expr: increase(etcd_probe_disk_failures_total[15m]) > 0
          for: 0s
          labels:
            severity: critical
          annotations:
            summary: The volume of {{ $labels.instance }} refused writes or syncs.
            description: >-
              {{ $value | printf "%.0f" }} write(s) or sync(s) of the probe failed in the last 15 minutes. etcd exits
              after a failed sync.
            runbook: docs/runbook.md#etcdprobediskrefuseswrites
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobediskrefuseswrites'
        - alert: EtcdProbeHostStands
          expr: instance:etcd_probe_disk_stalls:increase15m{beyond="late_heartbeat", origin="host"} > 0
          for: 0s
          labels:
            severity: warning
          annotations:
            summary: The machine {{ $labels.instance }} stood still, not its disk.
            description: >-
              {{ $value | printf "%.0f" }} time(s) in the last 15 minutes no thread ran for more than two heartbeat
              intervals: no processor time, or a virtual machine that was paused or migrated.
            runbook: docs/runbook.md#etcdprobehoststands
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobehoststands'

    - name: etcd-probe-volume-alerts
      rules:
        - alert: EtcdProbeVolumeReadOnly
          expr: etcd_probe_volume_read_only == 1
          for: 0s
          labels:
            severity: critical
          annotations:
            summary: The volume with etcd's data on {{ $labels.instance }} takes no writes.
            description: It is mounted read-only (value {{ $value }}), usually after an error of the device.
            runbook: docs/runbook.md#etcdprobevolumereadonly
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobevolumereadonly'
        - alert: EtcdProbeVolumeFull
          # etcd prepares WAL segments of 64 MB. Where one does not fit, ext4 keeps what it has given: the volume is full.
          expr: >-
            instance:etcd_probe_volume_free:ratio < 0.03 and etcd_probe_volume_free_bytes < 10e9
            or instance:etcd_probe_volume_free:ratio and etcd_probe_volume_free_bytes < 128e6
          for: 30s
          labels:
            severity: critical
          annotations:
            summary: The volume with etcd's data on {{ $labels.instance }} is about to be full.
            description: >-
              Only {{ $value | humanizePercentage }} of it is free. Once a WAL segment of 64 MB does not fit any more,
              ext4 fills up at once, and etcd exits.
            runbook: docs/runbook.md#etcdprobevolumefull
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobevolumefull'
        - alert: EtcdProbeVolumeFilling
          # With less than five hours of samples, the pull of one image would look like a trend.
          expr: >-
            instance:etcd_probe_volume_free:ratio < 0.4
            and predict_linear(etcd_probe_volume_free_bytes[6h], 86400) < 64e6
            and etcd_probe_volume_free_bytes offset 5h
          for: 30m
          labels:
            severity: warning
          annotations:
            summary: The volume with etcd's data on {{ $labels.instance }} will be full within a day.
            description: >-
              {{ $value | humanizePercentage }} of it is free, and it has shrunk through the last hours at a rate that
              uses it up within 24 hours.
            runbook: docs/runbook.md#etcdprobevolumefilling
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobevolumefilling'
        - alert: EtcdProbeVolumeFewInodes
          expr: etcd_probe_volume_free_inodes < 1000
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: The volume with etcd's data on {{ $labels.instance }} runs out of inodes.
            description: "{{ $value }} inodes are free; without one etcd cannot create a WAL segment."
            runbook: docs/runbook.md#etcdprobevolumefewinodes
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobevolumefewinodes'

    - name: etcd-probe-cluster-alerts
      rules:
        - alert: EtcdProbeFindingCritical
          # If one member of three is down, the finding is critical. EtcdProbeNoSpareMember gives a reboot five minutes.
          # writes-stalled has its own alert too.
          expr: member_cause:etcd_probe_finding_severity:agreed{cause!~"member-down|network-partition|writes-stalled"} >= 3
          for: 15s
          labels:
            severity: critical
          annotations:
            summary: "{{ $labels.member }}{{ with $labels.cluster }} of {{ . }}{{ end }} endangers the control plane: {{ $labels.cause }}."
            description: >-
              etcd-probe rates {{ $labels.cause }} of {{ $labels.member }} as critical (severity {{ $value }} of 3). The
              text, the figures and the advice are on the status page of each etcd-probe that watches it.
            runbook: docs/runbook.md#etcdprobefindingcritical
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobefindingcritical'
        - alert: EtcdProbeNoSpareMember
          expr: member_cause:etcd_probe_finding_severity:agreed{cause=~"member-down|network-partition"} >= 3
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: "{{ $labels.member }}{{ with $labels.cluster }} of {{ . }}{{ end }} is missing, and no other member may fail."
            description: >-
              For five minutes etcd-probe has rated {{ $labels.cause }} of {{ $labels.member }} as critical (severity
              {{ $value }} of 3): without one more member the cluster takes no writes.
            runbook: docs/runbook.md#etcdprobenosparemember
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobenosparemember'
        - alert: EtcdProbeFindingWarning
          expr: member_cause:etcd_probe_finding_severity:agreed{cause!="certificate-expiry"} >= 2 < 3
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.member }}{{ with $labels.cluster }} of {{ . }}{{ end }} has a problem: {{ $labels.cause }}."
            description: >-
              etcd-probe has warned of {{ $labels.cause }} of {{ $labels.member }} for five minutes (severity {{ $value }}
              of 3). The text, the figures and the advice are on the status page of each etcd-probe that watches it.
            runbook: docs/runbook.md#etcdprobefindingwarning
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobefindingwarning'
        - alert: EtcdProbeCertificateExpiring
          # The sidecars all see the members' certificates, but each has a client certificate of its own.
          expr: >-
            min by (job, namespace, cluster, member, use) (etcd_probe_certificate_expiry_timestamp_seconds{use!="client"}
            and etcd_probe_certificate_overdue_timestamp_seconds < time())
            or (etcd_probe_certificate_expiry_timestamp_seconds{use="client"}
            and etcd_probe_certificate_overdue_timestamp_seconds < time())
          for: 2m
          labels:
            severity: warning
          annotations:
            summary: "The {{ $labels.use }} certificate of {{ or $labels.instance $labels.member }}{{ with $labels.cluster }} of {{ . }}{{ end }} must be renewed."
            description: It is valid until {{ $value | humanizeTimestamp }}. New connections fail after that.
            runbook: docs/runbook.md#etcdprobecertificateexpiring
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobecertificateexpiring'
        - alert: EtcdProbeLeaderFlaps
          expr: >-
            cluster:etcd_probe_leader_changes:increase15m_agreed >= 4
            unless cluster:etcd_probe_leader_changes:increase15m_agreed
            < 1 + max by (job, namespace, cluster) (etcd_probe_cluster_size)
          for: 0s
          labels:
            severity: warning
          annotations:
            summary: >-
              The leader of the cluster {{ or $labels.cluster (print "watched by " $labels.job) }} changes again and again.
            description: >-
              {{ $value | printf "%.0f" }} changes in 15 minutes; a rolling restart makes one for each member at most.
            runbook: docs/runbook.md#etcdprobeleaderflaps
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobeleaderflaps'
        - alert: EtcdProbeWritesStalled
          # The metric covers a minute, so a stall between two scrapes is not missed.
          expr: max by (job, namespace, cluster) (etcd_probe_cluster_longest_commit_stall_seconds) >= 5
          for: 0s
          labels:
            severity: critical
          annotations:
            summary: The cluster {{ or $labels.cluster (print "watched by " $labels.job) }} stopped committing writes.
            description: >-
              No write committed for {{ $value | humanizeDuration }} within the last minute. If the cluster serves
              Kubernetes, its controllers lose their leases after 10s.
            runbook: docs/runbook.md#etcdprobewritesstalled
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobewritesstalled'
        - alert: EtcdProbeNoLeader
          expr: >-
            max by (job, namespace, cluster) (member:etcd_probe_member_is_leader:agreed) < 0.5
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: The cluster {{ or $labels.cluster (print "watched by " $labels.job) }} has no leader.
            description: No member has led for a minute, according to most sidecars (value {{ $value }}).
            runbook: docs/runbook.md#etcdprobenoleader
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobenoleader'
        - alert: EtcdProbeMemberUnreachable
          expr: member:etcd_probe_member_reachable:agreed < 0.5
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: Most sidecars get no answer from {{ $labels.member }}{{ with $labels.cluster }} of {{ . }}{{ end }}.
            description: The median of the sidecars is {{ $value }}, where 1 means that the member answers and 0 that it does not.
            runbook: docs/runbook.md#etcdprobememberunreachable
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobememberunreachable'
        - alert: EtcdProbeQuorumLost
          expr: >-
            sum by (job, namespace, cluster) (member:etcd_probe_member_reachable:agreed > bool 0.5)
            < max by (job, namespace, cluster) (etcd_probe_cluster_quorum)
            unless max by (job, namespace, cluster) (etcd_probe_finding_severity{cause="not-reachable"}) > 0
            unless max by (job, namespace, cluster)
            (etcd_probe_member_unwatched{reason=~"not-given|no-address|misleading-address"}) > 0
          for: 30s
          labels:
            severity: critical
          annotations:
            summary: The cluster {{ or $labels.cluster (print "watched by " $labels.job) }} has lost its quorum.
            description: Only {{ $value }} member(s) can be reached, fewer than the quorum.
            runbook: docs/runbook.md#etcdprobequorumlost
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobequorumlost'
        - alert: EtcdProbeDatabaseNearQuota
          expr: member:etcd_probe_member_database:ratio_agreed > 0.8
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: The database of {{ $labels.member }}{{ with $labels.cluster }} of {{ . }}{{ end }} nears its quota.
            description: It takes {{ $value | humanizePercentage }} of the quota; at 100 % the cluster refuses writes.
            runbook: docs/runbook.md#etcdprobedatabasenearquota
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobedatabasenearquota'
        - alert: EtcdProbeDatabaseAtQuota
          expr: member:etcd_probe_member_database:ratio_agreed > 0.95
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: The database of {{ $labels.member }}{{ with $labels.cluster }} of {{ . }}{{ end }} has almost reached its quota.
            description: It takes {{ $value | humanizePercentage }} of the quota; at 100 % the cluster refuses writes.
            runbook: docs/runbook.md#etcdprobedatabaseatquota
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobedatabaseatquota'

    - name: etcd-probe-self-alerts
      rules:
        - alert: EtcdProbeDown
          # Under another name of the job, a sidecar is a target that had its metrics in the last day.
          expr: >-
            up{job="control-plane-probe"} == 0
            or up == 0 and on (job, namespace, cluster, instance) max_over_time(etcd_probe_build_info[1d])
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: The sidecar on {{ $labels.instance }} cannot be scraped.
            description: It has given no metrics for five minutes (up is {{ $value }}). The disk of that member is not watched.
            runbook: docs/runbook.md#etcdprobedown
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobedown'
        - alert: EtcdProbeTargetFails
          expr: up{job="control-plane-fleet"} == 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: The cluster {{ or $labels.cluster (print "at " $labels.instance) }} is not watched.
            description: >-
              /probe gave no metrics of {{ $labels.instance }} for five minutes (up is {{ $value }}): the etcd-probe is
              down, or it refuses the target.
            runbook: docs/runbook.md#etcdprobetargetfails
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobetargetfails'
        - alert: EtcdProbeAbsent
          expr: absent(etcd_probe_build_info)
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: No sidecar is scraped at all.
            description: There is no etcd_probe_build_info (absent is {{ $value }}), so no other alert here can fire.
            runbook: docs/runbook.md#etcdprobeabsent
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobeabsent'
        - alert: EtcdProbeVanished
          expr: >-
            max by (job, namespace, cluster, instance) (max_over_time(etcd_probe_build_info[6h]))
            unless on (job, namespace, cluster, instance)
            (etcd_probe_build_info or on (job, namespace, cluster, instance) up)
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: The sidecar on {{ $labels.instance }} is no longer a target.
            description: It was scraped in the last six hours ({{ $value }}), but Prometheus no longer has it in its list of targets.
            runbook: docs/runbook.md#etcdprobevanished
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobevanished'
        - alert: EtcdProbeCannotProbe
          expr: etcd_probe_disk_probe_state{state="failed"} == 1
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: The sidecar on {{ $labels.instance }} cannot write to its probe directory.
            description: Its state has been "failed" for five minutes (value {{ $value }}). Its status page has the reason.
            runbook: docs/runbook.md#etcdprobecannotprobe
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobecannotprobe'
        - alert: EtcdProbeBacksOff
          expr: etcd_probe_disk_probe_state{state="backing-off"} == 1
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: The sidecar on {{ $labels.instance }} probes the disk less often.
            description: >-
              It has done so for fifteen minutes, because the disk has a problem (value {{ $value }}). Its quantiles come
              from fewer samples.
            runbook: docs/runbook.md#etcdprobebacksoff
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobebacksoff'
        - alert: EtcdProbeNoSamples
          expr: >-
            time() - etcd_probe_disk_last_sample_timestamp_seconds > 120
            and on (job, namespace, cluster, instance) etcd_probe_disk_probe_state{state="off"} == 0
          for: 1m
          labels:
            severity: warning
          annotations:
            summary: The sidecar on {{ $labels.instance }} has no recent sample of the disk.
            description: >-
              The last one began {{ $value | humanizeDuration }} ago, and the probe is not switched off.
            runbook: docs/runbook.md#etcdprobenosamples
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobenosamples'
        - alert: EtcdProbeHistogramsMissing
          expr: >-
            etcd_probe_disk_samples_total unless on (job, namespace, cluster, instance)
            (etcd_probe_disk_fsync_duration_seconds_bucket or etcd_probe_disk_fsync_duration_seconds)
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: Prometheus stores no histograms of the sidecar on {{ $labels.instance }}.
            description: >-
              It has made {{ $value }} samples of the disk's latency, but Prometheus stores none of them: no alert on a
              slow disk can fire.
            runbook: docs/runbook.md#etcdprobehistogramsmissing
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobehistogramsmissing'
        - alert: EtcdProbeDoesNotJudge
          expr: time() - etcd_probe_last_judgement_timestamp_seconds > 60
          for: 1m
          labels:
            severity: warning
          annotations:
            summary: The sidecar on {{ $labels.instance }} has stopped judging its cluster.
            description: >-
              Its latest report is {{ $value | humanizeDuration }} old, and so are the findings and the state of the
              members.
            runbook: docs/runbook.md#etcdprobedoesnotjudge
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobedoesnotjudge'
        - alert: EtcdProbeBlind
          expr: etcd_probe_status{status="unknown"} == 1
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: >-
              The etcd-probe on {{ $labels.instance }} sees no member of {{ or $labels.cluster "its cluster" }}, or none over gRPC.
            description: >-
              Its status has been unknown for five minutes (value {{ $value }}); certificates, endpoints or the network
              are the usual reasons.
            runbook: docs/runbook.md#etcdprobeblind
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobeblind'
        - alert: EtcdProbePauses
          expr: >-
            max_over_time(etcd_probe_self_longest_delay_seconds[5m]) > etcd_probe_heartbeat_interval_seconds
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: The sidecar on {{ $labels.instance }} is paused again and again.
            description: >-
              For 15 minutes an idle thread has woken up to {{ $value | humanizeDuration }} late. Latencies of that length
              may come from these pauses, not from the disk.
            runbook: docs/runbook.md#etcdprobepauses
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobepauses'
        - alert: EtcdProbeDropsEvents
          expr: increase(etcd_probe_self_dropped_events_total[15m]) > 0
          for: 5m
          labels:
            severity: info
          annotations:
            summary: The sidecar on {{ $labels.instance }} loses events.
            description: "{{ $value | printf \"%.0f\" }} event(s) could not be written to their sink in 15 minutes."
            runbook: docs/runbook.md#etcdprobedropsevents
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobedropsevents'
        - alert: EtcdProbeExpensive
          # A process that watches many clusters takes what they take.
          expr: >-
            instance:etcd_probe_process_cpu:rate5m > 0.1
            and on (job, namespace, cluster, instance) etcd_probe_disk_probe_state
          for: 30m
          labels:
            severity: info
          annotations:
            summary: The sidecar on {{ $labels.instance }} takes more processor time than it should.
            description: It has used {{ $value | humanizePercentage }} of a processor for half an hour.
            runbook: docs/runbook.md#etcdprobeexpensive
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdprobeexpensive'
    - name: etcd-members
      rules:
        - alert: EtcdWalSyncStallLosesLeadership
          # A member without peers has no leadership to lose.
          expr: |-
            (
              (
                increase(etcd_disk_wal_fsync_duration_seconds_count[15m])
                - ignoring (le) increase(etcd_disk_wal_fsync_duration_seconds_bucket{le="1.024"}[15m]) > 0.5
                or histogram_count(increase(etcd_disk_wal_fsync_duration_seconds[15m]))
                * histogram_fraction(1.024, +Inf, increase(etcd_disk_wal_fsync_duration_seconds[15m])) > 0.5
              )
              unless on (job, namespace, cluster) cluster:etcd_election_timeout_seconds > 1
              or increase(etcd_disk_wal_fsync_duration_seconds_count[15m])
              - ignoring (le) increase(etcd_disk_wal_fsync_duration_seconds_bucket{le="4.096"}[15m]) > 0.5
              or histogram_count(increase(etcd_disk_wal_fsync_duration_seconds[15m]))
              * histogram_fraction(4.096, +Inf, increase(etcd_disk_wal_fsync_duration_seconds[15m])) > 0.5
            )
            and on (job, namespace, cluster, instance) etcd_network_active_peers
          for: 0s
          labels:
            severity: critical
          annotations:
            summary: An fdatasync of {{ $labels.instance }} took about as long as the election timeout, or longer.
            description: >-
              {{ $value | printf "%.0f" }} fdatasync(s) of the WAL in the last 15 minutes took more than 1.024 s.
            runbook: docs/runbook.md#etcdwalsyncstalllosesleadership
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdwalsyncstalllosesleadership'
        - alert: EtcdWalSyncStallDelaysHeartbeats
          expr: >-
            (increase(etcd_disk_wal_fsync_duration_seconds_count[15m])
            - ignoring (le) increase(etcd_disk_wal_fsync_duration_seconds_bucket{le="0.256"}[15m]) > 0.5
            or histogram_count(increase(etcd_disk_wal_fsync_duration_seconds[15m]))
            * histogram_fraction(0.256, +Inf, increase(etcd_disk_wal_fsync_duration_seconds[15m])) > 0.5)
            unless on (job, namespace, cluster) cluster:etcd_election_timeout_seconds > 1
            or increase(etcd_disk_wal_fsync_duration_seconds_count[15m])
            - ignoring (le) increase(etcd_disk_wal_fsync_duration_seconds_bucket{le="1.024"}[15m]) > 0.5
            or histogram_count(increase(etcd_disk_wal_fsync_duration_seconds[15m]))
            * histogram_fraction(1.024, +Inf, increase(etcd_disk_wal_fsync_duration_seconds[15m])) > 0.5
          for: 0s
          labels:
            severity: warning
          annotations:
            summary: An fdatasync of {{ $labels.instance }} took longer than two heartbeats.
            description: >-
              {{ $value | printf "%.0f" }} fdatasync(s) of the WAL in the last 15 minutes took more than 256 ms.
            runbook: docs/runbook.md#etcdwalsyncstalldelaysheartbeats
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdwalsyncstalldelaysheartbeats'
        - alert: EtcdWalSyncSlow
          expr: >-
            1 - rate(etcd_disk_wal_fsync_duration_seconds_bucket{le="0.016"}[10m])
            / ignoring (le) (rate(etcd_disk_wal_fsync_duration_seconds_count[10m]) > 0.5) > 0.01
            or histogram_fraction(0.016, +Inf, rate(etcd_disk_wal_fsync_duration_seconds[10m])) > 0.01
            and histogram_count(rate(etcd_disk_wal_fsync_duration_seconds[10m])) > 0.5
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: The p99 of {{ $labels.instance }}'s WAL fdatasync is over 16 ms.
            description: "{{ $value | humanizePercentage }} of them took more than 16 ms; etcd asks for a p99 of 10 ms."
            runbook: docs/runbook.md#etcdwalsyncslow
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdwalsyncslow'
        - alert: EtcdWalSyncVerySlow
          expr: >-
            1 - rate(etcd_disk_wal_fsync_duration_seconds_bucket{le="0.064"}[10m])
            / ignoring (le) (rate(etcd_disk_wal_fsync_duration_seconds_count[10m]) > 0.5) > 0.01
            or histogram_fraction(0.064, +Inf, rate(etcd_disk_wal_fsync_duration_seconds[10m])) > 0.01
            and histogram_count(rate(etcd_disk_wal_fsync_duration_seconds[10m])) > 0.5
          for: 10m
          labels:
            severity: critical
          annotations:
            summary: The p99 of {{ $labels.instance }}'s WAL fdatasync is over 64 ms.
            description: "{{ $value | humanizePercentage }} of them took more than 64 ms; etcd asks for a p99 of 10 ms."
            runbook: docs/runbook.md#etcdwalsyncveryslow
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdwalsyncveryslow'
        - alert: EtcdCommitSlow
          expr: >-
            1 - rate(etcd_disk_backend_commit_duration_seconds_bucket{le="0.032"}[10m])
            / ignoring (le) (rate(etcd_disk_backend_commit_duration_seconds_count[10m]) > 0.5) > 0.01
            or histogram_fraction(0.032, +Inf, rate(etcd_disk_backend_commit_duration_seconds[10m])) > 0.01
            and histogram_count(rate(etcd_disk_backend_commit_duration_seconds[10m])) > 0.5
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: The p99 of {{ $labels.instance }}'s database commits is over 32 ms.
            description: "{{ $value | humanizePercentage }} of them took more than 32 ms; etcd asks for a p99 of 25 ms."
            runbook: docs/runbook.md#etcdcommitslow
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdcommitslow'
        - alert: EtcdCommitVerySlow
          expr: >-
            1 - rate(etcd_disk_backend_commit_duration_seconds_bucket{le="0.128"}[10m])
            / ignoring (le) (rate(etcd_disk_backend_commit_duration_seconds_count[10m]) > 0.5) > 0.01
            or histogram_fraction(0.128, +Inf, rate(etcd_disk_backend_commit_duration_seconds[10m])) > 0.01
            and histogram_count(rate(etcd_disk_backend_commit_duration_seconds[10m])) > 0.5
          for: 10m
          labels:
            severity: critical
          annotations:
            summary: The p99 of {{ $labels.instance }}'s database commits is over 128 ms.
            description: "{{ $value | humanizePercentage }} of them took more than 128 ms; etcd asks for a p99 of 25 ms."
            runbook: docs/runbook.md#etcdcommitveryslow
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdcommitveryslow'
        - alert: EtcdOneMemberSlow
          expr: |-
            (
              rate(etcd_disk_wal_fsync_duration_seconds_sum[10m])
              / (rate(etcd_disk_wal_fsync_duration_seconds_count[10m]) > 0.5)
              or histogram_sum(rate(etcd_disk_wal_fsync_duration_seconds[10m]))
              / (histogram_count(rate(etcd_disk_wal_fsync_duration_seconds[10m])) > 0.5)
            ) > 0.005
            and
            (
              rate(etcd_disk_wal_fsync_duration_seconds_sum[10m])
              / (rate(etcd_disk_wal_fsync_duration_seconds_count[10m]) > 0.5)
              or histogram_sum(rate(etcd_disk_wal_fsync_duration_seconds[10m]))
              / (histogram_count(rate(etcd_disk_wal_fsync_duration_seconds[10m])) > 0.5)
            )
            > on (job, namespace, cluster) group_left ()
            4 * quantile by (job, namespace, cluster) (0.5,
              rate(etcd_disk_wal_fsync_duration_seconds_sum[10m])
              / (rate(etcd_disk_wal_fsync_duration_seconds_count[10m]) > 0.5)
              or histogram_sum(rate(etcd_disk_wal_fsync_duration_seconds[10m]))
              / (histogram_count(rate(etcd_disk_wal_fsync_duration_seconds[10m])) > 0.5)
            )
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: The disk of {{ $labels.instance }} is far slower than those of its peers.
            description: >-
              Its WAL fdatasyncs take {{ $value | humanizeDuration }} on average, more than four times the median of the
              members.
            runbook: docs/runbook.md#etcdonememberslow
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdonememberslow'
        - alert: EtcdHeartbeatsLateNotByDisk
          expr: >-
            increase(etcd_server_heartbeat_send_failures_total[10m]) > 0.5
            and on (job, namespace, cluster, instance) (
            increase(etcd_disk_wal_fsync_duration_seconds_count[10m])
            - ignoring (le) increase(etcd_disk_wal_fsync_duration_seconds_bucket{le="0.064"}[10m]) <= 0.5
            or histogram_count(increase(etcd_disk_wal_fsync_duration_seconds[10m]))
            * histogram_fraction(0.064, +Inf, increase(etcd_disk_wal_fsync_duration_seconds[10m])) <= 0.5
            or histogram_count(increase(etcd_disk_wal_fsync_duration_seconds[10m])) == 0)
          for: 0s
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.instance }} sent heartbeats late, and its fdatasyncs were not the reason."
            description: >-
              {{ $value | printf "%.0f" }} late heartbeat(s) in 10 minutes while no fdatasync took more than 64 ms: too
              little processor time, a slow write(2), or a log that blocks.
            runbook: docs/runbook.md#etcdheartbeatslatenotbydisk
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdheartbeatslatenotbydisk'
        - alert: EtcdHistogramsMissing
          expr: >-
            etcd_server_has_leader unless on (job, namespace, cluster, instance)
            (etcd_disk_wal_fsync_duration_seconds_bucket or etcd_disk_wal_fsync_duration_seconds)
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: Prometheus stores no histograms of {{ $labels.instance }}.
            description: >-
              The member is scraped (etcd_server_has_leader is {{ $value }}), but without the latency of its disk: no
              alert on a slow disk can fire.
            runbook: docs/runbook.md#etcdhistogramsmissing
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdhistogramsmissing'
        - alert: EtcdFdsRunOut
          expr: >-
            process_open_fds / process_max_fds > 0.8 and on (job, namespace, cluster, instance) etcd_server_has_leader
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.instance }} runs out of file descriptors."
            description: "{{ $value | humanizePercentage }} of them are in use."
            runbook: docs/runbook.md#etcdfdsrunout
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdfdsrunout'

    - name: etcd-cluster
      rules:
        - alert: EtcdNoLeader
          expr: max by (job, namespace, cluster) (etcd_server_has_leader) == 0
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: No member of {{ or $labels.cluster $labels.job }} has a leader.
            description: >-
              For a minute, etcd_server_has_leader has been {{ $value }} on each member that answers. Without a leader a
              cluster takes no writes.
            runbook: docs/runbook.md#etcdnoleader
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdnoleader'
        - alert: EtcdMemberHasNoLeader
          expr: >-
            etcd_server_has_leader == 0
            and on (job, namespace, cluster) max by (job, namespace, cluster) (etcd_server_has_leader) == 1
          for: 2m
          labels:
            severity: warning
          annotations:
            summary: The member {{ $labels.instance }} has no leader while others have one.
            description: Its etcd_server_has_leader has been {{ $value }} for two minutes. It confirms no writes.
            runbook: docs/runbook.md#etcdmemberhasnoleader
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdmemberhasnoleader'
        - alert: EtcdInsufficientMembers
          # Members are the targets that had etcd's metrics in the last day. So the job may have any name.
          expr: >-
            count by (job, namespace, cluster) (up == 0
            and on (job, namespace, cluster, instance) max_over_time(etcd_server_has_leader[1d]))
            >= 0.5 * count by (job, namespace, cluster) (up
            and on (job, namespace, cluster, instance) max_over_time(etcd_server_has_leader[1d]))
          for: 3m
          labels:
            severity: critical
          annotations:
            summary: Too few members of {{ or $labels.cluster $labels.job }} answer Prometheus to be a quorum.
            description: >-
              {{ $value }} member(s) have not answered for three minutes. They are down, or Prometheus does not reach
              them.
            runbook: docs/runbook.md#etcdinsufficientmembers
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdinsufficientmembers'
        - alert: EtcdMemberDown
          expr: up == 0 and on (job, namespace, cluster, instance) max_over_time(etcd_server_has_leader[1d])
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: The member {{ $labels.instance }} does not answer.
            description: Prometheus has had no metrics of it for five minutes (up is {{ $value }}).
            runbook: docs/runbook.md#etcdmemberdown
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdmemberdown'
        - alert: EtcdCommitsStand
          expr: >-
            max by (job, namespace, cluster) (etcd_server_proposals_pending) > 0
            and max by (job, namespace, cluster) (delta(etcd_server_proposals_committed_total[2m])) == 0
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: The cluster {{ or $labels.cluster $labels.job }} commits nothing although proposals are pending.
            description: "{{ $value }} proposal(s) are pending and the commit index has not moved for two minutes."
            runbook: docs/runbook.md#etcdcommitsstand
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdcommitsstand'
        - alert: EtcdLeaderChangesOften
          # Planned moves are subtracted. MoveLeader also succeeds if it names the current leader, so a member's requests
          # count only if it lost the leadership at least as often.
          expr: >-
            sum by (job, namespace, cluster) (
            quantile by (job, namespace, cluster) (0.5, increase(etcd_server_leader_changes_seen_total[15m]))
            or -(increase(grpc_server_handled_total{grpc_method="MoveLeader", grpc_code="OK"}[15m])
            < on (job, namespace, cluster, instance) (resets(etcd_server_is_leader[15m]) + 1)))
            >= clamp_min(1 +
            count by (job, namespace, cluster) (count_over_time(etcd_server_leader_changes_seen_total[15m])), 4)
          for: 0s
          labels:
            severity: warning
          annotations:
            summary: The leader of {{ or $labels.cluster $labels.job }} changes again and again.
            description: >-
              Most members saw {{ $value | printf "%.0f" }} changes or more in 15 minutes; a rolling restart makes one for
              each member at most.
            runbook: docs/runbook.md#etcdleaderchangesoften
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdleaderchangesoften'
        - alert: EtcdMemberLosesSightOfLeader
          expr: |-
            increase(etcd_server_leader_changes_seen_total[15m])
            - on (job, namespace, cluster) group_left ()
            quantile by (job, namespace, cluster) (0.5, increase(etcd_server_leader_changes_seen_total[15m]))
            >= 3
          for: 0s
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.instance }} loses its leader while the others keep it."
            description: >-
              In 15 minutes it saw {{ $value | printf "%.0f" }} leader changes more than most members. Heartbeats reach it
              too late, and the others reject the elections that it starts.
            runbook: docs/runbook.md#etcdmemberlosessightofleader
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdmemberlosessightofleader'
        - alert: EtcdProposalsFail
          # If a leader ends, many fail at once, and then no more.
          expr: >-
            sum by (job, namespace, cluster) (increase(etcd_server_proposals_failed_total[15m])) > 5
            and sum by (job, namespace, cluster) (increase(etcd_server_proposals_failed_total[5m])) > 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: Writes to {{ or $labels.cluster $labels.job }} fail.
            description: "{{ $value | printf \"%.0f\" }} proposals failed in 15 minutes."
            runbook: docs/runbook.md#etcdproposalsfail
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdproposalsfail'
        - alert: EtcdPeerRoundTripSlow
          # etcd records the smoothed round trip to a peer twice in 30 s. While the peer does not answer, it records the
          # last one again, twice in 5 s. So a rate of 0.2 or more is that of a dead peer. Half a heartbeat interval is a
          # twentieth of the election timeout.
          expr: |-
            (
              rate(etcd_network_peer_round_trip_time_seconds_sum[5m])
              / (rate(etcd_network_peer_round_trip_time_seconds_count[5m]) > 0 < 0.2)
              or histogram_sum(rate(etcd_network_peer_round_trip_time_seconds[5m]))
              / (histogram_count(rate(etcd_network_peer_round_trip_time_seconds[5m])) > 0 < 0.2)
            )
            > on (job, namespace, cluster) group_left ()
            (
              cluster:etcd_election_timeout_seconds / 20
              or on (job, namespace, cluster) 0.05 + 0 * max by (job, namespace, cluster) (up)
            )
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: The network from {{ $labels.instance }} to its peer {{ $labels.To }} is slow.
            description: Their round trips take {{ $value | humanizeDuration }} on average, half a heartbeat or more.
            runbook: docs/runbook.md#etcdpeerroundtripslow
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdpeerroundtripslow'
        - alert: EtcdMemberNotScraped
          expr: >-
            max by (job, namespace, cluster)
            (count by (job, namespace, cluster, instance) (etcd_network_active_peers > 0)) + 1
            > count by (job, namespace, cluster)
            (up and on (job, namespace, cluster, instance) etcd_server_has_leader or up == 0)
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: Prometheus does not know all members of {{ or $labels.cluster $labels.job }}.
            description: >-
              The cluster has {{ $value }} members, and fewer are targets. No alert covers a member that is missing there.
            runbook: docs/runbook.md#etcdmembernotscraped
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdmembernotscraped'
        - alert: EtcdDatabaseNearQuota
          expr: etcd_mvcc_db_total_size_in_bytes / etcd_server_quota_backend_bytes > 0.8
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: The database of {{ $labels.instance }} nears its quota.
            description: It takes {{ $value | humanizePercentage }} of the quota; at 100 % the cluster refuses writes.
            runbook: docs/runbook.md#etcddatabasenearquota
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcddatabasenearquota'
        - alert: EtcdDatabaseAtQuota
          expr: etcd_mvcc_db_total_size_in_bytes / etcd_server_quota_backend_bytes > 0.95
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: The database of {{ $labels.instance }} has almost reached its quota.
            description: It takes {{ $value | humanizePercentage }} of the quota; at 100 % the cluster refuses writes.
            runbook: docs/runbook.md#etcddatabaseatquota
            runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcddatabaseatquota'
