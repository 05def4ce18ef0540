package io.etcdprobe.cli.node;

import io.etcdprobe.cli.common.Version;
import io.etcdprobe.core.check.Retrospect;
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
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a sidecar gives a command on its node, so that the command is never milder, and need not
 * watch a steady cluster again (decision 0078).
 *
 * @param origin the sidecar's build and network namespace
 * @param endpoint the client URL of the sidecar's member
 * @param member the name of that member
 * @param watch the sidecar's latest report
 * @param steady whether the cluster is steady, and was polled for this command
 * @param totals the members' counters; empty unless it is steady
 * @param seesFlags whether the sidecar sees its member's process. In a pod, it usually does not
 * @param healthy whether there is nothing to report or to wait for, apart from notes on the setup
 */
public record NodeReport(
    String origin,
    String endpoint,
    String member,
    WatchReport watch,
    boolean steady,
    List<ProcessTotals> totals,
    boolean seesFlags,
    boolean healthy) {

  /** Names this build and its network namespace, within which a URL identifies a member. */
  static final String ORIGIN = Version.text() + " " + network();

  /** Describes a probe's latest report. */
  public static NodeReport of(ClusterProbe cluster, WatchReport report, boolean steady) {
    return new NodeReport(
        ORIGIN,
        cluster.endpoint().toString(),
        cluster.watch().localMember(),
        report,
        steady,
        steady ? Retrospect.totals(report, cluster.pastMetrics()) : List.of(),
        cluster.watch().seesFlags(),
        steady
            && report.status() == Status.OK
            && report.doubts().isEmpty()
            && cluster.watch().suspectsOnly(Cause::permanent));
  }

  static Optional<NodeReport> parse(byte[] json) {
    try {
      return Optional.ofNullable(Json.mapper().readValue(json, NodeReport.class));
    } catch (IOException unreadable) {
      return Optional.empty();
    }
  }

  /** Returns this report as JSON. */
  public byte[] json() {
    try {
      return Json.mapper().writeValueAsBytes(this);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  private static String network() {
    try {
      return Files.readSymbolicLink(Path.of("/proc/self/ns/net")).toString();
    } catch (IOException noProc) {
      return "unknown to process " + ProcessHandle.current().pid();
    }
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
