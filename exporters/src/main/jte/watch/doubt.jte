@import io.etcdprobe.core.finding.Doubt
@import io.etcdprobe.core.finding.WatchReport

<%-- The next step for an unknown status. A member that responds has accepted the certificates. --%>
@param WatchReport report
!{var doubt = report.doubts().stream().findFirst().orElse(null);}
@if(doubt == null || report.respondingCount() == 0)
  Check that etcd runs and is reachable. Then check the endpoints and certificates that etcd-probe uses.
@elseif(doubt.kind() == Doubt.Kind.PROBE_STARVED)
  Give etcd-probe more CPU time.
@elseif(doubt.kind() == Doubt.Kind.TESTS_FAIL)
  If etcd rejects the requests, check etcd-probe's user and its permissions. If they time out, check the node of
  <bdi>${doubt.member()}</bdi> and its network links.
@else
  Check the node of <bdi>${doubt.member()}</bdi> and its network links.
@endif
