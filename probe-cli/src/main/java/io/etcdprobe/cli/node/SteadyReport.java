package io.etcdprobe.cli.node;

import io.etcdprobe.cli.common.Version;
import io.etcdprobe.core.check.PastJudge;
import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.explain.evidence.ProcessTotals;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.member.CertificateChain;
import io.etcdprobe.core.member.FlagsReading;
import io.etcdprobe.fsync.host.EtcdProcess;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.start.StartSettings;
import io.etcdprobe.watch.discovery.LocalEtcd;
import io.etcdprobe.watch.discovery.LocalMachine;
import io.etcdprobe.watch.discovery.LocalMembers;
import io.etcdprobe.watch.engine.ClusterProbe;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a sidecar gives a command on its node, so that the command need not watch a steady cluster
 * again (decision 0078). Only the same build reads it.
 *
 * @param origin the sidecar's {@linkplain #origin(String) origin}
 * @param endpoint the client URL of the sidecar's member
 * @param member the name of that member
 * @param watch a report that was made for this command
 * @param totals the members' counters
 * @param seesFlags whether the sidecar sees its member's process. In a pod, it usually does not
 * @param healthy whether there is nothing to report or to wait for, apart from notes on the setup
 */
public record SteadyReport(
    String origin,
    String endpoint,
    String member,
    WatchReport watch,
    List<ProcessTotals> totals,
    boolean seesFlags,
    boolean healthy) {

  /** Returns the JSON for a probe's latest report, or no bytes if /proc is not readable. */
  public static byte[] json(ClusterProbe cluster, WatchReport report) {
    try {
      return Json.mapper()
          .writeValueAsBytes(
              new SteadyReport(
                  origin(Version.text()),
                  cluster.endpoint().toString(),
                  cluster.watch().localMember(),
                  report,
                  PastJudge.totals(report, cluster.pastMetrics()),
                  cluster.watch().seesFlags(),
                  report.status() == Status.OK
                      && report.doubts().isEmpty()
                      && cluster.watch().suspectsOnly(Cause::permanent)));
    } catch (IOException noProc) {
      return new byte[0];
    }
  }

  /** Names a build and this process's network namespace, within which a URL identifies a member. */
  static String origin(String build) throws IOException {
    return build + " " + Files.readSymbolicLink(Path.of("/proc/self/ns/net"));
  }

  /** Returns whether this is about a local member, whose process and files add no problem. */
  boolean covers(LocalEtcd local, LocalMachine machine, Instant now) {
    EtcdProcess process = LocalMembers.serving(local.endpoint());
    // The sidecar reads the certificates only hourly, and may not see the API server's.
    List<CertificateChain> files = machine.finder().certificates(local.endpoint());
    return process != null
        && (endpoint.equals(local.endpoint().toString()) || isAbout(process))
        && (seesFlags || needsNoFlags(local))
        && !process.waits().blockedOnLog()
        && files != null
        && files.stream()
            .flatMap(chain -> chain.certificates().stream())
            .allMatch(each -> now.isBefore(each.overdueAt()));
  }

  private boolean isAbout(EtcdProcess process) {
    EtcdProcess watched =
        ClientUrl.unusable(endpoint) == null ? LocalMembers.serving(URI.create(endpoint)) : null;
    return watched != null && watched.root().equals(process.root());
  }

  /** A single member's flags show whether it was meant to join others. */
  private boolean needsNoFlags(LocalEtcd local) {
    StartSettings settings = new LocalMembers().at(local.endpoint());
    FlagsReading flags = settings == null ? null : settings.reading();
    return flags != null
        && watch.known() > 1
        && !flags.unsafe()
        && !flags.walDir()
        && watch.members().stream()
            .flatMap(each -> Stream.ofNullable(each.timing()))
            .allMatch(each -> each.timing().equals(flags.timing()));
  }
}
