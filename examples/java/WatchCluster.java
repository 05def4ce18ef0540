import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.engine.ClusterProbe;

/** Watches a cluster until there is a verdict. Arguments: [URL] (default: this node's etcd) */
void main(String[] args) throws ProbeException, InterruptedException {
  ClusterProbe.Builder cluster =
      args.length == 0
          ? ClusterProbe.local()
          : ClusterProbe.at(List.of(URI.create(args[0])), Access.PLAIN);

  try (ClusterProbe probe = cluster.start()) {
    WatchReport report = probe.awaitVerdict();
    IO.println(report.status());
    for (Finding finding : report.findings()) {
      IO.println(finding.severity() + " " + finding.member() + " " + finding.cause().key());
    }
    report.doubts().forEach(doubt -> IO.println("In doubt: " + doubt.member() + " " + doubt.kind()));
  }
}
