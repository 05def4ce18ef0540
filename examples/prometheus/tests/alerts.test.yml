# Every alert of alerts.rules.yml, silent just below its threshold and firing beyond it. Run: promtool test rules alerts.test.yml
rule_files:
  - ../recording.rules.yml
  - ../alerts.rules.yml
evaluation_interval: 1m
group_eval_order: [etcd-probe-disk, etcd-probe-host, etcd-probe-cluster]
tests:
  # A stall of the probe itself, then one of the disk. The same stall in a cluster of one member.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_disk_stalls_total{job="control-plane-probe", instance="alone:9579", beyond="leadership_at_risk", origin="disk"}', values: '0x15 1x10'}
      - {series: 'etcd_probe_cluster_size{job="control-plane-probe", instance="alone:9579"}', values: '1x25'}
      - {series: 'etcd_probe_cluster_size{job="control-plane-probe", instance="m1:9579"}', values: '3x25'}
      - {series: 'etcd_probe_disk_stalls_total{job="control-plane-probe", instance="m1:9579", beyond="leadership_at_risk", origin="disk"}', values: '0x15 1x10'}
      - {series: 'etcd_probe_disk_stalls_total{job="control-plane-probe", instance="m1:9579", beyond="leadership_at_risk", origin="probe"}', values: '0x5 1x20'}
      - {series: 'etcd_probe_disk_service_max_seconds{job="control-plane-probe", instance="m1:9579", window="1h"}', values: '0.004x15 1.2x10'}
    alert_rule_test:
      - {alertname: EtcdProbeDiskStallLosesLeadership, eval_time: 10m, exp_alerts: []}
      - alertname: EtcdProbeDiskStallLosesLeadership
        eval_time: 20m
        exp_alerts:
          - exp_labels: {beyond: "leadership_at_risk", instance: "m1:9579", job: "control-plane-probe", origin: "disk", severity: "critical"}
            exp_annotations:
              description: "1 write(s) stalled in the last 15 minutes while other threads ran on time. The longest of the last hour took 1.2s."
              runbook: "docs/runbook.md#etcdprobediskstalllosesleadership"
              runbook_url: "docs/runbook.md#etcdprobediskstalllosesleadership"
              summary: "m1:9579: disk stalled long enough to trigger an election."
  # While the timing is only assumed, neither is critical below 5 s.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_timing_assumed{job="control-plane-probe", instance="m1:9579"}', values: '1x60'}
      - {series: 'etcd_probe_heartbeat_interval_seconds{job="control-plane-probe", instance="m1:9579"}', values: '0.1x60'}
      - {series: 'etcd_probe_election_timeout_seconds{job="control-plane-probe", instance="m1:9579"}', values: '1x60'}
      - {series: 'etcd_probe_disk_sample_under_way_seconds{job="control-plane-probe", instance="m1:9579"}', values: '4x25 6x10'}
      - {series: 'etcd_probe_disk_stalls_total{job="control-plane-probe", instance="m1:9579", beyond="leadership_at_risk", origin="disk"}', values: '0x5 1x15 2x15'}
      - {series: 'etcd_probe_disk_service_max_seconds{job="control-plane-probe", instance="m1:9579", window="1h"}', values: '0.004x5 1.2x15 5.5x15'}
    alert_rule_test:
      - {alertname: EtcdProbeDiskStallLosesLeadership, eval_time: 15m, exp_alerts: []}
      - {alertname: EtcdProbeDiskHangs, eval_time: 15m, exp_alerts: []}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertname=~"EtcdProbeDisk(StallLosesLeadership|Hangs)"})
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="EtcdProbeDiskHangs"}', value: 1}
          - {labels: '{alertname="EtcdProbeDiskStallLosesLeadership"}', value: 1}
  # A stall of one heartbeat, then one of two.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_disk_stalls_total{job="control-plane-probe", instance="m1:9579", beyond="heartbeat", origin="disk"}', values: '0x5 1x20'}
      - {series: 'etcd_probe_disk_stalls_total{job="control-plane-probe", instance="m1:9579", beyond="late_heartbeat", origin="disk"}', values: '0x15 1x10'}
    alert_rule_test:
      - {alertname: EtcdProbeDiskStallDelaysHeartbeats, eval_time: 10m, exp_alerts: []}
      - alertname: EtcdProbeDiskStallDelaysHeartbeats
        eval_time: 20m
        exp_alerts:
          - exp_labels: {beyond: "late_heartbeat", instance: "m1:9579", job: "control-plane-probe", origin: "disk", severity: "warning"}
            exp_annotations:
              description: "1 write(s) took longer than two heartbeat intervals in the last 15 minutes. The longest of the last hour took an unknown time."
              runbook: "docs/runbook.md#etcdprobediskstalldelaysheartbeats"
              runbook_url: "docs/runbook.md#etcdprobediskstalldelaysheartbeats"
              summary: "m1:9579: disk stalled long enough to delay heartbeats."
  # A write that takes 0.9 s is no news of an election; the next second is.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_heartbeat_interval_seconds{job="control-plane-probe", instance="m1:9579"}', values: '0.1x120'}
      - {series: 'etcd_probe_election_timeout_seconds{job="control-plane-probe", instance="m1:9579"}', values: '1x120'}
      - {series: 'etcd_probe_disk_sample_under_way_seconds{job="control-plane-probe", instance="m1:9579"}', values: '0 0.9x9 31x10'}
    alert_rule_test:
      - {alertname: EtcdProbeDiskHangs, eval_time: 9m, exp_alerts: []}
      - alertname: EtcdProbeDiskHangs
        eval_time: 11m
        exp_alerts:
          - exp_labels: {instance: "m1:9579", job: "control-plane-probe", severity: "critical"}
            exp_annotations:
              description: "The write has taken 31s so far, which is long enough to trigger an election."
              runbook: "docs/runbook.md#etcdprobediskhangs"
              runbook_url: "docs/runbook.md#etcdprobediskhangs"
              summary: "m1:9579: a write to the disk is hanging."
  # 1 sample in 100 over 10 ms, then 2 in 100; then too few samples to say so.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_disk_fsync_duration_seconds_bucket{job="control-plane-probe", instance="m1:9579", le="0.01"}', values: '0+59.46x22 1366.6+58.8x30'}
      - {series: 'etcd_probe_disk_fsync_duration_seconds_count{job="control-plane-probe", instance="m1:9579"}', values: '0+60x72'}
    alert_rule_test:
      - {alertname: EtcdProbeDiskSlow, eval_time: 22m, exp_alerts: []}
      - alertname: EtcdProbeDiskSlow
        eval_time: 48m
        exp_alerts:
          - exp_labels: {instance: "m1:9579", job: "control-plane-probe", severity: "warning"}
            exp_annotations:
              description: "2% of the fsyncs in the last 10 minutes took more than 10ms. etcd needs this to stay below 1%."
              runbook: "docs/runbook.md#etcdprobediskslow"
              runbook_url: "docs/runbook.md#etcdprobediskslow"
              summary: "m1:9579: disk is slow (fsync p99 over 10ms)."
  # 1 sample in 100 over 50 ms, then 2 in 100.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_disk_fsync_duration_seconds_bucket{job="control-plane-probe", instance="m1:9579", le="0.05"}', values: '0+59.46x22 1366.6+58.8x30'}
      - {series: 'etcd_probe_disk_fsync_duration_seconds_count{job="control-plane-probe", instance="m1:9579"}', values: '0+60x72'}
    alert_rule_test:
      - {alertname: EtcdProbeDiskVerySlow, eval_time: 22m, exp_alerts: []}
      - alertname: EtcdProbeDiskVerySlow
        eval_time: 48m
        exp_alerts:
          - exp_labels: {instance: "m1:9579", job: "control-plane-probe", severity: "critical"}
            exp_annotations:
              description: "2% of the fsyncs in the last 10 minutes took more than 50ms."
              runbook: "docs/runbook.md#etcdprobediskveryslow"
              runbook_url: "docs/runbook.md#etcdprobediskveryslow"
              summary: "m1:9579: disk is very slow (fsync p99 over 50ms)."
  # At the threshold, then beyond it.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_disk_failures_total{job="control-plane-probe", instance="m1:9579"}', values: '0x12 1x10'}
    alert_rule_test:
      - {alertname: EtcdProbeDiskRefusesWrites, eval_time: 11m, exp_alerts: []}
      - alertname: EtcdProbeDiskRefusesWrites
        eval_time: 16m
        exp_alerts:
          - exp_labels: {instance: "m1:9579", job: "control-plane-probe", severity: "critical"}
            exp_annotations:
              description: "1 write(s) or fsync(s) of the disk probe failed in the last 15 minutes. etcd exits when an fsync fails."
              runbook: "docs/runbook.md#etcdprobediskrefuseswrites"
              runbook_url: "docs/runbook.md#etcdprobediskrefuseswrites"
              summary: "m1:9579: disk writes are failing."
  # The disk stands still, then the machine.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_disk_stalls_total{job="control-plane-probe", instance="m1:9579", beyond="late_heartbeat", origin="disk"}', values: '0x5 1x20'}
      - {series: 'etcd_probe_disk_stalls_total{job="control-plane-probe", instance="m1:9579", beyond="late_heartbeat", origin="host"}', values: '0x15 1x10'}
    alert_rule_test:
      - {alertname: EtcdProbeHostStands, eval_time: 10m, exp_alerts: []}
      - alertname: EtcdProbeHostStands
        eval_time: 20m
        exp_alerts:
          - exp_labels: {beyond: "late_heartbeat", instance: "m1:9579", job: "control-plane-probe", origin: "host", severity: "warning"}
            exp_annotations:
              description: "No thread ran for more than two heartbeat intervals, 1 time(s) in the last 15 minutes. The machine was short of CPU, or the virtual machine was paused or migrated."
              runbook: "docs/runbook.md#etcdprobehoststands"
              runbook_url: "docs/runbook.md#etcdprobehoststands"
              summary: "m1:9579: the whole machine was paused."
  # At the threshold, then beyond it.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_volume_read_only{job="control-plane-probe", instance="m1:9579"}', values: '0x10 1x10'}
    alert_rule_test:
      - {alertname: EtcdProbeVolumeReadOnly, eval_time: 9m, exp_alerts: []}
      - alertname: EtcdProbeVolumeReadOnly
        eval_time: 11m
        exp_alerts:
          - exp_labels: {instance: "m1:9579", job: "control-plane-probe", severity: "critical"}
            exp_annotations:
              description: "The kernel usually remounts a volume read-only after a disk error (etcd_probe_volume_read_only is 1)."
              runbook: "docs/runbook.md#etcdprobevolumereadonly"
              runbook_url: "docs/runbook.md#etcdprobevolumereadonly"
              summary: "m1:9579: etcd's volume is read-only."
  # 3 % free, then 2 %. On the small volume two WAL segments fit, then fewer. On the large one 2.5 % are 50 GB.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_volume_free_bytes{job="control-plane-probe", instance="m1:9579"}', values: '3e9x10 2e9x10'}
      - {series: 'etcd_probe_volume_size_bytes{job="control-plane-probe", instance="m1:9579"}', values: '100e9x20'}
      - {series: 'etcd_probe_volume_free_bytes{job="control-plane-probe", instance="m2:9579"}', values: '128e6x10 120e6x10'}
      - {series: 'etcd_probe_volume_size_bytes{job="control-plane-probe", instance="m2:9579"}', values: '2e9x20'}
      - {series: 'etcd_probe_volume_free_bytes{job="control-plane-probe", instance="m3:9579"}', values: '50e9x20'}
      - {series: 'etcd_probe_volume_size_bytes{job="control-plane-probe", instance="m3:9579"}', values: '2e12x20'}
    alert_rule_test:
      - {alertname: EtcdProbeVolumeFull, eval_time: 9m, exp_alerts: []}
      - alertname: EtcdProbeVolumeFull
        eval_time: 15m
        exp_alerts:
          - exp_labels: {instance: "m1:9579", job: "control-plane-probe", severity: "critical"}
            exp_annotations:
              description: "Only 2% is free. etcd exits when it cannot write."
              runbook: "docs/runbook.md#etcdprobevolumefull"
              runbook_url: "docs/runbook.md#etcdprobevolumefull"
              summary: "m1:9579: etcd's volume is almost full."
          - exp_labels: {instance: "m2:9579", job: "control-plane-probe", severity: "critical"}
            exp_annotations:
              description: "Only 6% is free. etcd exits when it cannot write."
              runbook: "docs/runbook.md#etcdprobevolumefull"
              runbook_url: "docs/runbook.md#etcdprobevolumefull"
              summary: "m2:9579: etcd's volume is almost full."
  # One stays at 38 % free. The other loses 25 MB a minute; after two hours that is no trend yet, after six it is.
  - interval: 5m
    input_series:
      - {series: 'etcd_probe_volume_free_bytes{job="control-plane-probe", instance="m1:9579"}', values: '39000000000-125000000x75'}
      - {series: 'etcd_probe_volume_size_bytes{job="control-plane-probe", instance="m1:9579"}', values: '100e9x75'}
      - {series: 'etcd_probe_volume_free_bytes{job="control-plane-probe", instance="m2:9579"}', values: '38e9x75'}
      - {series: 'etcd_probe_volume_size_bytes{job="control-plane-probe", instance="m2:9579"}', values: '100e9x75'}
    alert_rule_test:
      - {alertname: EtcdProbeVolumeFilling, eval_time: 4h50m, exp_alerts: []}
      - alertname: EtcdProbeVolumeFilling
        eval_time: 6h4m
        exp_alerts:
          - exp_labels: {instance: "m1:9579", job: "control-plane-probe", severity: "warning"}
            exp_annotations:
              description: "30% is free. At the rate of the last six hours, that lasts less than 24 hours."
              runbook: "docs/runbook.md#etcdprobevolumefilling"
              runbook_url: "docs/runbook.md#etcdprobevolumefilling"
              summary: "m1:9579: etcd's volume will be full within a day."
  # At the threshold, then beyond it.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_volume_free_inodes{job="control-plane-probe", instance="m1:9579"}', values: '1000x10 999x20'}
    alert_rule_test:
      - {alertname: EtcdProbeVolumeFewInodes, eval_time: 9m, exp_alerts: []}
      - alertname: EtcdProbeVolumeFewInodes
        eval_time: 25m
        exp_alerts:
          - exp_labels: {instance: "m1:9579", job: "control-plane-probe", severity: "warning"}
            exp_annotations:
              description: "999 inodes are free. Without an inode, etcd cannot create a WAL segment."
              runbook: "docs/runbook.md#etcdprobevolumefewinodes"
              runbook_url: "docs/runbook.md#etcdprobevolumefewinodes"
              summary: "m1:9579: etcd's volume is running out of inodes."
  # Two sidecars see that m1's peer certificate is overdue. m2's server certificate expires sooner, but is not overdue.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_certificate_expiry_timestamp_seconds{job="control-plane-probe", instance="m1:9579", member="m1", use="peer"}', values: '86400x30'}
      - {series: 'etcd_probe_certificate_overdue_timestamp_seconds{job="control-plane-probe", instance="m1:9579", member="m1", use="peer"}', values: '600x30'}
      - {series: 'etcd_probe_certificate_expiry_timestamp_seconds{job="control-plane-probe", instance="m2:9579", member="m1", use="peer"}', values: '86400x30'}
      - {series: 'etcd_probe_certificate_overdue_timestamp_seconds{job="control-plane-probe", instance="m2:9579", member="m1", use="peer"}', values: '600x30'}
      - {series: 'etcd_probe_certificate_expiry_timestamp_seconds{job="control-plane-probe", instance="m2:9579", member="m2", use="server"}', values: '3600x30'}
      - {series: 'etcd_probe_certificate_overdue_timestamp_seconds{job="control-plane-probe", instance="m2:9579", member="m2", use="server"}', values: '3240x30'}
      - {series: 'etcd_probe_certificate_expiry_timestamp_seconds{job="control-plane-probe", instance="m2:9579", member="cluster", use="client"}', values: '86400x30'}
      - {series: 'etcd_probe_certificate_overdue_timestamp_seconds{job="control-plane-probe", instance="m2:9579", member="cluster", use="client"}', values: '600x30'}
    alert_rule_test:
      - {alertname: EtcdProbeCertificateExpiring, eval_time: 9m, exp_alerts: []}
      - alertname: EtcdProbeCertificateExpiring
        eval_time: 15m
        exp_alerts:
          - exp_labels: {member: "m1", use: "peer", job: "control-plane-probe", severity: "warning"}
            exp_annotations:
              description: "It is valid until 1970-01-02 00:00:00 +0000 UTC. New connections fail after that."
              runbook: "docs/runbook.md#etcdprobecertificateexpiring"
              runbook_url: "docs/runbook.md#etcdprobecertificateexpiring"
              summary: "m1: the peer certificate must be renewed."
          - exp_labels: {instance: "m2:9579", member: "cluster", use: "client", job: "control-plane-probe", severity: "warning"}
            exp_annotations:
              description: "It is valid until 1970-01-02 00:00:00 +0000 UTC. New connections fail after that."
              runbook: "docs/runbook.md#etcdprobecertificateexpiring"
              runbook_url: "docs/runbook.md#etcdprobecertificateexpiring"
              summary: "m2:9579: the client certificate must be renewed."
  # One sidecar of three calls m3 down, and it is the one that is cut off; then two do.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_finding_severity{job="control-plane-probe", instance="m1:9579", member="m3", cause="member-down"}', values: '3x40'}
      - {series: 'etcd_probe_finding_severity{job="control-plane-probe", instance="m2:9579", member="m3", cause="member-down"}', values: '0x12 3x20'}
      - {series: 'etcd_probe_finding_severity{job="control-plane-probe", instance="m3:9579", member="m3", cause="member-down"}', values: '0x40'}
      - {series: 'etcd_probe_local_member_info{job="control-plane-probe", instance="m1:9579", member="m1"}', values: '1x40'}
      - {series: 'etcd_probe_local_member_info{job="control-plane-probe", instance="m2:9579", member="m2"}', values: '1x40'}
      - {series: 'etcd_probe_local_member_info{job="control-plane-probe", instance="m3:9579", member="m3"}', values: '1x40'}
    alert_rule_test:
      - {alertname: EtcdProbeNoSpareMember, eval_time: 16m, exp_alerts: []}
      - {alertname: EtcdProbeFindingCritical, eval_time: 16m, exp_alerts: []}
      - alertname: EtcdProbeNoSpareMember
        eval_time: 20m
        exp_alerts:
          - exp_labels: {cause: "member-down", job: "control-plane-probe", member: "m3", severity: "critical"}
            exp_annotations:
              description: "The finding has been critical for five minutes (severity 3 of 3). If one more member fails, writes stop."
              runbook: "docs/runbook.md#etcdprobenosparemember"
              runbook_url: "docs/runbook.md#etcdprobenosparemember"
              summary: "m3: member-down, and the cluster cannot lose another member."
  # Only the sidecar beside a member sees that its disk is full, and is believed.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_finding_severity{job="control-plane-probe", instance="m1:9579", member="m2", cause="disk-full"}', values: '0x40'}
      - {series: 'etcd_probe_finding_severity{job="control-plane-probe", instance="m2:9579", member="m2", cause="disk-full"}', values: '0x12 3x20'}
      - {series: 'etcd_probe_finding_severity{job="control-plane-probe", instance="m3:9579", member="m2", cause="disk-full"}', values: '0x40'}
      - {series: 'etcd_probe_local_member_info{job="control-plane-probe", instance="m1:9579", member="m1"}', values: '1x40'}
      - {series: 'etcd_probe_local_member_info{job="control-plane-probe", instance="m2:9579", member="m2"}', values: '1x40'}
      - {series: 'etcd_probe_local_member_info{job="control-plane-probe", instance="m3:9579", member="m3"}', values: '1x40'}
    alert_rule_test:
      - {alertname: EtcdProbeFindingCritical, eval_time: 11m, exp_alerts: []}
      - alertname: EtcdProbeFindingCritical
        eval_time: 16m
        exp_alerts:
          - exp_labels: {cause: "disk-full", job: "control-plane-probe", member: "m2", severity: "critical"}
            exp_annotations:
              description: "The finding is critical (severity 3 of 3). etcd-probe's status page has the details and the next step."
              runbook: "docs/runbook.md#etcdprobefindingcritical"
              runbook_url: "docs/runbook.md#etcdprobefindingcritical"
              summary: "m2: disk-full."
  # Two clusters whose nodes have the same names and addresses. The sidecar of one was just replaced by a new pod.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_finding_severity{job="control-plane-probe", cluster="a", instance="10.0.0.1:9579", member="m1", cause="disk-full"}', values: '3x40'}
      - {series: 'etcd_probe_finding_severity{job="control-plane-probe", cluster="a", instance="10.0.0.2:9579", member="m1", cause="disk-full"}', values: '0x40'}
      - {series: 'etcd_probe_finding_severity{job="control-plane-probe", cluster="a", instance="10.0.0.3:9579", member="m1", cause="disk-full"}', values: '0x40'}
      - {series: 'etcd_probe_finding_severity{job="control-plane-probe", cluster="b", instance="10.0.0.1:9579", member="m1", cause="disk-full"}', values: '0x40'}
      - {series: 'etcd_probe_local_member_info{job="control-plane-probe", cluster="a", instance="10.0.0.1:9579", pod="old", member="m1"}', values: '1x40'}
      - {series: 'etcd_probe_local_member_info{job="control-plane-probe", cluster="a", instance="10.0.0.1:9579", pod="new", member="m1"}', values: '1x40'}
      - {series: 'etcd_probe_local_member_info{job="control-plane-probe", cluster="b", instance="10.0.0.1:9579", member="m1"}', values: '1x40'}
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertname=~"EtcdProbeFinding.*", alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="EtcdProbeFindingCritical", cluster="a"}', value: 1}
  # Worth knowing, then a warning.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_finding_severity{job="control-plane-probe", instance="m1:9579", member="m1", cause="disk-slow"}', values: '1x12 2x20'}
      - {series: 'etcd_probe_finding_severity{job="control-plane-probe", instance="m2:9579", member="m1", cause="disk-slow"}', values: '1x12 2x20'}
      - {series: 'etcd_probe_finding_severity{job="control-plane-probe", instance="m3:9579", member="m1", cause="disk-slow"}', values: '1x12 2x20'}
    alert_rule_test:
      - {alertname: EtcdProbeFindingWarning, eval_time: 11m, exp_alerts: []}
      - alertname: EtcdProbeFindingWarning
        eval_time: 20m
        exp_alerts:
          - exp_labels: {cause: "disk-slow", job: "control-plane-probe", member: "m1", severity: "warning"}
            exp_annotations:
              description: "The warning has lasted for five minutes (severity 2 of 3). etcd-probe's status page has the details and the next step."
              runbook: "docs/runbook.md#etcdprobefindingwarning"
              runbook_url: "docs/runbook.md#etcdprobefindingwarning"
              summary: "m1: disk-slow."
  # A rolling restart makes three changes; then six in a quarter of an hour. One of the sidecars restarts in between.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_cluster_leader_changes_total{job="control-plane-probe", instance="m1:9579"}', values: '0x5 1 2 3x17 3+0.4x20'}
      - {series: 'etcd_probe_cluster_leader_changes_total{job="control-plane-probe", instance="m2:9579"}', values: '0x5 1 2 3x17 3+0.4x20'}
      - {series: 'etcd_probe_cluster_leader_changes_total{job="control-plane-probe", instance="m3:9579"}', values: '0x5 1 2 3x3 0x14 0+0.4x20'}
    alert_rule_test:
      - {alertname: EtcdProbeLeaderFlaps, eval_time: 10m, exp_alerts: []}
      - alertname: EtcdProbeLeaderFlaps
        eval_time: 44m
        exp_alerts:
          - exp_labels: {job: "control-plane-probe", severity: "warning"}
            exp_annotations:
              description: "The leader changed 6 times in 15 minutes, which is more than a rolling restart explains."
              runbook: "docs/runbook.md#etcdprobeleaderflaps"
              runbook_url: "docs/runbook.md#etcdprobeleaderflaps"
              summary: "control-plane-probe: the leader keeps changing."
  # Six planned moves, then four elections.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_cluster_leader_changes_total{job="control-plane-probe", instance="m1:9579"}', values: '0x15 1+1x9 10x5'}
      - {series: 'etcd_probe_cluster_leader_moves_total{job="control-plane-probe", instance="m1:9579"}', values: '0x15 1+1x5 6x9'}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertname="EtcdProbeLeaderFlaps"}[30m])', eval_time: 24m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="EtcdProbeLeaderFlaps"})', eval_time: 26m, exp_samples: [{labels: '{}', value: 1}]}
  # A rolling restart of five members makes five changes.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_cluster_leader_changes_total{job="control-plane-probe", instance="m1:9579"}', values: '0x5 1 2 3 4 5x30'}
      - {series: 'etcd_probe_cluster_size{job="control-plane-probe", instance="m1:9579"}', values: '5x40'}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertname="EtcdProbeLeaderFlaps"}[30m])', eval_time: 30m, exp_samples: []}
  # At the threshold, then beyond it.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_member_is_leader{job="control-plane-probe", instance="m1:9579", member="m1"}', values: '1x12 0x10'}
      - {series: 'etcd_probe_member_is_leader{job="control-plane-probe", instance="m2:9579", member="m1"}', values: '1x12 0x10'}
      - {series: 'etcd_probe_member_is_leader{job="control-plane-probe", instance="m3:9579", member="m1"}', values: '1x12 0x10'}
      - {series: 'etcd_probe_member_is_leader{job="control-plane-probe", instance="m1:9579", member="m2"}', values: '0x30'}
      - {series: 'etcd_probe_member_is_leader{job="control-plane-probe", instance="m2:9579", member="m2"}', values: '0x30'}
      - {series: 'etcd_probe_member_is_leader{job="control-plane-probe", instance="m3:9579", member="m2"}', values: '0x30'}
      - {series: 'etcd_probe_member_is_leader{job="control-plane-probe", instance="m1:9579", member="m3"}', values: '0x30'}
      - {series: 'etcd_probe_member_is_leader{job="control-plane-probe", instance="m2:9579", member="m3"}', values: '0x30'}
      - {series: 'etcd_probe_member_is_leader{job="control-plane-probe", instance="m3:9579", member="m3"}', values: '0x30'}
    alert_rule_test:
      - {alertname: EtcdProbeNoLeader, eval_time: 11m, exp_alerts: []}
      - alertname: EtcdProbeNoLeader
        eval_time: 16m
        exp_alerts:
          - exp_labels: {job: "control-plane-probe", severity: "critical"}
            exp_annotations:
              description: "Most sidecars have seen no leader for a minute (etcd_probe_member_is_leader is 0), so writes fail."
              runbook: "docs/runbook.md#etcdprobenoleader"
              runbook_url: "docs/runbook.md#etcdprobenoleader"
              summary: "control-plane-probe: no leader."
  # One sidecar stands down. Later all three have used up the budget, and one stands down too. The last is a dry run.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_protection_mode{job="control-plane-probe", instance="m1:9579", mode="on"}', values: '1x4'}
      - {series: 'etcd_probe_protection_standing_down{job="control-plane-probe", instance="m1:9579"}', values: '0 1 0 1 0'}
      - {series: 'etcd_probe_protection_budget_left{job="control-plane-probe", instance="m1:9579"}', values: '12 11 1 0 1'}
      - {series: 'etcd_probe_protection_mode{job="control-plane-probe", instance="m2:9579", mode="on"}', values: '1x4'}
      - {series: 'etcd_probe_protection_standing_down{job="control-plane-probe", instance="m2:9579"}', values: '0x4'}
      - {series: 'etcd_probe_protection_budget_left{job="control-plane-probe", instance="m2:9579"}', values: '12 11 1 0 1'}
      - {series: 'etcd_probe_protection_mode{job="control-plane-probe", instance="m3:9579", mode="on"}', values: '1x4'}
      - {series: 'etcd_probe_protection_standing_down{job="control-plane-probe", instance="m3:9579"}', values: '0x4'}
      - {series: 'etcd_probe_protection_budget_left{job="control-plane-probe", instance="m3:9579"}', values: '12 11 1 0 1'}
      - {series: 'etcd_probe_protection_mode{job="control-plane-probe", instance="dry:9579", mode="on"}', values: '0x4'}
      - {series: 'etcd_probe_protection_budget_left{job="control-plane-probe", instance="dry:9579"}', values: '0x4'}
    alert_rule_test:
      - {alertname: EtcdProbeProtectionSuspended, eval_time: 0m, exp_alerts: []}
      - alertname: EtcdProbeProtectionSuspended
        eval_time: 1m
        exp_alerts:
          - exp_labels: {job: "control-plane-probe", severity: "warning"}
            exp_annotations:
              description: "1 sidecar(s) will not move the leadership, because a move failed or did not help, or because the hourly budget of leader changes is used up. Their status pages have the reason."
              runbook: "docs/runbook.md#etcdprobeprotectionsuspended"
              runbook_url: "docs/runbook.md#etcdprobeprotectionsuspended"
              summary: "control-plane-probe: leader protection is suspended."
      - {alertname: EtcdProbeProtectionSuspended, eval_time: 2m, exp_alerts: []}
      - alertname: EtcdProbeProtectionSuspended
        eval_time: 3m
        exp_alerts:
          - exp_labels: {job: "control-plane-probe", severity: "warning"}
            exp_annotations:
              description: "3 sidecar(s) will not move the leadership, because a move failed or did not help, or because the hourly budget of leader changes is used up. Their status pages have the reason."
              runbook: "docs/runbook.md#etcdprobeprotectionsuspended"
              runbook_url: "docs/runbook.md#etcdprobeprotectionsuspended"
              summary: "control-plane-probe: leader protection is suspended."
      - {alertname: EtcdProbeProtectionSuspended, eval_time: 4m, exp_alerts: []}
  # An election stops commits for 2s, and later all disks hang for 12s.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_cluster_longest_commit_stall_seconds{job="control-plane-probe", instance="m1:9579"}', values: '0 0 2 0 0 12 0 0'}
      - {series: 'etcd_probe_cluster_longest_commit_stall_seconds{job="control-plane-probe", instance="m2:9579"}', values: '0 0 1 0 0 11 0 0'}
    alert_rule_test:
      - {alertname: EtcdProbeWritesStalled, eval_time: 2m, exp_alerts: []}
      - alertname: EtcdProbeWritesStalled
        eval_time: 5m
        exp_alerts:
          - exp_labels: {job: "control-plane-probe", severity: "critical"}
            exp_annotations:
              description: "No write committed for 12s within the last minute. Kubernetes controllers lose their leases after 10s."
              runbook: "docs/runbook.md#etcdprobewritesstalled"
              runbook_url: "docs/runbook.md#etcdprobewritesstalled"
              summary: "control-plane-probe: writes are not committing."
      - {alertname: EtcdProbeWritesStalled, eval_time: 7m, exp_alerts: []}
  # One sidecar does not reach m3, then two.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_member_reachable{job="control-plane-probe", instance="m1:9579", member="m3"}', values: '0x40'}
      - {series: 'etcd_probe_member_reachable{job="control-plane-probe", instance="m2:9579", member="m3"}', values: '1x12 0x20'}
      - {series: 'etcd_probe_member_reachable{job="control-plane-probe", instance="m3:9579", member="m3"}', values: '1x40'}
    alert_rule_test:
      - {alertname: EtcdProbeMemberUnreachable, eval_time: 11m, exp_alerts: []}
      - alertname: EtcdProbeMemberUnreachable
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: "control-plane-probe", member: "m3", severity: "warning"}
            exp_annotations:
              description: "Most sidecars have had no response for five minutes (etcd_probe_member_reachable is 0)."
              runbook: "docs/runbook.md#etcdprobememberunreachable"
              runbook_url: "docs/runbook.md#etcdprobememberunreachable"
              summary: "m3: not responding."
  # One member of three is gone, then two.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_member_reachable{job="control-plane-probe", instance="m1:9579", member="m1"}', values: '1x40'}
      - {series: 'etcd_probe_member_reachable{job="control-plane-probe", instance="m2:9579", member="m1"}', values: '1x40'}
      - {series: 'etcd_probe_member_reachable{job="control-plane-probe", instance="m3:9579", member="m1"}', values: '1x40'}
      - {series: 'etcd_probe_member_reachable{job="control-plane-probe", instance="m1:9579", member="m2"}', values: '1x12 0x20'}
      - {series: 'etcd_probe_member_reachable{job="control-plane-probe", instance="m2:9579", member="m2"}', values: '1x12 0x20'}
      - {series: 'etcd_probe_member_reachable{job="control-plane-probe", instance="m3:9579", member="m2"}', values: '1x12 0x20'}
      - {series: 'etcd_probe_member_reachable{job="control-plane-probe", instance="m1:9579", member="m3"}', values: '0x40'}
      - {series: 'etcd_probe_member_reachable{job="control-plane-probe", instance="m2:9579", member="m3"}', values: '0x40'}
      - {series: 'etcd_probe_member_reachable{job="control-plane-probe", instance="m3:9579", member="m3"}', values: '0x40'}
      - {series: 'etcd_probe_cluster_quorum{job="control-plane-probe", instance="m1:9579"}', values: '2x40'}
      - {series: 'etcd_probe_cluster_quorum{job="control-plane-probe", instance="m2:9579"}', values: '2x40'}
      - {series: 'etcd_probe_cluster_quorum{job="control-plane-probe", instance="m3:9579"}', values: '2x40'}
    alert_rule_test:
      - {alertname: EtcdProbeQuorumLost, eval_time: 11m, exp_alerts: []}
      - alertname: EtcdProbeQuorumLost
        eval_time: 16m
        exp_alerts:
          - exp_labels: {job: "control-plane-probe", severity: "critical"}
            exp_annotations:
              description: "Only 1 member(s) respond, which is fewer than a quorum needs."
              runbook: "docs/runbook.md#etcdprobequorumlost"
              runbook_url: "docs/runbook.md#etcdprobequorumlost"
              summary: "control-plane-probe: quorum is lost."
  # One member of three is watched.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_member_reachable{job="control-plane-probe", instance="m1:9579", member="m1"}', values: '1x40'}
      - {series: 'etcd_probe_cluster_quorum{job="control-plane-probe", instance="m1:9579"}', values: '2x40'}
      - {series: 'etcd_probe_member_unwatched{job="control-plane-probe", instance="m1:9579", member="m2", reason="not-given"}', values: '1x40'}
      - {series: 'etcd_probe_member_unwatched{job="control-plane-probe", instance="m1:9579", member="m3", reason="not-given"}', values: '1x40'}
    alert_rule_test:
      - {alertname: EtcdProbeQuorumLost, eval_time: 16m, exp_alerts: []}
  # Two members of three cannot be reached from here; the quorum works without us.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_member_reachable{job="control-plane-probe", instance="m1:9579", member="m1"}', values: '1x40'}
      - {series: 'etcd_probe_member_reachable{job="control-plane-probe", instance="m1:9579", member="m2"}', values: '0x40'}
      - {series: 'etcd_probe_member_reachable{job="control-plane-probe", instance="m1:9579", member="m3"}', values: '0x40'}
      - {series: 'etcd_probe_cluster_quorum{job="control-plane-probe", instance="m1:9579"}', values: '2x40'}
      - {series: 'etcd_probe_finding_severity{job="control-plane-probe", instance="m1:9579", member="m2", cause="not-reachable"}', values: '1x20 0x20'}
    alert_rule_test:
      - {alertname: EtcdProbeQuorumLost, eval_time: 16m, exp_alerts: []}
      - alertname: EtcdProbeQuorumLost
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: "control-plane-probe", severity: "critical"}
            exp_annotations:
              description: "Only 1 member(s) respond, which is fewer than a quorum needs."
              runbook: "docs/runbook.md#etcdprobequorumlost"
              runbook_url: "docs/runbook.md#etcdprobequorumlost"
              summary: "control-plane-probe: quorum is lost."
  # At the threshold, then beyond it.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_member_database_bytes{job="control-plane-probe", instance="m1:9579", member="m1"}', values: '1600e6x12 1800e6x30'}
      - {series: 'etcd_probe_member_database_bytes{job="control-plane-probe", instance="m2:9579", member="m1"}', values: '1600e6x12 1800e6x30'}
      - {series: 'etcd_probe_member_database_bytes{job="control-plane-probe", instance="m3:9579", member="m1"}', values: '1600e6x12 1800e6x30'}
      - {series: 'etcd_probe_member_quota_bytes{job="control-plane-probe", instance="m1:9579", member="m1"}', values: '2e9x50'}
      - {series: 'etcd_probe_member_quota_bytes{job="control-plane-probe", instance="m2:9579", member="m1"}', values: '2e9x50'}
      - {series: 'etcd_probe_member_quota_bytes{job="control-plane-probe", instance="m3:9579", member="m1"}', values: '2e9x50'}
    alert_rule_test:
      - {alertname: EtcdProbeDatabaseNearQuota, eval_time: 11m, exp_alerts: []}
      - alertname: EtcdProbeDatabaseNearQuota
        eval_time: 28m
        exp_alerts:
          - exp_labels: {job: "control-plane-probe", member: "m1", severity: "warning"}
            exp_annotations:
              description: "The database uses 90% of its quota. At 100%, the cluster refuses writes."
              runbook: "docs/runbook.md#etcdprobedatabasenearquota"
              runbook_url: "docs/runbook.md#etcdprobedatabasenearquota"
              summary: "m1: database is over 80% of its quota."
  # At the threshold, then beyond it.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_member_database_bytes{job="control-plane-probe", instance="m1:9579", member="m1"}', values: '1900e6x12 1950e6x30'}
      - {series: 'etcd_probe_member_database_bytes{job="control-plane-probe", instance="m2:9579", member="m1"}', values: '1900e6x12 1950e6x30'}
      - {series: 'etcd_probe_member_database_bytes{job="control-plane-probe", instance="m3:9579", member="m1"}', values: '1900e6x12 1950e6x30'}
      - {series: 'etcd_probe_member_quota_bytes{job="control-plane-probe", instance="m1:9579", member="m1"}', values: '2e9x50'}
      - {series: 'etcd_probe_member_quota_bytes{job="control-plane-probe", instance="m2:9579", member="m1"}', values: '2e9x50'}
      - {series: 'etcd_probe_member_quota_bytes{job="control-plane-probe", instance="m3:9579", member="m1"}', values: '2e9x50'}
    alert_rule_test:
      - {alertname: EtcdProbeDatabaseAtQuota, eval_time: 11m, exp_alerts: []}
      - alertname: EtcdProbeDatabaseAtQuota
        eval_time: 28m
        exp_alerts:
          - exp_labels: {job: "control-plane-probe", member: "m1", severity: "critical"}
            exp_annotations:
              description: "The database uses 97.5% of its quota. At 100%, the cluster refuses writes."
              runbook: "docs/runbook.md#etcdprobedatabaseatquota"
              runbook_url: "docs/runbook.md#etcdprobedatabaseatquota"
              summary: "m1: database is over 95% of its quota."
  # At the threshold, then beyond it. One of the jobs has a name of its own, and a target that is no sidecar.
  - interval: 1m
    input_series:
      - {series: 'up{job="control-plane-probe", instance="m1:9579"}', values: '1x12 0x20'}
      - {series: 'up{job="pods", instance="m2:9579"}', values: '1x12 0x20'}
      - {series: 'up{job="pods", instance="other:1"}', values: '0x32'}
      - {series: 'etcd_probe_build_info{job="pods", instance="m2:9579", version="1", revision="a"}', values: '1x12 stale'}
    alert_rule_test:
      - {alertname: EtcdProbeDown, eval_time: 11m, exp_alerts: []}
      - alertname: EtcdProbeDown
        eval_time: 20m
        exp_alerts:
          - exp_labels: {instance: "m1:9579", job: "control-plane-probe", severity: "warning"}
            exp_annotations:
              description: "Scrapes have failed for five minutes (up is 0), so this member's disk is not monitored."
              runbook: "docs/runbook.md#etcdprobedown"
              runbook_url: "docs/runbook.md#etcdprobedown"
              summary: "m1:9579: etcd-probe cannot be scraped."
          - exp_labels: {instance: "m2:9579", job: "pods", severity: "warning"}
            exp_annotations:
              description: "Scrapes have failed for five minutes (up is 0), so this member's disk is not monitored."
              runbook: "docs/runbook.md#etcdprobedown"
              runbook_url: "docs/runbook.md#etcdprobedown"
              summary: "m2:9579: etcd-probe cannot be scraped."
  # At the threshold, then beyond it.
  - interval: 1m
    input_series:
      - {series: 'up{job="control-plane-fleet", instance="10.0.0.1:2379", cluster="prod"}', values: '1x12 0x20'}
    alert_rule_test:
      - {alertname: EtcdProbeTargetFails, eval_time: 11m, exp_alerts: []}
      - alertname: EtcdProbeTargetFails
        eval_time: 20m
        exp_alerts:
          - exp_labels: {cluster: "prod", instance: "10.0.0.1:2379", job: "control-plane-fleet", severity: "warning"}
            exp_annotations:
              description: "/probe has returned no metrics for 10.0.0.1:2379 for five minutes (up is 0). etcd-probe is down, or it rejects the target."
              runbook: "docs/runbook.md#etcdprobetargetfails"
              runbook_url: "docs/runbook.md#etcdprobetargetfails"
              summary: "prod: the cluster is not monitored."
  # Two clusters with members of one name: the alert says which.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_member_is_leader{job="control-plane-fleet", instance="a:2379", cluster="prod", member="m1"}', values: '0x20'}
      - {series: 'etcd_probe_member_is_leader{job="control-plane-fleet", instance="b:2379", cluster="test", member="m1"}', values: '1x20'}
      - {series: 'etcd_probe_finding_severity{job="control-plane-fleet", instance="a:2379", cluster="prod", member="m1", cause="disk-full"}', values: '3x20'}
    alert_rule_test:
      - alertname: EtcdProbeNoLeader
        eval_time: 10m
        exp_alerts:
          - exp_labels: {cluster: "prod", job: "control-plane-fleet", severity: "critical"}
            exp_annotations:
              description: "Most sidecars have seen no leader for a minute (etcd_probe_member_is_leader is 0), so writes fail."
              runbook: "docs/runbook.md#etcdprobenoleader"
              runbook_url: "docs/runbook.md#etcdprobenoleader"
              summary: "prod: no leader."
      - alertname: EtcdProbeFindingCritical
        eval_time: 10m
        exp_alerts:
          - exp_labels: {cause: "disk-full", cluster: "prod", job: "control-plane-fleet", member: "m1", severity: "critical"}
            exp_annotations:
              description: "The finding is critical (severity 3 of 3). etcd-probe's status page has the details and the next step."
              runbook: "docs/runbook.md#etcdprobefindingcritical"
              runbook_url: "docs/runbook.md#etcdprobefindingcritical"
              summary: "m1 of prod: disk-full."
  # At the threshold, then beyond it.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_build_info{job="control-plane-probe", instance="m1:9579", version="1", revision="a"}', values: '1x12 stale'}
    alert_rule_test:
      - {alertname: EtcdProbeAbsent, eval_time: 11m, exp_alerts: []}
      - alertname: EtcdProbeAbsent
        eval_time: 28m
        exp_alerts:
          - exp_labels: {severity: "warning"}
            exp_annotations:
              description: "No other EtcdProbe alert can fire (absent(etcd_probe_build_info) is 1)."
              runbook: "docs/runbook.md#etcdprobeabsent"
              runbook_url: "docs/runbook.md#etcdprobeabsent"
              summary: "Prometheus scrapes no etcd-probe."
  # A target that is down is no vanished one; one that is gone is.
  - interval: 1m
    input_series:
      - {series: 'up{job="control-plane-probe", instance="m1:9579"}', values: '1x5 0x12 stale'}
      - {series: 'etcd_probe_build_info{job="control-plane-probe", instance="m1:9579", version="1", revision="a"}', values: '1x5 stale'}
    alert_rule_test:
      - {alertname: EtcdProbeVanished, eval_time: 17m, exp_alerts: []}
      - alertname: EtcdProbeVanished
        eval_time: 32m
        exp_alerts:
          - exp_labels: {instance: "m1:9579", job: "control-plane-probe", severity: "warning"}
            exp_annotations:
              description: "It was scraped in the last six hours (etcd_probe_build_info was 1), but service discovery no longer lists it."
              runbook: "docs/runbook.md#etcdprobevanished"
              runbook_url: "docs/runbook.md#etcdprobevanished"
              summary: "m1:9579: etcd-probe is no longer a scrape target."
  # At the threshold, then beyond it.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_disk_probe_state{job="control-plane-probe", instance="m1:9579", state="failed"}', values: '0x12 1x20'}
    alert_rule_test:
      - {alertname: EtcdProbeCannotProbe, eval_time: 11m, exp_alerts: []}
      - alertname: EtcdProbeCannotProbe
        eval_time: 20m
        exp_alerts:
          - exp_labels: {instance: "m1:9579", job: "control-plane-probe", severity: "warning", state: "failed"}
            exp_annotations:
              description: "The disk probe has failed for five minutes (the state \"failed\" is 1). The status page has the reason."
              runbook: "docs/runbook.md#etcdprobecannotprobe"
              runbook_url: "docs/runbook.md#etcdprobecannotprobe"
              summary: "m1:9579: etcd-probe cannot write to its probe directory."
  # It spares the disk for ten minutes, then for longer.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_disk_probe_state{job="control-plane-probe", instance="m1:9579", state="backing-off"}', values: '0x3 1x12 0x2 1x20'}
    alert_rule_test:
      - {alertname: EtcdProbeBacksOff, eval_time: 15m, exp_alerts: []}
      - alertname: EtcdProbeBacksOff
        eval_time: 36m
        exp_alerts:
          - exp_labels: {instance: "m1:9579", job: "control-plane-probe", severity: "warning", state: "backing-off"}
            exp_annotations:
              description: "The disk probe has backed off for 15 minutes (the state \"backing-off\" is 1), so its quantiles have fewer samples."
              runbook: "docs/runbook.md#etcdprobebacksoff"
              runbook_url: "docs/runbook.md#etcdprobebacksoff"
              summary: "m1:9579: etcd-probe is probing a troubled disk less often."
  # The last sample is 120 s old, then older; where the probe is switched off nothing is said.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_disk_last_sample_timestamp_seconds{job="control-plane-probe", instance="m1:9579"}', values: '0x20'}
      - {series: 'etcd_probe_disk_probe_state{job="control-plane-probe", instance="m1:9579", state="off"}', values: '0x20'}
      - {series: 'etcd_probe_disk_last_sample_timestamp_seconds{job="control-plane-probe", instance="m2:9579"}', values: '0x20'}
      - {series: 'etcd_probe_disk_probe_state{job="control-plane-probe", instance="m2:9579", state="off"}', values: '1x20'}
    alert_rule_test:
      - {alertname: EtcdProbeNoSamples, eval_time: 2m, exp_alerts: []}
      - alertname: EtcdProbeNoSamples
        eval_time: 10m
        exp_alerts:
          - exp_labels: {instance: "m1:9579", job: "control-plane-probe", severity: "warning"}
            exp_annotations:
              description: "The last sample started 10m 0s ago, although the disk probe is on."
              runbook: "docs/runbook.md#etcdprobenosamples"
              runbook_url: "docs/runbook.md#etcdprobenosamples"
              summary: "m1:9579: etcd-probe has no recent disk sample."
  # The histograms are there, and then only the rest of the page.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_disk_samples_total{job="control-plane-probe", instance="m1:9579"}', values: '60x40'}
      - {series: 'etcd_probe_disk_fsync_duration_seconds_bucket{job="control-plane-probe", instance="m1:9579", le="+Inf"}', values: '60x12 stale'}
    alert_rule_test:
      - {alertname: EtcdProbeHistogramsMissing, eval_time: 12m, exp_alerts: []}
      - alertname: EtcdProbeHistogramsMissing
        eval_time: 24m
        exp_alerts:
          - exp_labels: {instance: "m1:9579", job: "control-plane-probe", severity: "warning"}
            exp_annotations:
              description: "The disk probe has taken 60 samples, but none are stored, so the alerts on a slow disk cannot fire."
              runbook: "docs/runbook.md#etcdprobehistogramsmissing"
              runbook_url: "docs/runbook.md#etcdprobehistogramsmissing"
              summary: "m1:9579: Prometheus does not store etcd-probe's histograms."
  # It judges every minute, as far as can be seen here, and then no longer.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_last_judgement_timestamp_seconds{job="control-plane-probe", instance="m1:9579"}', values: '0+60x8 480x20'}
    alert_rule_test:
      - {alertname: EtcdProbeDoesNotJudge, eval_time: 9m, exp_alerts: []}
      - alertname: EtcdProbeDoesNotJudge
        eval_time: 15m
        exp_alerts:
          - exp_labels: {instance: "m1:9579", job: "control-plane-probe", severity: "warning"}
            exp_annotations:
              description: "Its last report is 7m 0s old, so its findings are out of date."
              runbook: "docs/runbook.md#etcdprobedoesnotjudge"
              runbook_url: "docs/runbook.md#etcdprobedoesnotjudge"
              summary: "m1:9579: etcd-probe has stopped checking its cluster."
  # At the threshold, then beyond it.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_status{job="control-plane-probe", instance="m1:9579", status="unknown"}', values: '0x12 1x20'}
    alert_rule_test:
      - {alertname: EtcdProbeBlind, eval_time: 11m, exp_alerts: []}
      - alertname: EtcdProbeBlind
        eval_time: 20m
        exp_alerts:
          - exp_labels: {instance: "m1:9579", job: "control-plane-probe", severity: "warning", status: "unknown"}
            exp_annotations:
              description: "The status has been UNKNOWN for five minutes (etcd_probe_status is 1). Check its endpoints, its certificates and the network."
              runbook: "docs/runbook.md#etcdprobeblind"
              runbook_url: "docs/runbook.md#etcdprobeblind"
              summary: "m1:9579: etcd-probe cannot check its cluster."
  # At the threshold, then beyond it.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_self_longest_delay_seconds{job="control-plane-probe", instance="m1:9579"}', values: '0.1x12 0.4x40'}
      - {series: 'etcd_probe_heartbeat_interval_seconds{job="control-plane-probe", instance="m1:9579"}', values: '0.1x60'}
    alert_rule_test:
      - {alertname: EtcdProbePauses, eval_time: 11m, exp_alerts: []}
      - alertname: EtcdProbePauses
        eval_time: 28m
        exp_alerts:
          - exp_labels: {instance: "m1:9579", job: "control-plane-probe", severity: "warning"}
            exp_annotations:
              description: "For 15 minutes, an idle thread has woken up to 400ms late. Latencies of that length may come from these pauses and not from the disk."
              runbook: "docs/runbook.md#etcdprobepauses"
              runbook_url: "docs/runbook.md#etcdprobepauses"
              summary: "m1:9579: etcd-probe is repeatedly paused."
  # At the threshold, then beyond it.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_self_dropped_events_total{job="control-plane-probe", instance="m1:9579"}', values: '0x12 0+3x40'}
    alert_rule_test:
      - {alertname: EtcdProbeDropsEvents, eval_time: 11m, exp_alerts: []}
      - alertname: EtcdProbeDropsEvents
        eval_time: 28m
        exp_alerts:
          - exp_labels: {instance: "m1:9579", job: "control-plane-probe", severity: "info"}
            exp_annotations:
              description: "45 event(s) could not be written in the last 15 minutes."
              runbook: "docs/runbook.md#etcdprobedropsevents"
              runbook_url: "docs/runbook.md#etcdprobedropsevents"
              summary: "m1:9579: etcd-probe is dropping events."
  # Not quite a tenth of a processor, then a fifth.
  - interval: 1m
    input_series:
      - {series: 'process_cpu_seconds_total{job="control-plane-probe", instance="m1:9579"}', values: '0+5x45 225+12x45'}
      - {series: 'etcd_probe_build_info{job="control-plane-probe", instance="m1:9579", version="1", revision="a"}', values: '1x90'}
      - {series: 'etcd_probe_disk_probe_state{job="control-plane-probe", instance="m1:9579", state="off"}', values: '1x90'}
      - {series: 'process_cpu_seconds_total{job="other", instance="other:1"}', values: '0+60x90'}
      - {series: 'process_cpu_seconds_total{job="control-plane-probe", instance="fleet:9579"}', values: '0+60x90'}
      - {series: 'etcd_probe_build_info{job="control-plane-probe", instance="fleet:9579", version="1", revision="a"}', values: '1x90'}
    alert_rule_test:
      - {alertname: EtcdProbeExpensive, eval_time: 44m, exp_alerts: []}
      - alertname: EtcdProbeExpensive
        eval_time: 85m
        exp_alerts:
          - exp_labels: {instance: "m1:9579", job: "control-plane-probe", severity: "info"}
            exp_annotations:
              description: "It has used 20% of a CPU for half an hour."
              runbook: "docs/runbook.md#etcdprobeexpensive"
              runbook_url: "docs/runbook.md#etcdprobeexpensive"
              summary: "m1:9579: etcd-probe uses too much CPU."
  # The summary starts with the member's name once the sidecar knows it.
  - interval: 1m
    input_series:
      - {series: 'etcd_probe_volume_read_only{job="control-plane-probe", instance="10.0.0.1:9579"}', values: '1x3'}
      - {series: 'etcd_probe_local_member_info{job="control-plane-probe", instance="10.0.0.1:9579", member="m1"}', values: '1x3'}
    alert_rule_test:
      - alertname: EtcdProbeVolumeReadOnly
        eval_time: 2m
        exp_alerts:
          - exp_labels: {job: "control-plane-probe", instance: "10.0.0.1:9579", severity: "critical"}
            exp_annotations:
              description: "The kernel usually remounts a volume read-only after a disk error (etcd_probe_volume_read_only is 1)."
              runbook: "docs/runbook.md#etcdprobevolumereadonly"
              runbook_url: "docs/runbook.md#etcdprobevolumereadonly"
              summary: "m1 on 10.0.0.1:9579: etcd's volume is read-only."
