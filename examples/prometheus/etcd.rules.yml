# Alerts on etcd's own metrics, for clusters with or without etcd-probe. They are counterparts of the alerts that come
# with etcd, where those have gaps. README.md lists the differences. They use no metric of etcd-probe.
# Bucket boundaries are etcd's (1 ms times powers of two), so each share is exact. If a boundary stands for a time in
# heartbeats, it assumes etcd's defaults (heartbeat 100 ms, election timeout 1 s). For a cluster that has a series
# cluster:etcd_election_timeout_seconds above 1, it is one for 500 ms and 5 s: README.md, "Timing".
#
# A part with "histogram_" reads histograms that Prometheus stores as native ones. A cluster is what has one job,
# namespace and cluster; targets may have any other labels.
groups:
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
          summary: >-
            {{ $labels.instance }}: disk stalled long enough to trigger an election.
          description: >-
            {{ $value | printf "%.0f" }} WAL fsync(s) took more than 1.024s in the last 15 minutes.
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
          summary: >-
            {{ $labels.instance }}: disk stalled long enough to delay heartbeats.
          description: >-
            {{ $value | printf "%.0f" }} WAL fsync(s) took more than 256ms in the last 15 minutes.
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
          summary: >-
            {{ $labels.instance }}: disk is slow (WAL fsync p99 over 16ms).
          description: >-
            {{ $value | humanizePercentage }} of the fsyncs took more than 16ms. etcd needs a p99 below 10ms.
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
          summary: >-
            {{ $labels.instance }}: disk is very slow (WAL fsync p99 over 64ms).
          description: >-
            {{ $value | humanizePercentage }} of the fsyncs took more than 64ms. etcd needs a p99 below 10ms.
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
          summary: >-
            {{ $labels.instance }}: database commits are slow (p99 over 32ms).
          description: >-
            {{ $value | humanizePercentage }} of the commits took more than 32ms. etcd needs a p99 below 25ms.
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
          summary: >-
            {{ $labels.instance }}: database commits are very slow (p99 over 128ms).
          description: >-
            {{ $value | humanizePercentage }} of the commits took more than 128ms. etcd needs a p99 below 25ms.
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
          summary: >-
            {{ $labels.instance }}: disk is much slower than the other members' disks.
          description: >-
            Its WAL fsyncs take {{ $value | humanizeDuration }} on average, more than four times the median of the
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
          summary: >-
            {{ $labels.instance }}: heartbeats are late, but not because of slow fsyncs.
          description: >-
            {{ $value | printf "%.0f" }} heartbeat(s) were late in 10 minutes while no fsync took more than 64ms. Look
            for too little CPU, a slow write(2) or a blocked log.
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
          summary: >-
            {{ $labels.instance }}: Prometheus does not store etcd's histograms.
          description: >-
            The member is scraped (etcd_server_has_leader is {{ $value }}), but its disk latency is not stored, so the
            alerts on a slow disk cannot fire.
          runbook: docs/runbook.md#etcdhistogramsmissing
          runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdhistogramsmissing'
      - alert: EtcdFdsRunOut
        expr: >-
          process_open_fds / process_max_fds > 0.8 and on (job, namespace, cluster, instance) etcd_server_has_leader
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.instance }}: running out of file descriptors.
          description: >-
            {{ $value | humanizePercentage }} of the file descriptors are in use.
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
          summary: >-
            {{ or $labels.cluster $labels.job }}: no leader.
          description: >-
            No member that responds has had a leader for a minute (etcd_server_has_leader is {{ $value }}), so writes
            fail.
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
          summary: >-
            {{ $labels.instance }}: has no leader, while other members have one.
          description: >-
            The member has had no leader for two minutes (etcd_server_has_leader is {{ $value }}), so writes through it
            fail.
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
          summary: >-
            {{ or $labels.cluster $labels.job }}: too few members respond for a quorum.
          description: >-
            {{ $value }} member(s) have not responded for three minutes. They are down, or Prometheus cannot reach them.
          runbook: docs/runbook.md#etcdinsufficientmembers
          runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdinsufficientmembers'
      - alert: EtcdMemberDown
        expr: up == 0 and on (job, namespace, cluster, instance) max_over_time(etcd_server_has_leader[1d])
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.instance }}: not responding.
          description: >-
            Scrapes have failed for five minutes (up is {{ $value }}).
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
          summary: >-
            {{ or $labels.cluster $labels.job }}: writes are not committing.
          description: >-
            {{ $value }} proposal(s) are pending, and the commit index has not moved for two minutes.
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
          summary: >-
            {{ or $labels.cluster $labels.job }}: the leader keeps changing.
          description: >-
            Most members saw at least {{ $value | printf "%.0f" }} leader changes in 15 minutes, which is more than a
            rolling restart explains.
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
          summary: >-
            {{ $labels.instance }}: keeps losing its leader, while other members do not.
          description: >-
            In 15 minutes it saw {{ $value | printf "%.0f" }} more leader changes than most members. It misses
            heartbeats and starts elections, which the others reject.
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
          summary: >-
            {{ or $labels.cluster $labels.job }}: writes are failing.
          description: >-
            {{ $value | printf "%.0f" }} proposals failed in 15 minutes.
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
          summary: >-
            {{ $labels.instance }}: network to peer {{ $labels.To }} is slow.
          description: >-
            Round trips take {{ $value | humanizeDuration }} on average, which is at least half a heartbeat interval.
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
          summary: >-
            {{ or $labels.cluster $labels.job }}: some members are not scraped.
          description: >-
            The cluster has {{ $value }} members, but Prometheus has fewer targets. No alert covers the others.
          runbook: docs/runbook.md#etcdmembernotscraped
          runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcdmembernotscraped'
      - alert: EtcdDatabaseNearQuota
        expr: etcd_mvcc_db_total_size_in_bytes / etcd_server_quota_backend_bytes > 0.8
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.instance }}: database is over 80% of its quota.
          description: >-
            The database uses {{ $value | humanizePercentage }} of its quota. At 100%, the cluster refuses writes.
          runbook: docs/runbook.md#etcddatabasenearquota
          runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcddatabasenearquota'
      - alert: EtcdDatabaseAtQuota
        expr: etcd_mvcc_db_total_size_in_bytes / etcd_server_quota_backend_bytes > 0.95
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ $labels.instance }}: database is over 95% of its quota.
          description: >-
            The database uses {{ $value | humanizePercentage }} of its quota. At 100%, the cluster refuses writes.
          runbook: docs/runbook.md#etcddatabaseatquota
          runbook_url: '{{ with query "etcd_runbook_info" }}{{ . | first | label "url" }}{{ else }}docs/runbook.md{{ end }}#etcddatabaseatquota'
