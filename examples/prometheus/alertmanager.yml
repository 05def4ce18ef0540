# The part of an Alertmanager's configuration that silences a milder alert while there is a worse one of the same thing.
# Each rule names its alerts. Without names, any critical alert of a target would silence all warnings about it.
route:
  receiver: on-call
  group_by: [job, namespace, cluster, member]
receivers:
  - name: on-call
inhibit_rules:
  - source_matchers: [alertname=~"EtcdProbeDiskStallLosesLeadership|EtcdProbeDiskHangs"]
    target_matchers: [alertname="EtcdProbeDiskStallDelaysHeartbeats"]
    equal: [job, namespace, cluster, instance]
  - source_matchers: [alertname="EtcdProbeDiskVerySlow"]
    target_matchers: [alertname="EtcdProbeDiskSlow"]
    equal: [job, namespace, cluster, instance]
  - source_matchers: [alertname="EtcdProbeVolumeFull"]
    target_matchers: [alertname="EtcdProbeVolumeFilling"]
    equal: [job, namespace, cluster, instance]
  - source_matchers: [alertname="EtcdProbeDatabaseAtQuota"]
    target_matchers: [alertname="EtcdProbeDatabaseNearQuota"]
    equal: [job, namespace, cluster, member]
  - source_matchers: [alertname="EtcdWalSyncStallLosesLeadership"]
    target_matchers: [alertname="EtcdWalSyncStallDelaysHeartbeats"]
    equal: [job, namespace, cluster, instance]
  - source_matchers: [alertname="EtcdWalSyncVerySlow"]
    target_matchers: [alertname="EtcdWalSyncSlow"]
    equal: [job, namespace, cluster, instance]
  - source_matchers: [alertname="EtcdCommitVerySlow"]
    target_matchers: [alertname="EtcdCommitSlow"]
    equal: [job, namespace, cluster, instance]
  - source_matchers: [alertname="EtcdInsufficientMembers"]
    target_matchers: [alertname="EtcdMemberDown"]
    equal: [job, namespace, cluster]
  - source_matchers: [alertname="EtcdDatabaseAtQuota"]
    target_matchers: [alertname="EtcdDatabaseNearQuota"]
    equal: [job, namespace, cluster, instance]
