package io.etcdprobe.cli.top;

import io.etcdprobe.cli.common.CarrierWatchdog;
import io.etcdprobe.cli.common.CommandHelp;
import io.etcdprobe.cli.common.DurationText;
import io.etcdprobe.cli.common.ExitStatus;
import io.etcdprobe.cli.common.FormatOption;
import io.etcdprobe.cli.common.LibraryLogs;
import io.etcdprobe.cli.common.ProbeCommand;
import io.etcdprobe.cli.common.Screen;
import io.etcdprobe.cli.common.StopSignals;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.common.Version;
import io.etcdprobe.cli.settings.AccessOptions;
import io.etcdprobe.cli.settings.ClusterOptions;
import io.etcdprobe.cli.settings.SettingOptions;
import io.etcdprobe.cli.settings.Settings;
import io.etcdprobe.core.attribution.keys.TopReport;
import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.watch.member.ReadError;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.export.text.top.TopText;
import io.etcdprobe.export.text.watch.WatchScreen;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.fsync.posix.Terminal;
import io.etcdprobe.watch.client.grpc.KeyWatch;
import io.etcdprobe.watch.live.load.TopReader;
import io.etcdprobe.watch.live.loop.MemberSources;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code etcd-probe top}: who writes what to etcd? */
@Command(
    name = "top",
    description = {
      "Show who writes to etcd and how the database grows.",
      "",
      "Watches the keys of one member, preferably a follower, and needs permission to read them."
          + " Values are not kept. Stops early if the member sends more than 4 MB per second."
    },
    exitCodeList = {
      "0:OK: the writes were counted, even if there were none",
      "3:UNKNOWN: no member could be watched, or a usage error"
    })
@CommandHelp(
    task = CommandHelp.Task.DIAGNOSE,
    examples = {
      "sudo etcd-probe top # the etcd on this node",
      "etcd-probe top --endpoints 10.0.0.1:2379 --duration 1m",
      "sudo etcd-probe top --prefix /registry/events/ # only Kubernetes events"
    },
    options = {"--endpoints", "--duration", "--prefix", "--format"})
public final class TopCommand extends ProbeCommand {

  @Mixin private final SettingOptions cluster = SettingOptions.of(ClusterOptions.ENDPOINTS);

  @Mixin private final AccessOptions access = new AccessOptions();

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      converter = DurationText.class,
      defaultValue = "10s",
      description = "how long to count (default: ${DEFAULT-VALUE})")
  private Duration length;

  @Option(
      names = "--prefix",
      paramLabel = "KEY",
      defaultValue = "",
      description = "count only keys with this prefix")
  private String prefix;

  @Option(
      names = "--show-secret-names",
      description = "show the names of Kubernetes Secrets (default: secrets/NAMESPACE/*)")
  private boolean showSecretNames;

  @Option(names = "--live", description = "count again and again, until Ctrl-C")
  private boolean live;

  @Mixin private final FormatOption format = FormatOption.textOrJson();

  private final CountDownLatch stopped = new CountDownLatch(1);
  private volatile @Nullable TopReader reader;

  @Override
  public Integer call() throws Exception {
    LibraryLogs.silence();
    CarrierWatchdog.start();
    if (length.isZero()) {
      throw new UsageException("--duration: 0 counts nothing; give for example 10s");
    }
    if (live && length.compareTo(Duration.ofSeconds(1)) < 0) {
      throw new UsageException("--duration: with --live, less than 1s would burden the member");
    }
    Settings settings =
        access.settings(cluster.given().get(ClusterOptions.ENDPOINTS), "--endpoints");
    try (MemberSources sources = access.sources(settings)) {
      List<URI> endpoints = AccessOptions.uris(settings);
      AccessOptions.checkConnection(settings, sources);
      AccessOptions.announce(settings);
      StopSignals.handle(this::stop, () -> {});
      ReadResult<TopReport> first = read(sources, endpoints);
      TopReport report = first.answer();
      if (report == null) {
        throw new ProbeException(reason(first));
      }
      if (live) {
        repeat(first, sources, endpoints);
      } else {
        format.print(out -> TopText.print(report, out), out -> DocumentType.TOP.write(report, out));
      }
    } catch (IllegalArgumentException refused) {
      throw new UsageException(String.valueOf(refused.getMessage()));
    }
    return ExitStatus.OK;
  }

  private void repeat(ReadResult<TopReport> first, MemberSources sources, List<URI> endpoints)
      throws Exception {
    PrintStream out = System.out;
    try (WatchScreen screen =
        new WatchScreen(out, Screen.style(true), ZoneId.systemDefault(), Terminal.STDOUT::rows)) {
      ReadResult<TopReport> result = first;
      do {
        show(result, screen);
        TopReport report = result.answer();
        long period =
            Math.max(
                length.toNanos(), report == null ? 0 : KeyWatch.leastPeriodNanos(report.keys()));
        if (!stopped.await(
            result.startNanos() + period - System.nanoTime(), TimeUnit.NANOSECONDS)) {
          result = read(sources, endpoints);
        }
        // A count that a signal cut short does not replace a whole one.
      } while (stopped.getCount() > 0);
    }
  }

  private void show(ReadResult<TopReport> result, WatchScreen screen)
      throws IOException, ProbeException {
    TopReport report = result.answer();
    if (format.isText() && Terminal.STDOUT.interactive()) {
      screen.show(report == null ? reason(result) : text(report));
    } else if (report == null) {
      System.err.println("etcd-probe: " + reason(result));
    } else {
      format.print(
          out -> out.println(text(report)), out -> DocumentType.TOP.writeLine(report, out));
    }
  }

  private static String text(TopReport report) {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    TopText.print(report, new PrintStream(text, true, StandardCharsets.UTF_8));
    return report.time().truncatedTo(ChronoUnit.SECONDS)
        + "\n"
        + text.toString(StandardCharsets.UTF_8);
  }

  private static String reason(ReadResult<TopReport> failed) {
    ReadError error = failed.error();
    return error == null ? "no answer" : error.text();
  }

  private ReadResult<TopReport> read(MemberSources sources, List<URI> endpoints)
      throws InterruptedException {
    TopReader next = new TopReader(sources, endpoints);
    reader = next;
    if (stopped.getCount() == 0) {
      next.stop();
    }
    return next.read(
        Tool.version(Version.number()),
        KeyWatch.Request.forTop(prefix, showSecretNames),
        length.toNanos());
  }

  private void stop() {
    stopped.countDown();
    TopReader running = reader;
    if (running != null) {
      running.stop();
    }
  }
}
