package io.etcdprobe.cli.preflight;

import io.etcdprobe.cli.common.CommandHelp;
import io.etcdprobe.cli.common.Display;
import io.etcdprobe.cli.common.DurationText;
import io.etcdprobe.cli.common.ExitStatus;
import io.etcdprobe.cli.common.FormatOption;
import io.etcdprobe.cli.common.ProbeCommand;
import io.etcdprobe.cli.common.ResultFile;
import io.etcdprobe.cli.common.ResultOutput;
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
import io.etcdprobe.export.report.PreflightChapter;
import io.etcdprobe.preflight.Mesh;
import io.etcdprobe.preflight.PreflightMember;
import io.etcdprobe.preflight.wire.PreflightException;
import io.etcdprobe.preflight.wire.Token;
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

/**
 * Implements {@code etcd-probe preflight run}. It makes each node test the network to every other
 * node, before the nodes become etcd members.
 */
@Command(
    name = "run",
    description = {
      "Test the network between all nodes.",
      "etcd-probe preflight listen must run on every node."
    },
    footer = {"A LIMIT is WARNING or WARNING,CRITICAL, for example 10ms,50ms."},
    exitCodeList = {
      "0:OK",
      "1:WARNING: a warning limit was exceeded",
      "2:CRITICAL: a critical limit was exceeded, or a node cannot reach another",
      "3:UNKNOWN: too close to call, a listener cannot be reached, or a usage error"
    })
@CommandHelp(
    page = "docs/reference/preflight.md",
    examples = {
      "etcd-probe preflight run --token-file token --members node1,node2,node3",
      "etcd-probe preflight run --token-file token --members a=10.0.0.1,b=10.0.0.2"
    },
    options = {"--members", "--token-file", "--duration", "--output", "--format"})
final class PreflightRun extends ProbeCommand {

  private static final Duration DATAGRAM_INTERVAL = Duration.ofMillis(10);
  private static final Duration DEFAULT_BULK = Duration.ofSeconds(2);

  /** A short transfer is enough at this multiple of the bandwidth's warning limit. */
  private static final double BANDWIDTH_MARGIN = 1.1;

  private static final Duration SHORTEST = Duration.ofSeconds(3);
  private static final Duration LONGEST = Duration.ofMinutes(30);
  private static final Duration LONGEST_BULK = Duration.ofSeconds(30);

  @Option(
      names = "--members",
      paramLabel = "HOST,...",
      required = true,
      description = {
        "the nodes, each as HOST or NAME=HOST",
        "NAME=HOST/HOST compares two addresses of a node. dns+HOST adds a node for each address of"
            + " HOST. Repeat the option to test separate clusters."
      })
  private List<String> meshes;

  @Option(
      names = "--token-file",
      paramLabel = "FILE",
      required = true,
      description = "file with the secret that all nodes share")
  private Path tokenFile;

  @Option(
      names = "--ports",
      paramLabel = "PORT,...",
      split = ",",
      defaultValue = "2380,2379",
      description = {
        "ports to check (default: ${DEFAULT-VALUE})",
        "Latency and bandwidth are measured on the first."
      })
  private List<Integer> ports;

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      converter = DurationText.class,
      defaultValue = "30s",
      description = "time to measure latency and loss (default: ${DEFAULT-VALUE})")
  private Duration duration;

  @Option(
      names = "--bulk",
      paramLabel = "TIME",
      converter = DurationText.class,
      description =
          "time to measure the bandwidth in each direction, or 0s to skip it (default: 2s, or 500ms"
              + " on a fast link)")
  private @Nullable Duration bulk;

  @Mixin private final TimingOptions given = new TimingOptions();

  @Mixin private final PathLimitOptions limits = new PathLimitOptions();

  @Option(
      names = "--ignore",
      paramLabel = "CHECK",
      description = {
        "show a check but do not count it, repeatable",
        "For example clock, or 'mtu:a>b' (with quotes) for the probe from a to b. The reverse"
            + " probe, 'mtu:b>a', finds the same problems."
      })
  private List<String> ignored = List.of();

  @Option(
      names = "--disk",
      paramLabel = "FILE",
      description = {
        "a node's result of etcd-probe disk, repeatable",
        "It improves the advice on timeouts."
      })
  private List<Path> disks = List.of();

  @Mixin private final FormatOption format = FormatOption.textOrJson();

  @Mixin
  private final ResultOutput<PreflightReport> output =
      new ResultOutput<>(DocumentType.PREFLIGHT, PreflightChapter::new);

  @Mixin private final Display display = new Display();

  @Override
  public Integer call() throws Exception {
    List<List<PreflightMember>> members = members();
    List<String> names = members.stream().flatMap(List::stream).map(PreflightMember::name).toList();
    Preflight preflight = preflight(names);
    List<DiskNeed> needs = new ArrayList<>();
    for (Path disk : disks) {
      Forecast forecast = ResultFile.read(disk, DocumentType.DISK::read).forecast();
      if (forecast == null) {
        throw new UsageException(
            "--disk: "
                + disk
                + " has too few samples. Run etcd-probe disk again with a longer --duration.");
      }
      needs.add(new DiskNeed(disk.toString(), forecast.neededTiming(preflight.timing())));
    }
    Mesh.Options options = options(members, preflight);
    Mesh mesh = new Mesh(options, System::nanoTime, Clock.systemUTC());
    Instant start = Instant.now();
    try (ResultOutput<PreflightReport> file = output.open();
        PreflightOutput output =
            new PreflightOutput(format.get(), display.style(), preflight, options.pairs())) {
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
      file.write(report);
      output.print(report, file);
      return ExitStatus.of(report.status());
    }
  }

  private List<List<PreflightMember>> members() throws UsageException {
    List<List<PreflightMember>> members = new ArrayList<>();
    Set<String> names = new HashSet<>();
    Set<String> hosts = new HashSet<>();
    for (String mesh : meshes) {
      try {
        members.add(PreflightMember.parse(mesh, InetAddress::getAllByName));
      } catch (PreflightException wrong) {
        throw new UsageException("--members: " + wrong.getMessage());
      }
      for (PreflightMember member : members.getLast()) {
        requireUnique(names, member.name());
        requireUnique(hosts, member.hosts().getFirst());
      }
    }
    rejectLoopback(
        members.stream().flatMap(List::stream).flatMap(one -> one.hosts().stream()).toList());
    return members;
  }

  /**
   * Rejects a list that mixes loopback addresses with other addresses. A node that tests a loopback
   * address only connects to itself, so the test would pass without using the network.
   */
  private static void rejectLoopback(List<String> hosts) throws UsageException {
    List<String> own = hosts.stream().filter(PreflightRun::isLoopback).toList();
    if (!own.isEmpty() && own.size() < hosts.size()) {
      throw new UsageException(
          "--members: with '"
              + own.getFirst()
              + "' each node reaches only itself. Use the address that the other nodes use.");
    }
  }

  private static boolean isLoopback(String host) {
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

  private static void requireUnique(Set<String> seen, String one) throws UsageException {
    if (!seen.add(one)) {
      throw new UsageException("--members: '" + one + "' is listed twice. Remove one.");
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

  private Mesh.Options options(List<List<PreflightMember>> members, Preflight preflight)
      throws UsageException {
    if (ports.isEmpty()) {
      throw new UsageException("--ports is empty. Pass at least one port.");
    }
    for (int port : ports) {
      if (port < 1 || port > 65_535) {
        throw new UsageException("--ports: " + port + " is not a port. Use 1 to 65535.");
      }
    }
    if (duration.compareTo(SHORTEST) < 0 || duration.compareTo(LONGEST) > 0) {
      throw new UsageException("--duration must be between 3s and 30m.");
    }
    if (bulk != null && bulk.compareTo(LONGEST_BULK) > 0) {
      throw new UsageException("--bulk must be at most 30s.");
    }
    try {
      return new Mesh.Options(
          members,
          ports,
          Token.read(tokenFile),
          duration,
          DATAGRAM_INTERVAL,
          preflight.timing().heartbeat(),
          bulk == null ? DEFAULT_BULK : bulk,
          bulk == null
              ? BANDWIDTH_MARGIN * preflight.limits().bandwidth().soft()
              : Double.POSITIVE_INFINITY,
          Version.number());
    } catch (PreflightException wrong) {
      throw new UsageException("--token-file: " + wrong.getMessage());
    }
  }
}
