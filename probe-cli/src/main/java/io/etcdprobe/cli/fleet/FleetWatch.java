package io.etcdprobe.cli.fleet;

import io.etcdprobe.cli.common.FaultsException;
import io.etcdprobe.cli.common.FleetJvm;
import io.etcdprobe.cli.common.Screen;
import io.etcdprobe.cli.common.StopSignals;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.screen.LiveScreen;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.watch.fleet.ClusterState;
import io.etcdprobe.core.watch.fleet.FleetReport;
import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.export.text.watch.FleetText;
import io.etcdprobe.watch.live.fleet.Fleet;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code watch --fleet}. On a terminal, it shows a table of clusters. In a pipe, it
 * prints one line per change. With JSON output, it prints one object each time a cluster is
 * evaluated.
 */
public final class FleetWatch {

  private static final long RELOAD_INTERVAL_NANOS = 5_000_000_000L;

  private final FleetFiles files;
  private final Duration round;
  private final boolean json;
  private final boolean once;
  private final Style style;
  private final PrintStream out;
  private final FleetChanges changes;
  private FleetPlan plan = new FleetPlan(List.of(), List.of(), List.of(), List.of());
  private List<String> faults = List.of();

  /**
   * Creates a fleet watch.
   *
   * @param location a file or directory that lists clusters
   * @param round the polling interval of each cluster
   * @param json whether to print JSON
   * @param once whether to print only one report, at the end
   * @param style the style of text output
   */
  public FleetWatch(Path location, Duration round, boolean json, boolean once, Style style) {
    this.files = new FleetFiles(location);
    this.round = round;
    this.json = json;
    this.once = once;
    this.style = style;
    this.out = System.out;
    this.changes = new FleetChanges(out, System.err);
  }

  /**
   * Watches the fleet until the duration has elapsed or {@code stop} is released.
   *
   * @param length the duration, or null to watch indefinitely or, for a single report, until all
   *     verdicts are conclusive
   * @return the last report
   */
  public FleetReport run(@Nullable Duration length, CountDownLatch stop)
      throws FaultsException, UsageException, InterruptedException, IOException {
    if (once) {
      FleetReport last = look(length, stop);
      print(last);
      return last;
    }
    boolean live = !json && Screen.live();
    FleetPlan first = plan();
    try (Fleet fleet = Fleet.start(round, live ? ignored -> {} : this::judged)) {
      if (live) {
        try (LiveScreen screen = LiveScreen.open(style, stop::countDown)) {
          StopSignals.handle(stop::countDown, screen::close);
          follow(fleet, first);
          return wait(fleet, length, stop, screen);
        }
      }
      follow(fleet, first);
      return wait(fleet, length, stop, null);
    }
  }

  /**
   * Watches the fleet without printing anything except configuration errors, and returns the last
   * report.
   */
  public FleetReport look(@Nullable Duration length, CountDownLatch stop)
      throws FaultsException, UsageException, InterruptedException {
    FleetPlan first = plan();
    try (Fleet fleet = Fleet.start(round, ignored -> {})) {
      follow(fleet, first);
      return wait(fleet, length, stop, null);
    }
  }

  private FleetPlan plan() throws FaultsException, UsageException {
    FleetJvm.require();
    FleetPlan first = files.read();
    if (first.clusters().isEmpty() && !first.faults().isEmpty()) {
      throw new FaultsException(first.faults());
    }
    return first;
  }

  private FleetReport wait(
      Fleet fleet, @Nullable Duration length, CountDownLatch stop, @Nullable LiveScreen screen)
      throws InterruptedException {
    long start = System.nanoTime();
    long lookedAt = start;
    while (length == null || System.nanoTime() - start < length.toNanos()) {
      if (screen != null) {
        screen.show(new FleetText(plan.with(fleet.report())));
      }
      if (stop.await(1, TimeUnit.SECONDS)
          || out.checkError()
          || (once && length == null && fleet.conclusive())) {
        break;
      }
      if (System.nanoTime() - lookedAt > RELOAD_INTERVAL_NANOS) {
        lookedAt = System.nanoTime();
        readAgain(fleet);
      }
    }
    return plan.with(fleet.report());
  }

  private void readAgain(Fleet fleet) {
    if (files.changed()) {
      try {
        follow(fleet, files.read());
      } catch (UsageException gone) {
        printNewFaults(List.of("keeping the previous clusters: " + gone.getMessage()));
      }
    }
  }

  private void follow(Fleet fleet, FleetPlan now) {
    plan = now;
    fleet.follow(now.clusters());
    printNewFaults(now.faults());
  }

  /** Prints the configuration errors that are new since the previous call. */
  private void printNewFaults(List<String> now) {
    now.stream()
        .filter(fault -> !faults.contains(fault))
        .forEach(fault -> System.err.println("etcd-probe: " + OneLine.of(fault)));
    faults = now;
  }

  private void print(FleetReport report) throws IOException {
    if (json) {
      for (ClusterState cluster : report.clusters()) {
        DocumentType.WATCH.writeLine(cluster.summary(report.time()), out);
      }
    } else {
      out.print(new FleetText(report).summary(style));
    }
    out.flush();
  }

  /**
   * Prints the result after a cluster was evaluated. JSON output has the cluster's new state. Text
   * output has only the changes since the previous evaluation.
   */
  private void judged(ClusterState cluster) {
    if (json) {
      try {
        DocumentType.WATCH.writeLine(cluster.summary(Instant.now()), out);
      } catch (IOException closed) {
        throw new UncheckedIOException(closed);
      }
    } else {
      changes.print(cluster);
    }
  }
}
