package io.etcdprobe.cli.top;

import io.etcdprobe.cli.common.CommandHelp;
import io.etcdprobe.cli.common.Display;
import io.etcdprobe.cli.common.DurationText;
import io.etcdprobe.cli.common.ExitStatus;
import io.etcdprobe.cli.common.FormatOption;
import io.etcdprobe.cli.common.LibraryLogs;
import io.etcdprobe.cli.common.ProbeCommand;
import io.etcdprobe.cli.common.StopSignals;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.common.Version;
import io.etcdprobe.cli.settings.AccessOptions;
import io.etcdprobe.cli.settings.Target;
import io.etcdprobe.core.attribution.keys.TopReport;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.export.text.top.TopText;
import io.etcdprobe.watch.engine.CarrierWatchdog;
import io.etcdprobe.watch.live.load.TopReader;
import io.etcdprobe.watch.live.loop.MemberSource;
import io.etcdprobe.watch.live.loop.MemberSources;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code etcd-probe top}, which shows the keys that are written or stored most. */
@Command(
    name = "top",
    description = {
      "Show what fills the database, and which keys are written most.",
      "",
      "Reads one member, preferably a follower, and needs permission to read its keys. It reads a"
          + " sample of the values for their sizes, at most 20 MB per second, and keeps none."
    },
    exitCodeList = {
      "0:OK: the keys were counted, even if there were none",
      "3:UNKNOWN: no member could be read, or a usage error"
    })
@CommandHelp(
    page = "docs/reference/top.md",
    task = CommandHelp.Task.DIAGNOSE,
    examples = {
      "sudo etcd-probe top # the etcd on this node",
      "etcd-probe top --endpoints 10.0.0.1:2379 --scan-time 1m",
      "sudo etcd-probe top --prefix /registry/events/ # only Kubernetes events"
    },
    options = {"--endpoints", "--scan-time", "--prefix", "--format"})
public final class TopCommand extends ProbeCommand {
  private static final Duration COUNT = Duration.ofSeconds(5);
  private static final Duration LONGEST_COUNT = Duration.ofSeconds(30);

  @Mixin private final AccessOptions access = new AccessOptions();

  @Option(
      names = "--scan-time",
      paramLabel = "TIME",
      converter = DurationText.class,
      description = "longest time for each of two scans of the keys (default: 5s to 30s)")
  private @Nullable Duration length;

  @Option(
      names = "--prefix",
      paramLabel = "KEY",
      defaultValue = "",
      description = "count only keys with this prefix")
  private String prefix;

  @Mixin private final Display display = new Display();

  @Mixin private final FormatOption format = FormatOption.textOrJson();

  private final CountDownLatch stopped = new CountDownLatch(1);

  @Override
  public Integer call() throws Exception {
    LibraryLogs.silence();
    CarrierWatchdog.start();
    if (length != null && length.isZero()) {
      throw new UsageException("--scan-time must be more than 0, for example 10s.");
    }
    Target target = access.target();
    try (MemberSources sources = access.sources(target)) {
      access.checkConnection(target, sources, _ -> null);
      access.announce(target);
      StopSignals.handle(stopped::countDown, () -> {});
      TopReport report = read(target, sources);
      format.print(
          out -> out.print(new TopText(report).text(display.style())),
          out -> DocumentType.TOP.write(report, out));
      return ExitStatus.OK;
    } catch (IllegalArgumentException refused) {
      throw new UsageException(String.valueOf(refused.getMessage()));
    }
  }

  private TopReport read(Target target, MemberSources sources) throws Exception {
    TopReport report;
    try (TopReader reader = new TopReader(sources, target.settings().endpoints(), stopped)) {
      report =
          reader.read(
              Tool.version(Version.number()),
              prefix,
              length == null ? COUNT : length,
              length == null ? LONGEST_COUNT : length);
    }
    try (MemberSource source = sources.source(URI.create(report.endpoint()))) {
      List<MemberInfo> members = source.members().answer();
      return report.withNext(
          target
              .installation(environment())
              .with(Installation.Trait.SINGLE_MEMBER, members != null && members.size() == 1)
              .fit(report.next()));
    }
  }
}
