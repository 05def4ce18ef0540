package io.etcdprobe.cli.watch;

import io.etcdprobe.cli.common.CommandHelp;
import io.etcdprobe.cli.common.Display;
import io.etcdprobe.cli.common.ExitStatus;
import io.etcdprobe.cli.common.Format;
import io.etcdprobe.cli.common.LibraryLogs;
import io.etcdprobe.cli.common.ProbeCommand;
import io.etcdprobe.cli.common.StopSignals;
import io.etcdprobe.export.log.WatchRecord;
import io.etcdprobe.export.text.Page;
import io.etcdprobe.fsync.ProbeException;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code etcd-probe demo}: replays a recorded incident, so that no cluster is needed. */
@Command(
    name = "demo",
    description = {
      "Replay a recorded incident. Needs no cluster.",
      "",
      "Shows what watch reports when the leader's disk hangs for 20s in a three-member Kubernetes"
          + " control plane. Takes about 45s."
    },
    exitCodeList = {"0:OK: the recording was played", "3:UNKNOWN: a usage error"})
@CommandHelp(
    task = CommandHelp.Task.DIAGNOSE,
    examples = {"etcd-probe demo # on the live screen", "etcd-probe demo | cat # as log lines"})
public final class DemoCommand extends ProbeCommand {

  private static final String RECORDING =
      "Not your cluster. In this replay the leader's disk hangs for 20s.";

  /**
   * A copy of kubernetes-leader-disk-hangs.3.5.30.3.trace.xz in examples/lab/traces. The disk hangs
   * from second 15 on.
   */
  private static final TraceReplay TRACE =
      new TraceReplay(
          "the demo's trace",
          () -> Objects.requireNonNull(DemoCommand.class.getResourceAsStream("demo.trace.xz")),
          Duration.ofSeconds(12));

  @Mixin private final Display display = new Display();

  private final CountDownLatch stop = new CountDownLatch(1);

  @Override
  public Integer call() throws Exception {
    LibraryLogs.silence();
    StopSignals.handle(stop::countDown, () -> {});
    print();
    Page page = new Page(System.out, display.style());
    page.blank();
    page.text("That was a recording. To try your own cluster, run these on an etcd node:");
    page.raw("  sudo etcd-probe check");
    page.raw("  sudo etcd-probe watch");
    return ExitStatus.OK;
  }

  /** Plays the trace in real time on the live screen, or at full speed as lines. */
  private void print() throws IOException, InterruptedException, ProbeException {
    try (WatchOutput output =
        new WatchOutput(Format.text, display.style(), false, WatchRecord.nowhere())) {
      boolean live = output.openScreen(RECORDING, stop::countDown);
      if (!live) {
        System.out.println("RECORDING " + RECORDING);
      }
      TRACE.run(
          live,
          step -> {
            if (step.elapsedNanos() < TRACE.start().toNanos()) {
              output.skip(step.report());
            } else {
              output.show(step.report(), null);
            }
          },
          stop);
    }
  }
}
