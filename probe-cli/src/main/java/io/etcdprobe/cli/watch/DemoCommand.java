package io.etcdprobe.cli.watch;

import io.etcdprobe.cli.common.CommandHelp;
import io.etcdprobe.cli.common.Display;
import io.etcdprobe.cli.common.ExitStatus;
import io.etcdprobe.cli.common.Format;
import io.etcdprobe.cli.common.LibraryLogs;
import io.etcdprobe.cli.common.ProbeCommand;
import io.etcdprobe.cli.common.StopSignals;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.settings.ListenAddress;
import io.etcdprobe.core.watch.history.ClusterHistory;
import io.etcdprobe.export.html.RecordingPage;
import io.etcdprobe.export.server.HttpListener;
import io.etcdprobe.export.server.ListenException;
import io.etcdprobe.export.server.ListenOptions;
import io.etcdprobe.export.text.Page;
import io.etcdprobe.fsync.ProbeException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code etcd-probe demo}, which replays a recorded incident and needs no cluster. */
@Command(
    name = "demo",
    description = {
      "Replay a recorded incident. Needs no cluster.",
      "",
      "Shows what watch reports when one of three members is paused again and again,"
          + " and how the cluster recovers. Takes about 45s."
    },
    exitCodeList = {"0:OK: the recording was replayed", "3:UNKNOWN: a usage error"})
@CommandHelp(
    page = "docs/reference/demo.md",
    task = CommandHelp.Task.DIAGNOSE,
    examples = {
      "etcd-probe demo # on the live screen",
      "etcd-probe demo --listen 127.0.0.1:9579 # on the status page"
    },
    options = "--listen")
public final class DemoCommand extends ProbeCommand {

  private static final String RECORDING =
      "Not your cluster. In this replay, etcd on m3 is paused four times.";

  @Option(
      names = "--listen",
      paramLabel = "HOST:PORT",
      description = "show the recording on the status page at this address, until Ctrl-C")
  private @Nullable String listen;

  @Mixin private final Display display = new Display();

  private final CountDownLatch stop = new CountDownLatch(1);
  private volatile @Nullable RecordingPage latest;

  @Override
  public Integer call() throws Exception {
    LibraryLogs.silence();
    StopSignals.handle(stop::countDown, () -> {});
    if (listen == null) {
      print();
    } else {
      serve(ListenAddress.parse(listen));
    }
    Page page = new Page(System.out, display.style());
    page.blank();
    page.text("That was a recording. To try your own cluster, run these on an etcd node:");
    page.raw("  sudo etcd-probe check");
    page.raw("  sudo etcd-probe watch");
    return ExitStatus.OK;
  }

  /**
   * Replays the trace on the live screen. Without a live screen, it prints the whole replay at once
   * as plain lines.
   */
  private void print() throws IOException, InterruptedException, ProbeException {
    try (WatchOutput output = new WatchOutput(Format.text, display.style(), false)) {
      boolean live = output.openScreen(RECORDING, stop::countDown);
      if (!live) {
        System.out.println("RECORDING " + RECORDING);
      }
      DemoStory.TRACE.run(
          live ? DemoStory::playTime : TraceReplay.AT_ONCE,
          step -> {
            Duration time = Duration.ofNanos(step.elapsedNanos());
            if (time.compareTo(DemoStory.START) < 0) {
              output.skip(step.report());
            } else {
              output.describe(DemoStory.at(time).caption());
              output.show(step.report(), null);
            }
          },
          stop);
    }
  }

  /**
   * Replays the trace on the status page in a loop, so that a user who opens the page late still
   * sees the incident.
   */
  private void serve(ListenAddress address)
      throws InterruptedException, ProbeException, UsageException {
    try (HttpListener listener =
        HttpListener.start(new ListenOptions(address.host(), address.port(), null), () -> latest)) {
      String host = address.host().isEmpty() ? "localhost" : address.host();
      System.out.println("RECORDING " + RECORDING);
      System.out.println(
          "Open http://"
              + new ListenAddress(host, listener.address().getPort())
              + "/ in a browser. Press Ctrl-C to stop.");
      while (stop.getCount() > 0) {
        ClusterHistory history = new ClusterHistory();
        DemoStory.TRACE.run(
            DemoStory::playTime,
            step -> {
              history.add(step.evaluation().facts().window());
              String caption = DemoStory.at(Duration.ofNanos(step.elapsedNanos())).caption();
              latest =
                  new RecordingPage(caption + " The recording repeats.", step.report(), history);
            },
            stop);
      }
    } catch (ListenException refused) {
      throw new UsageException("--listen: " + refused.getMessage());
    }
  }
}
