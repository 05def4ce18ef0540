package io.etcdprobe.core.attribution.keys;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.space.DatabaseSpace;
import io.etcdprobe.core.watch.space.SpaceAdvice;
import io.etcdprobe.core.watch.space.StoredData;
import java.util.List;

/** Adds what fills the database to findings about its space. */
public final class KeyEvidence {

  private KeyEvidence() {}

  /** Returns whether a finding is about the quota or NOSPACE. */
  public static boolean aboutSpace(Finding finding) {
    return finding.cause() == Cause.QUOTA
        || (finding.cause() == Cause.ALARM && Measure.NOSPACE_ALARMS.isIn(finding.evidence()));
  }

  /**
   * Adds what fills the database to a finding about its space, and chooses the steps from that.
   * Other findings are returned unchanged.
   *
   * @param counted the count of all keys, which may have failed
   */
  public static Finding addStored(Finding finding, ReadResult<StoredData> counted) {
    if (!aboutSpace(finding)) {
      return finding;
    }
    StoredData stored = counted.answer();
    DatabaseSpace sizes = DatabaseSpace.of(finding.evidence());
    if (stored == null || sizes == null) {
      Finding blind = finding.withAdvice(SpaceAdvice.of(finding).stepsWithoutAccess());
      ReadError error = counted.error();
      return error != null && error.refusal() ? addPermissionAdvice(blind) : blind;
    }
    if (!stored.grouped()) {
      return finding.withAdvice(SpaceAdvice.of(finding).steps(stored));
    }
    double live = sizes.liveBytes(stored);
    double history = sizes.inUseBytes() - live;
    String largest =
        stored
            .largest()
            .filter(group -> live > history)
            .map(group ->
                " (" + ValueText.percent(stored.share(group)) + " in " + group.name() + ")")
            .orElse("");
    return finding
        .withMore(
            ". It holds about %s of live data%s, %s of old revisions and %s of free space"
                .formatted(
                    ValueText.bytes(live),
                    largest,
                    ValueText.bytes(history),
                    ValueText.bytes((double) sizes.freeBytes())),
            List.of(
                new Evidence(Measure.DB_LIVE_BYTES, live, "KV.Range"),
                new Evidence("db_history_bytes", history, "KV.Range")))
        .withAdvice(SpaceAdvice.of(finding).steps(stored));
  }

  private static Finding addPermissionAdvice(Finding finding) {
    return finding.withAdvice(
        Step.concat(
            finding.advice(),
            List.of(
                Step.of("To see which keys cause this, let etcd-probe's user read all keys."))));
  }
}
