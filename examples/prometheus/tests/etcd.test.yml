# Every alert of etcd.rules.yml, silent just below its threshold and firing beyond it. Run: promtool test rules etcd.test.yml
rule_files:
  - ../etcd.rules.yml
evaluation_interval: 1m
tests:
  # One fdatasync of more than 1.024 s among 600 a minute. The same in a cluster of one member.
  - interval: 1m
    input_series:
      - {series: 'etcd_network_active_peers{job="etcd", instance="e1:2379", Local="1", Remote="2"}', values: '1x60'}
      - {series: 'etcd_network_active_peers{job="etcd", instance="e1:2379", Local="1", Remote="3"}', values: '0x60'}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="alone", instance="e9:2379", le="1.024"}', values: '0+600x15 9599+600x10'}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_count{job="alone", instance="e9:2379"}', values: '0+600x60'}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd", instance="e1:2379", le="1.024"}', values: '0+600x15 9599+600x10'}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_count{job="etcd", instance="e1:2379"}', values: '0+600x60'}
    alert_rule_test:
      - {alertname: EtcdWalSyncStallLosesLeadership, eval_time: 10m, exp_alerts: []}
      - alertname: EtcdWalSyncStallLosesLeadership
        eval_time: 20m
        exp_alerts:
          - exp_labels: {instance: "e1:2379", job: "etcd", severity: "critical"}
            exp_annotations:
              description: "1 WAL fsync(s) took more than 1.024s in the last 15 minutes."
              runbook: "docs/runbook.md#etcdwalsyncstalllosesleadership"
              runbook_url: "docs/runbook.md#etcdwalsyncstalllosesleadership"
              summary: "e1:2379: disk stalled long enough to trigger an election."
  # Where the election timeout is 5 s, a second is not critical, and four are.
  - interval: 1m
    input_series:
      - {series: 'cluster:etcd_election_timeout_seconds{job="rke2"}', values: '5x60'}
      - {series: 'up{job="rke2", instance="e1:2381"}', values: '1x60'}
      - {series: 'etcd_network_active_peers{job="rke2", instance="e1:2381", Local="1", Remote="2"}', values: '1x60'}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="rke2", instance="e1:2381", le="0.256"}', values: '0+600x5 3599+600x9 9598+600x19 21597+600x24'}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="rke2", instance="e1:2381", le="1.024"}', values: '0+600x15 9599+600x19 21598+600x24'}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="rke2", instance="e1:2381", le="4.096"}', values: '0+600x35 21599+600x24'}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_count{job="rke2", instance="e1:2381"}', values: '0+600x60'}
      - {series: 'etcd_network_peer_round_trip_time_seconds_sum{job="rke2", instance="e1:2381", To="b"}', values: '0+0.8x60'}
      - {series: 'etcd_network_peer_round_trip_time_seconds_count{job="rke2", instance="e1:2381", To="b"}', values: '0+4x60'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 14m, exp_samples: []}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples:
          - {labels: '{alertname="EtcdWalSyncStallDelaysHeartbeats"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples:
          - {labels: '{alertname="EtcdWalSyncStallDelaysHeartbeats"}', value: 1}
          - {labels: '{alertname="EtcdWalSyncStallLosesLeadership"}', value: 1}
  # One fdatasync of more than 256 ms among 600 a minute.
  - interval: 1m
    input_series:
      - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd", instance="e1:2379", le="0.256"}', values: '0+600x15 9599+600x10'}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_count{job="etcd", instance="e1:2379"}', values: '0+600x60'}
    alert_rule_test:
      - {alertname: EtcdWalSyncStallDelaysHeartbeats, eval_time: 10m, exp_alerts: []}
      - alertname: EtcdWalSyncStallDelaysHeartbeats
        eval_time: 20m
        exp_alerts:
          - exp_labels: {instance: "e1:2379", job: "etcd", severity: "warning"}
            exp_annotations:
              description: "1 WAL fsync(s) took more than 256ms in the last 15 minutes."
              runbook: "docs/runbook.md#etcdwalsyncstalldelaysheartbeats"
              runbook_url: "docs/runbook.md#etcdwalsyncstalldelaysheartbeats"
              summary: "e1:2379: disk stalled long enough to delay heartbeats."
  # 1 % over 16 ms, then 2 %.
  - interval: 1m
    input_series:
      - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd", instance="e1:2379", le="0.016"}', values: '0+594.6x22 13664+588x30'}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_count{job="etcd", instance="e1:2379"}', values: '0+600x72'}
    alert_rule_test:
      - {alertname: EtcdWalSyncSlow, eval_time: 22m, exp_alerts: []}
      - alertname: EtcdWalSyncSlow
        eval_time: 48m
        exp_alerts:
          - exp_labels: {instance: "e1:2379", job: "etcd", severity: "warning"}
            exp_annotations:
              description: "2% of the fsyncs took more than 16ms. etcd needs a p99 below 10ms."
              runbook: "docs/runbook.md#etcdwalsyncslow"
              runbook_url: "docs/runbook.md#etcdwalsyncslow"
              summary: "e1:2379: disk is slow (WAL fsync p99 over 16ms)."
  # 1 % over 64 ms, then 2 %.
  - interval: 1m
    input_series:
      - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd", instance="e1:2379", le="0.064"}', values: '0+594.6x22 13664+588x30'}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_count{job="etcd", instance="e1:2379"}', values: '0+600x72'}
    alert_rule_test:
      - {alertname: EtcdWalSyncVerySlow, eval_time: 22m, exp_alerts: []}
      - alertname: EtcdWalSyncVerySlow
        eval_time: 48m
        exp_alerts:
          - exp_labels: {instance: "e1:2379", job: "etcd", severity: "critical"}
            exp_annotations:
              description: "2% of the fsyncs took more than 64ms. etcd needs a p99 below 10ms."
              runbook: "docs/runbook.md#etcdwalsyncveryslow"
              runbook_url: "docs/runbook.md#etcdwalsyncveryslow"
              summary: "e1:2379: disk is very slow (WAL fsync p99 over 64ms)."
  # 1 % over 32 ms, then 2 %.
  - interval: 1m
    input_series:
      - {series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd", instance="e1:2379", le="0.032"}', values: '0+594.6x22 13664+588x30'}
      - {series: 'etcd_disk_backend_commit_duration_seconds_count{job="etcd", instance="e1:2379"}', values: '0+600x72'}
    alert_rule_test:
      - {alertname: EtcdCommitSlow, eval_time: 22m, exp_alerts: []}
      - alertname: EtcdCommitSlow
        eval_time: 48m
        exp_alerts:
          - exp_labels: {instance: "e1:2379", job: "etcd", severity: "warning"}
            exp_annotations:
              description: "2% of the commits took more than 32ms. etcd needs a p99 below 25ms."
              runbook: "docs/runbook.md#etcdcommitslow"
              runbook_url: "docs/runbook.md#etcdcommitslow"
              summary: "e1:2379: database commits are slow (p99 over 32ms)."
  # 1 % over 128 ms, then 2 %.
  - interval: 1m
    input_series:
      - {series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd", instance="e1:2379", le="0.128"}', values: '0+594.6x22 13664+588x30'}
      - {series: 'etcd_disk_backend_commit_duration_seconds_count{job="etcd", instance="e1:2379"}', values: '0+600x72'}
    alert_rule_test:
      - {alertname: EtcdCommitVerySlow, eval_time: 22m, exp_alerts: []}
      - alertname: EtcdCommitVerySlow
        eval_time: 48m
        exp_alerts:
          - exp_labels: {instance: "e1:2379", job: "etcd", severity: "critical"}
            exp_annotations:
              description: "2% of the commits took more than 128ms. etcd needs a p99 below 25ms."
              runbook: "docs/runbook.md#etcdcommitveryslow"
              runbook_url: "docs/runbook.md#etcdcommitveryslow"
              summary: "e1:2379: database commits are very slow (p99 over 128ms)."
  # All take 20 ms, then two take 2 ms and one still 20 ms.
  - interval: 1m
    input_series:
      - {series: 'etcd_disk_wal_fsync_duration_seconds_count{job="etcd", instance="e1:2379"}', values: '0+600x72'}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_count{job="etcd", instance="e2:2379"}', values: '0+600x72'}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_count{job="etcd", instance="e3:2379"}', values: '0+600x72'}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_sum{job="etcd", instance="e1:2379"}', values: '0+12x72'}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_sum{job="etcd", instance="e2:2379"}', values: '0+12x22 265.2+1.2x30'}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_sum{job="etcd", instance="e3:2379"}', values: '0+12x22 265.2+1.2x30'}
    alert_rule_test:
      - {alertname: EtcdOneMemberSlow, eval_time: 22m, exp_alerts: []}
      - alertname: EtcdOneMemberSlow
        eval_time: 48m
        exp_alerts:
          - exp_labels: {instance: "e1:2379", job: "etcd", severity: "warning"}
            exp_annotations:
              description: "Its WAL fsyncs take 20ms on average, more than four times the median of the members."
              runbook: "docs/runbook.md#etcdonememberslow"
              runbook_url: "docs/runbook.md#etcdonememberslow"
              summary: "e1:2379: disk is much slower than the other members' disks."
  # Late heartbeats beside slow fdatasyncs, then without any. Of the other member's disk nothing is known.
  - interval: 1m
    input_series:
      - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd", instance="e1:2379", le="0.064"}', values: '0+599x20 12580+600x40'}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_count{job="etcd", instance="e1:2379"}', values: '0+600x100'}
      - {series: 'etcd_server_heartbeat_send_failures_total{job="etcd", instance="e1:2379"}', values: '0+2x100'}
      - {series: 'etcd_server_heartbeat_send_failures_total{job="etcd", instance="e2:2379"}', values: '0+2x100'}
    alert_rule_test:
      - {alertname: EtcdHeartbeatsLateNotByDisk, eval_time: 20m, exp_alerts: []}
      - alertname: EtcdHeartbeatsLateNotByDisk
        eval_time: 36m
        exp_alerts:
          - exp_labels: {instance: "e1:2379", job: "etcd", severity: "warning"}
            exp_annotations:
              description: "20 heartbeat(s) were late in 10 minutes while no fsync took more than 64ms. Look for too little CPU, a slow write(2) or a blocked log."
              runbook: "docs/runbook.md#etcdheartbeatslatenotbydisk"
              runbook_url: "docs/runbook.md#etcdheartbeatslatenotbydisk"
              summary: "e1:2379: heartbeats are late, but not because of slow fsyncs."
  # The histograms are there, and then only the rest of the page.
  - interval: 1m
    input_series:
      - {series: 'etcd_server_has_leader{job="etcd", instance="e1:2379"}', values: '1x40'}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd", instance="e1:2379", le="+Inf"}', values: '60x12 stale'}
    alert_rule_test:
      - {alertname: EtcdHistogramsMissing, eval_time: 12m, exp_alerts: []}
      - alertname: EtcdHistogramsMissing
        eval_time: 24m
        exp_alerts:
          - exp_labels: {instance: "e1:2379", job: "etcd", severity: "warning"}
            exp_annotations:
              description: "The member is scraped (etcd_server_has_leader is 1), but its disk latency is not stored, so the alerts on a slow disk cannot fire."
              runbook: "docs/runbook.md#etcdhistogramsmissing"
              runbook_url: "docs/runbook.md#etcdhistogramsmissing"
              summary: "e1:2379: Prometheus does not store etcd's histograms."
  # Two clusters have members with the same address; only one of them has its histograms stored.
  - interval: 1m
    input_series:
      - {series: 'etcd_server_has_leader{job="etcd", cluster="a", instance="10.0.0.1:2379"}', values: '1x40'}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd", cluster="a", instance="10.0.0.1:2379", le="+Inf"}', values: '60x40'}
      - {series: 'etcd_server_has_leader{job="etcd", cluster="b", instance="10.0.0.1:2379"}', values: '1x40'}
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="EtcdHistogramsMissing", cluster="b"}', value: 1}
  # At the threshold, then beyond it. The runbook has an address.
  - interval: 1m
    input_series:
      - {series: 'etcd_runbook_info{url="https://git.example.com/runbook.md"}', values: '1x40'}
      - {series: 'process_open_fds{job="etcd", instance="e1:2379"}', values: '800x12 900x20'}
      - {series: 'process_max_fds{job="etcd", instance="e1:2379"}', values: '1000x40'}
      - {series: 'etcd_server_has_leader{job="etcd", instance="e1:2379"}', values: '1x40'}
    alert_rule_test:
      - {alertname: EtcdFdsRunOut, eval_time: 11m, exp_alerts: []}
      - alertname: EtcdFdsRunOut
        eval_time: 20m
        exp_alerts:
          - exp_labels: {instance: "e1:2379", job: "etcd", severity: "warning"}
            exp_annotations:
              description: "90% of the file descriptors are in use."
              runbook: "docs/runbook.md#etcdfdsrunout"
              runbook_url: "https://git.example.com/runbook.md#etcdfdsrunout"
              summary: "e1:2379: running out of file descriptors."
  # One member has no leader, then none has.
  - interval: 1m
    input_series:
      - {series: 'etcd_server_has_leader{job="etcd", instance="e1:2379"}', values: '0x30'}
      - {series: 'etcd_server_has_leader{job="etcd", instance="e2:2379"}', values: '1x12 0x18'}
    alert_rule_test:
      - {alertname: EtcdNoLeader, eval_time: 11m, exp_alerts: []}
      - alertname: EtcdNoLeader
        eval_time: 16m
        exp_alerts:
          - exp_labels: {job: "etcd", severity: "critical"}
            exp_annotations:
              description: "No member that responds has had a leader for a minute (etcd_server_has_leader is 0), so writes fail."
              runbook: "docs/runbook.md#etcdnoleader"
              runbook_url: "docs/runbook.md#etcdnoleader"
              summary: "etcd: no leader."
  # A member starts, and later loses its leader, while the other keeps it.
  - interval: 1m
    input_series:
      - {series: 'etcd_server_has_leader{job="etcd", instance="e1:2379"}', values: '0 1x11 0x18'}
      - {series: 'etcd_server_has_leader{job="etcd", instance="e2:2379"}', values: '1x30'}
    alert_rule_test:
      - {alertname: EtcdMemberHasNoLeader, eval_time: 11m, exp_alerts: []}
      - alertname: EtcdMemberHasNoLeader
        eval_time: 16m
        exp_alerts:
          - exp_labels: {instance: "e1:2379", job: "etcd", severity: "warning"}
            exp_annotations:
              description: "The member has had no leader for two minutes (etcd_server_has_leader is 0), so writes through it fail."
              runbook: "docs/runbook.md#etcdmemberhasnoleader"
              runbook_url: "docs/runbook.md#etcdmemberhasnoleader"
              summary: "e1:2379: has no leader, while other members have one."
  # One of three members is down, then two. Another target of the job never was a member, and two members were replaced.
  - interval: 1m
    input_series:
      - {series: 'up{job="etcd", instance="e1:2379"}', values: '1x50'}
      - {series: 'up{job="etcd", instance="e2:2379"}', values: '1x12 0x38'}
      - {series: 'up{job="etcd", instance="e3:2379"}', values: '1x30 0x20'}
      - {series: 'up{job="etcd", instance="other:1"}', values: '0x50'}
      - {series: 'up{job="etcd", instance="old-2:2379"}', values: '1x5 stale'}
      - {series: 'up{job="etcd", instance="old-3:2379"}', values: '1x5 stale'}
      - {series: 'etcd_server_has_leader{job="etcd", instance="e1:2379"}', values: '1x50'}
      - {series: 'etcd_server_has_leader{job="etcd", instance="e2:2379"}', values: '1x12 stale'}
      - {series: 'etcd_server_has_leader{job="etcd", instance="e3:2379"}', values: '1x30 stale'}
      - {series: 'etcd_server_has_leader{job="etcd", instance="old-2:2379"}', values: '1x5 stale'}
      - {series: 'etcd_server_has_leader{job="etcd", instance="old-3:2379"}', values: '1x5 stale'}
    alert_rule_test:
      - {alertname: EtcdMemberDown, eval_time: 11m, exp_alerts: []}
      - alertname: EtcdMemberDown
        eval_time: 20m
        exp_alerts:
          - exp_labels: {instance: "e2:2379", job: "etcd", severity: "warning"}
            exp_annotations:
              description: "Scrapes have failed for five minutes (up is 0)."
              runbook: "docs/runbook.md#etcdmemberdown"
              runbook_url: "docs/runbook.md#etcdmemberdown"
              summary: "e2:2379: not responding."
      - {alertname: EtcdInsufficientMembers, eval_time: 28m, exp_alerts: []}
      - alertname: EtcdInsufficientMembers
        eval_time: 36m
        exp_alerts:
          - exp_labels: {job: "etcd", severity: "critical"}
            exp_annotations:
              description: "2 member(s) have not responded for three minutes. They are down, or Prometheus cannot reach them."
              runbook: "docs/runbook.md#etcdinsufficientmembers"
              runbook_url: "docs/runbook.md#etcdinsufficientmembers"
              summary: "etcd: too few members respond for a quorum."
  # Writes wait and get on, then they only wait.
  - interval: 1m
    input_series:
      - {series: 'etcd_server_proposals_pending{job="etcd", instance="e1:2379"}', values: '5x40'}
      - {series: 'etcd_server_proposals_committed_total{job="etcd", instance="e1:2379"}', values: '0+100x12 1200x20'}
    alert_rule_test:
      - {alertname: EtcdCommitsStand, eval_time: 11m, exp_alerts: []}
      - alertname: EtcdCommitsStand
        eval_time: 16m
        exp_alerts:
          - exp_labels: {job: "etcd", severity: "critical"}
            exp_annotations:
              description: "5 proposal(s) are pending, and the commit index has not moved for two minutes."
              runbook: "docs/runbook.md#etcdcommitsstand"
              runbook_url: "docs/runbook.md#etcdcommitsstand"
              summary: "etcd: writes are not committing."
  # Two clusters with one job: one gets on, the other one only waits.
  - interval: 1m
    input_series:
      - {series: 'etcd_server_proposals_pending{job="etcd", cluster="a", instance="a1:2379"}', values: '5x40'}
      - {series: 'etcd_server_proposals_committed_total{job="etcd", cluster="a", instance="a1:2379"}', values: '1200x40'}
      - {series: 'etcd_server_proposals_pending{job="etcd", cluster="b", instance="b1:2379"}', values: '5x40'}
      - {series: 'etcd_server_proposals_committed_total{job="etcd", cluster="b", instance="b1:2379"}', values: '9000+100x40'}
    alert_rule_test:
      - alertname: EtcdCommitsStand
        eval_time: 16m
        exp_alerts:
          - exp_labels: {job: "etcd", cluster: "a", severity: "critical"}
            exp_annotations:
              description: "5 proposal(s) are pending, and the commit index has not moved for two minutes."
              runbook: "docs/runbook.md#etcdcommitsstand"
              runbook_url: "docs/runbook.md#etcdcommitsstand"
              summary: "a: writes are not committing."
  # A rolling restart makes three changes; then six in a quarter of an hour.
  - interval: 1m
    input_series:
      - {series: 'etcd_server_leader_changes_seen_total{job="etcd", instance="e1:2379"}', values: '1x5 2 3 4x17 4+0.4x20'}
      - {series: 'etcd_server_leader_changes_seen_total{job="etcd", instance="e2:2379"}', values: '1x5 2 3 4x17 4+0.4x20'}
      - {series: 'etcd_server_leader_changes_seen_total{job="etcd", instance="e3:2379"}', values: '1x5 2 3 4x17 4+0.4x20'}
    alert_rule_test:
      - {alertname: EtcdLeaderChangesOften, eval_time: 10m, exp_alerts: []}
      - alertname: EtcdLeaderChangesOften
        eval_time: 44m
        exp_alerts:
          - exp_labels: {job: "etcd", severity: "warning"}
            exp_annotations:
              description: "Most members saw at least 6 leader changes in 15 minutes, which is more than a rolling restart explains."
              runbook: "docs/runbook.md#etcdleaderchangesoften"
              runbook_url: "docs/runbook.md#etcdleaderchangesoften"
              summary: "etcd: the leader keeps changing."
  # Six planned moves.
  - interval: 1m
    input_series:
      - {series: 'etcd_server_leader_changes_seen_total{job="etcd", instance="e1:2379"}', values: '1x15 2+1x5 7x5'}
      - {series: 'etcd_server_leader_changes_seen_total{job="etcd", instance="e2:2379"}', values: '1x15 2+1x5 7x5'}
      - {series: 'etcd_server_is_leader{job="etcd", instance="e1:2379"}', values: '1x15 0 1 0 1 0 1x6'}
      - {series: 'etcd_server_is_leader{job="etcd", instance="e2:2379"}', values: '0x15 1 0 1 0 1 0x6'}
      - {series: 'grpc_server_handled_total{job="etcd", instance="e1:2379", grpc_method="MoveLeader", grpc_code="OK"}', values: '0x15 1 1 2 2 3 3x6'}
      - {series: 'grpc_server_handled_total{job="etcd", instance="e2:2379", grpc_method="MoveLeader", grpc_code="OK"}', values: '0x15 0 1 1 2 2 3x6'}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertname="EtcdLeaderChangesOften"}[30m])', eval_time: 25m, exp_samples: []}
  # Six elections, while a job asks e1 every minute to make itself the leader.
  - interval: 1m
    input_series:
      - {series: 'etcd_server_leader_changes_seen_total{job="etcd", instance="e1:2379"}', values: '1x15 2+1x5 7x5'}
      - {series: 'etcd_server_leader_changes_seen_total{job="etcd", instance="e2:2379"}', values: '1x15 2+1x5 7x5'}
      - {series: 'etcd_server_is_leader{job="etcd", instance="e1:2379"}', values: '1x15 0 1 0 1 0 1x6'}
      - {series: 'etcd_server_is_leader{job="etcd", instance="e2:2379"}', values: '0x15 1 0 1 0 1 0x6'}
      - {series: 'grpc_server_handled_total{job="etcd", instance="e1:2379", grpc_method="MoveLeader", grpc_code="OK"}', values: '0+1x15 15 16 16 17 17 18+1x6'}
      - {series: 'grpc_server_handled_total{job="etcd", instance="e2:2379", grpc_method="MoveLeader", grpc_code="OK"}', values: '0x27'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="EtcdLeaderChangesOften"})', eval_time: 25m, exp_samples: [{labels: '{}', value: 1}]}
  # A rolling restart of five members makes five changes.
  - interval: 1m
    input_series:
      - {series: 'etcd_server_leader_changes_seen_total{job="etcd", instance="e1:2379"}', values: '1x5 2 3 4 5 6x30'}
      - {series: 'etcd_server_leader_changes_seen_total{job="etcd", instance="e2:2379"}', values: '1x5 2 3 4 5 6x30'}
      - {series: 'etcd_server_leader_changes_seen_total{job="etcd", instance="e3:2379"}', values: '1x5 2 3 4 5 6x30'}
      - {series: 'etcd_server_leader_changes_seen_total{job="etcd", instance="e4:2379"}', values: '1x5 2 3 4 5 6x30'}
      - {series: 'etcd_server_leader_changes_seen_total{job="etcd", instance="e5:2379"}', values: '1x5 2 3 4 5 6x30'}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS[30m])', eval_time: 30m, exp_samples: []}
  # All see three changes; then one alone sees more.
  - interval: 1m
    input_series:
      - {series: 'etcd_server_leader_changes_seen_total{job="etcd", instance="e1:2379"}', values: '1x5 2 3 4x40'}
      - {series: 'etcd_server_leader_changes_seen_total{job="etcd", instance="e2:2379"}', values: '1x5 2 3 4x40'}
      - {series: 'etcd_server_leader_changes_seen_total{job="etcd", instance="e3:2379"}', values: '1x5 2 3 4x17 4+0.4x20'}
    alert_rule_test:
      - {alertname: EtcdMemberLosesSightOfLeader, eval_time: 10m, exp_alerts: []}
      - alertname: EtcdMemberLosesSightOfLeader
        eval_time: 44m
        exp_alerts:
          - exp_labels: {instance: "e3:2379", job: "etcd", severity: "warning"}
            exp_annotations:
              description: "In 15 minutes it saw 6 more leader changes than most members. It misses heartbeats and starts elections, which the others reject."
              runbook: "docs/runbook.md#etcdmemberlosessightofleader"
              runbook_url: "docs/runbook.md#etcdmemberlosessightofleader"
              summary: "e3:2379: keeps losing its leader, while other members do not."
  # Five in a quarter of an hour, then sixty.
  - interval: 1m
    input_series:
      - {series: 'etcd_server_proposals_failed_total{job="etcd", instance="e1:2379"}', values: '0x3 1 2 3 4 5x15 5+4x30'}
    alert_rule_test:
      - {alertname: EtcdProposalsFail, eval_time: 10m, exp_alerts: []}
      - alertname: EtcdProposalsFail
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: "etcd", severity: "warning"}
            exp_annotations:
              description: "60 proposals failed in 15 minutes."
              runbook: "docs/runbook.md#etcdproposalsfail"
              runbook_url: "docs/runbook.md#etcdproposalsfail"
              summary: "etcd: writes are failing."
  # A leader ends: 40 proposals fail at once, and then no more.
  - interval: 1m
    input_series:
      - {series: 'etcd_server_proposals_failed_total{job="etcd", instance="e1:2379"}', values: '0x20 40x30'}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[50m])', eval_time: 50m, exp_samples: []}
  # 50 ms, then 80 ms.
  - interval: 1m
    input_series:
      - {series: 'up{job="etcd", instance="e1:2379"}', values: '1x72'}
      - {series: 'etcd_network_peer_round_trip_time_seconds_sum{job="etcd", instance="e1:2379", To="b"}', values: '0+0.19x22 4.5+0.32x30'}
      - {series: 'etcd_network_peer_round_trip_time_seconds_count{job="etcd", instance="e1:2379", To="b"}', values: '0+4x72'}
    alert_rule_test:
      - {alertname: EtcdPeerRoundTripSlow, eval_time: 22m, exp_alerts: []}
      - alertname: EtcdPeerRoundTripSlow
        eval_time: 48m
        exp_alerts:
          - exp_labels: {To: "b", instance: "e1:2379", job: "etcd", severity: "warning"}
            exp_annotations:
              description: "Round trips take 80ms on average, which is at least half a heartbeat interval."
              runbook: "docs/runbook.md#etcdpeerroundtripslow"
              runbook_url: "docs/runbook.md#etcdpeerroundtripslow"
              summary: "e1:2379: network to peer b is slow."
  # Two peers were slow before they died, one for 40 minutes and one for a minute. etcd goes on recording their last round
  # trip, six times as often.
  - interval: 1m
    input_series:
      - {series: 'up{job="etcd", instance="e1:2379"}', values: '1x100'}
      - {series: 'etcd_network_peer_round_trip_time_seconds_sum{job="etcd", instance="e1:2379", To="b"}', values: '0+0.004x20 7.28+7.2x39 288.084+0.004x39'}
      - {series: 'etcd_network_peer_round_trip_time_seconds_count{job="etcd", instance="e1:2379", To="b"}', values: '0+4x20 104+24x39 1044+4x39'}
      - {series: 'etcd_network_peer_round_trip_time_seconds_sum{job="etcd", instance="e1:2379", To="c"}', values: '0+0.004x20 7.28 7.284+0.004x78'}
      - {series: 'etcd_network_peer_round_trip_time_seconds_count{job="etcd", instance="e1:2379", To="c"}', values: '0+4x20 104 108+4x78'}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[100m])', eval_time: 100m, exp_samples: []}
  # A third member was replaced: its peers still have a series for the old one.
  - interval: 1m
    input_series:
      - {series: 'up{job="etcd", instance="e1:2379"}', values: '1x50'}
      - {series: 'up{job="etcd", instance="e2:2379"}', values: '1x50'}
      - {series: 'etcd_network_active_peers{job="etcd", instance="e1:2379", Local="1", Remote="2"}', values: '1x50'}
      - {series: 'etcd_network_active_peers{job="etcd", instance="e1:2379", Local="1", Remote="3"}', values: '0x50'}
      - {series: 'etcd_network_active_peers{job="etcd", instance="e2:2379", Local="2", Remote="1"}', values: '1x50'}
      - {series: 'etcd_server_has_leader{job="etcd", instance="e1:2379"}', values: '1x50'}
      - {series: 'etcd_server_has_leader{job="etcd", instance="e2:2379"}', values: '1x50'}
    alert_rule_test:
      - {alertname: EtcdMemberNotScraped, eval_time: 42m, exp_alerts: []}
  # A member that was restarted behind a cut path has no active peer.
  - interval: 1m
    input_series:
      - {series: 'up{job="etcd", instance="e1:2379"}', values: '1x50'}
      - {series: 'up{job="etcd", instance="e2:2379"}', values: '1x50'}
      - {series: 'etcd_network_active_peers{job="etcd", instance="e1:2379", Local="1", Remote="2"}', values: '1x50'}
      - {series: 'etcd_server_has_leader{job="etcd", instance="e1:2379"}', values: '1x50'}
      - {series: 'etcd_server_has_leader{job="etcd", instance="e2:2379"}', values: '0x50'}
    alert_rule_test:
      - {alertname: EtcdMemberNotScraped, eval_time: 42m, exp_alerts: []}
  # Two of three members are targets; a third that is down is one too.
  - interval: 1m
    input_series:
      - {series: 'up{job="etcd", instance="e1:2379"}', values: '1x50'}
      - {series: 'up{job="etcd", instance="e2:2379"}', values: '1x50'}
      - {series: 'up{job="etcd", instance="e3:2379"}', values: '0x17 stale'}
      - {series: 'etcd_network_active_peers{job="etcd", instance="e1:2379", Local="1", Remote="2"}', values: '1x90'}
      - {series: 'etcd_network_active_peers{job="etcd", instance="e1:2379", Local="1", Remote="3"}', values: '1x90'}
      - {series: 'etcd_network_active_peers{job="etcd", instance="e2:2379", Local="2", Remote="1"}', values: '1x90'}
      - {series: 'etcd_network_active_peers{job="etcd", instance="e2:2379", Local="2", Remote="3"}', values: '1x90'}
      - {series: 'etcd_server_has_leader{job="etcd", instance="e1:2379"}', values: '1x90'}
      - {series: 'etcd_server_has_leader{job="etcd", instance="e2:2379"}', values: '1x90'}
    alert_rule_test:
      - {alertname: EtcdMemberNotScraped, eval_time: 17m, exp_alerts: []}
      - alertname: EtcdMemberNotScraped
        eval_time: 42m
        exp_alerts:
          - exp_labels: {job: "etcd", severity: "warning"}
            exp_annotations:
              description: "The cluster has 3 members, but Prometheus has fewer targets. No alert covers the others."
              runbook: "docs/runbook.md#etcdmembernotscraped"
              runbook_url: "docs/runbook.md#etcdmembernotscraped"
              summary: "etcd: some members are not scraped."
  # At the threshold, then beyond it.
  - interval: 1m
    input_series:
      - {series: 'etcd_mvcc_db_total_size_in_bytes{job="etcd", instance="e1:2379"}', values: '1600e6x12 1800e6x30'}
      - {series: 'etcd_server_quota_backend_bytes{job="etcd", instance="e1:2379"}', values: '2e9x50'}
    alert_rule_test:
      - {alertname: EtcdDatabaseNearQuota, eval_time: 11m, exp_alerts: []}
      - alertname: EtcdDatabaseNearQuota
        eval_time: 28m
        exp_alerts:
          - exp_labels: {instance: "e1:2379", job: "etcd", severity: "warning"}
            exp_annotations:
              description: "The database uses 90% of its quota. At 100%, the cluster refuses writes."
              runbook: "docs/runbook.md#etcddatabasenearquota"
              runbook_url: "docs/runbook.md#etcddatabasenearquota"
              summary: "e1:2379: database is over 80% of its quota."
  # At the threshold, then beyond it.
  - interval: 1m
    input_series:
      - {series: 'etcd_mvcc_db_total_size_in_bytes{job="etcd", instance="e1:2379"}', values: '1900e6x12 1950e6x30'}
      - {series: 'etcd_server_quota_backend_bytes{job="etcd", instance="e1:2379"}', values: '2e9x50'}
    alert_rule_test:
      - {alertname: EtcdDatabaseAtQuota, eval_time: 11m, exp_alerts: []}
      - alertname: EtcdDatabaseAtQuota
        eval_time: 28m
        exp_alerts:
          - exp_labels: {instance: "e1:2379", job: "etcd", severity: "critical"}
            exp_annotations:
              description: "The database uses 97.5% of its quota. At 100%, the cluster refuses writes."
              runbook: "docs/runbook.md#etcddatabaseatquota"
              runbook_url: "docs/runbook.md#etcddatabaseatquota"
              summary: "e1:2379: database is over 95% of its quota."
