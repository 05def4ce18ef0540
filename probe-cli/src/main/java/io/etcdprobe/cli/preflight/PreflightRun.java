package io.etcdprobe.cli.preflight;

import io.etcdprobe.cli.common.DurationText;
import io.etcdprobe.cli.common.ExitStatus;
import io.etcdprobe.cli.common.Format;
import io.etcdprobe.cli.common.OutputFile;
import io.etcdprobe.cli.common.ProbeCommand;
import io.etcdprobe.cli.common.ResultFile;
import io.etcdprobe.cli.common.StopSignals;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.common.Version;
import io.etcdprobe.cli.settings.TimingOptions;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.disk.forecast.Forecast;
import io.etcdprobe.core.preflight.IgnoredCheck;
import io.etcdprobe.core.preflight.PairReport;
import io.etcdprobe.core.preflight.PathTimingAdvice.DiskNeed;
import io.etcdprobe.core.preflight.Preflight;
import io.etcdprobe.core.preflight.PreflightReport;
import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.watch.client.access.NameService;
import io.etcdprobe.watch.preflight.Mesh;
import io.etcdprobe.watch.preflight.PreflightMember;
import io.etcdprobe.watch.preflight.wire.PreflightException;
import io.etcdprobe.watch.preflight.wire.Token;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code etcd-probe preflight run}: has each future member probe each other one. */
@Command(
    name = "run",
    description = {
      "Measures the network between all members, one pair at a time, and checks whether it is good"
          + " enough for etcd. preflight listen must run on every member.",
      ""
    },
    footer = {
      "",
      "Durations carry a unit (250ms, 8s, 5m). A limit is SOFT or SOFT,HARD: beyond the soft one is"
          + " a warning, beyond the hard one a failure."
    },
    exitCodeList = {
      "0:pass",
      "1:warning: beyond a soft limit",
      "2:fail: beyond a hard limit, or one member cannot reach another",
      "3:inconclusive, wrong usage, or it could not be measured (a listener cannot be called)"
    })
final class PreflightRun extends ProbeCommand {

  private static final Duration DATAGRAM_INTERVAL = Duration.ofMillis(10);
  private static final Duration SHORTEST = Duration.ofSeconds(3);
  private static final Duration LONGEST = Duration.ofMinutes(30);
  private static final Duration LONGEST_BULK = Duration.ofSeconds(30);

  @Option(
      names = "--members",
      paramLabel = "A,B,...",
      required = true,
      description =
          "the members: names or addresses, each as HOST, NAME=HOST, or NAME=HOST/HOST to compare"
              + " two addresses of a member; dns+HOST for a member at each address of HOST. If it"
              + " is given several times, only the members of one list are measured with each"
              + " other")
  private List<String> meshes;

  @Option(
      names = "--token-file",
      paramLabel = "FILE",
      required = true,
      description = "file with the shared secret of all members")
  private Path tokenFile;

  @Option(
      names = "--ports",
      paramLabel = "PORT",
      split = ",",
      defaultValue = "2380,2379",
      description =
          "their ports; all are tried, the first one is measured (default: ${DEFAULT-VALUE})")
  private List<Integer> ports;

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      converter = DurationText.class,
      defaultValue = "30s",
      description = "how long to measure each pair (default: ${DEFAULT-VALUE})")
  private Duration duration;

  @Option(
      names = "--bulk",
      paramLabel = "TIME",
      converter = DurationText.class,
      defaultValue = "2s",
      description =
          "how long to measure the bandwidth in each direction; 0s: not at all (default:"
              + " ${DEFAULT-VALUE})")
  private Duration bulk;

  @Mixin
  private final TimingOptions given = new TimingOptions("the cluster's NAME (default: DEFAULT)");

  @Mixin private final PathLimitOptions limits = new PathLimitOptions();

  @Option(
      names = "--ignore",
      paramLabel = "CHECK[:A>B]",
      description =
          "a check that is shown but does not count: clock, or 'mtu:a>b' (with quotes) for the"
              + " probe from a to b; the one back, 'mtu:b>a', finds the same faults. May be given"
              + " several times")
  private List<String> ignored = List.of();

  @Option(
      names = "--disk",
      paramLabel = "FILE",
      description =
          "JSON of etcd-probe disk from a node, for the advice on the timing. May be given several"
              + " times")
  private List<Path> disks = List.of();

  @Option(
      names = "--format",
      paramLabel = "text|json|nagios",
      defaultValue = "text",
      description = "what to print (default: ${DEFAULT-VALUE})")
  private Format format;

  @Option(
      names = "--output",
      paramLabel = "FILE",
      description = "write the JSON to a new FILE as well")
  private @Nullable Path output;

  @Option(names = "--no-color", description = "no colours (as with NO_COLOR set)")
  private boolean noColor;

  @Override
  public Integer call() throws Exception {
    if (format == Format.npd) {
      throw new UsageException(
          "--format npd must end within 5s, and paths take longer; give --format nagios");
    }
    List<List<PreflightMember>> members = members();
    List<String> names = members.stream().flatMap(List::stream).map(PreflightMember::name).toList();
    Preflight preflight = preflight(names);
    List<DiskNeed> needs = new ArrayList<>();
    for (Path disk : disks) {
      Forecast forecast = ResultFile.read(disk, DocumentType.DISK::read).forecast();
      if (forecast == null) {
        throw new UsageException(
            "--disk: " + disk + " has no forecast; run etcd-probe disk there again, for longer");
      }
      needs.add(DiskNeed.of(disk.toString(), forecast, preflight.timing()));
    }
    Mesh.Options options = options(members, preflight.timing());
    Mesh mesh = new Mesh(options, System::nanoTime, Clock.systemUTC());
    Instant start = Instant.now();
    try (OutputFile file = output == null ? null : OutputFile.create("--output", output);
        PreflightOutput output = new PreflightOutput(format, noColor, preflight, options.pairs())) {
      StopSignals.handle(
          () -> {
            output.stop();
            mesh.stop();
          },
          () -> {});
      mesh.run(output);
      List<PairReport> pairs = output.pairs();
      PreflightReport report =
          preflight.report(Version.number(), start, names, pairs, options.pairs(), needs);
      if (file != null) {
        DocumentType.PREFLIGHT.write(report, file.stream());
        file.keep();
      }
      output.print(report);
      return ExitStatus.of(report.status());
    }
  }

  private List<List<PreflightMember>> members() throws UsageException {
    List<List<PreflightMember>> members = new ArrayList<>();
    Set<String> names = new HashSet<>();
    Set<String> hosts = new HashSet<>();
    for (String mesh : meshes) {
      try {
        members.add(PreflightMember.parse(mesh, NameService.SYSTEM));
      } catch (PreflightException wrong) {
        throw new UsageException("--members: " + wrong.getMessage());
      }
      for (PreflightMember member : members.getLast()) {
        twice(names, member.name());
        twice(hosts, member.hosts().getFirst());
      }
    }
    refuseOwn(members.stream().flatMap(List::stream).flatMap(one -> one.hosts().stream()).toList());
    return members;
  }

  /** A member that is asked to probe a loopback address probes itself, and that passes. */
  private static void refuseOwn(List<String> hosts) throws UsageException {
    List<String> own = hosts.stream().filter(PreflightRun::isOwn).toList();
    if (!own.isEmpty() && own.size() < hosts.size()) {
      throw new UsageException(
          "--members: by '"
              + own.getFirst()
              + "' each member reaches only itself; give the address that the others use");
    }
  }

  private static boolean isOwn(String host) {
    if (host.equalsIgnoreCase("localhost")) {
      return true;
    }
    try {
      InetAddress address = InetAddress.ofLiteral(host);
      return address.isLoopbackAddress() || address.isAnyLocalAddress();
    } catch (IllegalArgumentException name) {
      return false;
    }
  }

  private static void twice(Set<String> seen, String one) throws UsageException {
    if (!seen.add(one)) {
      throw new UsageException("--members: '" + one + "' is there twice; give each its own");
    }
  }

  private Preflight preflight(List<String> names) throws UsageException {
    ElectionTiming timing = given.or(ElectionTiming.DEFAULT);
    List<IgnoredCheck> waivers = new ArrayList<>();
    for (String text : ignored) {
      try {
        waivers.add(IgnoredCheck.of(text, names));
      } catch (IllegalArgumentException wrong) {
        throw new UsageException("--ignore: " + wrong.getMessage());
      }
    }
    return new Preflight(timing, limits.limits(timing), waivers);
  }

  private Mesh.Options options(List<List<PreflightMember>> members, ElectionTiming timing)
      throws UsageException {
    if (ports.isEmpty()) {
      throw new UsageException("--ports: give at least one port");
    }
    for (int port : ports) {
      if (port < 1 || port > 65_535) {
        throw new UsageException("--ports: " + port + " is no port; give 1 to 65535");
      }
    }
    if (duration.compareTo(SHORTEST) < 0 || duration.compareTo(LONGEST) > 0) {
      throw new UsageException("--duration: give 3s to 30m for each pair");
    }
    if (bulk.compareTo(LONGEST_BULK) > 0) {
      throw new UsageException("--bulk: give at most 30s");
    }
    try {
      return new Mesh.Options(
          members,
          ports,
          Token.read(tokenFile),
          duration,
          DATAGRAM_INTERVAL,
          timing.heartbeat(),
          bulk,
          Version.number());
    } catch (PreflightException wrong) {
      throw new UsageException("--token-file: " + wrong.getMessage());
    }
  }
}
