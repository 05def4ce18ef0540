package io.etcdprobe.watch.engine;

import io.etcdprobe.core.attribution.keys.KeyEvidence;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.fact.RaisedAlarms;
import io.etcdprobe.core.watch.space.StoredData;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.IndexWalk;
import io.etcdprobe.watch.client.grpc.StoredKeys;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Counts the stored keys, to tell what fills the database. */
public final class KeyCount {
  private static final Duration USUAL = Duration.ofSeconds(3);

  /** How long the keys are counted if the usual time gives too small a sample. */
  private static final Duration LONGEST = Duration.ofSeconds(15);

  private KeyCount() {}

  /**
   * Returns whether a report has a finding about space, and the count would hold up no client. With
   * {@linkplain IndexWalk many keys}, that is only so while an alarm blocks writes anyway.
   */
  public static boolean isDue(WatchReport report, ClusterWindow window) {
    return report.findings().stream().anyMatch(KeyEvidence::aboutSpace)
        && (!RaisedAlarms.of(window).isEmpty() || IndexWalk.isShort(window.members()));
  }

  /**
   * Returns the report with the count and the steps that follow from it.
   *
   * @param stop ends the reading early when it returns true
   */
  public static WatchReport addTo(WatchReport report, StoredKeys keys, BooleanSupplier stop)
      throws InterruptedException {
    ReadResult<StoredData> first = keys.count("", USUAL, LONGEST, stop);
    ReadResult<StoredData> counted =
        StoredKeys.compacted(first) ? keys.count("", USUAL, LONGEST, stop) : first;
    return report.withFindings(
        report.findings().stream().map(found -> KeyEvidence.addStored(found, counted)).toList());
  }
}
