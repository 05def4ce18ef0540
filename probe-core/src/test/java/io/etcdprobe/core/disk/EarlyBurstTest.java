package io.etcdprobe.core.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.latency.LatencyRecorder;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.disk.forecast.StallHistory;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

/** A burst before the measured time, and the few commits that decide after it. */
class EarlyBurstTest {

  private static final long MILLI = 1_000_000;
  private static final long SECOND = 1_000 * MILLI;
  private static final DiskBounds BOUNDS = DiskBounds.defaults(ElectionTiming.DEFAULT);

  private final EarlyBurst burst = new EarlyBurst(BOUNDS);
  private final EarlyEnd end = new EarlyEnd(BOUNDS, true);

  private void burstCommits(long nanos) {
    while (burst.wantsCommits()) {
      burst.commit(nanos);
    }
  }

  /** Writes back to back for six seconds; returns whether they are far within their limits. */
  private boolean burstWrites(long nanos) {
    for (long at = nanos; at < 6 * SECOND; at += nanos) {
      burst.end().durable(nanos);
      burst.writes().add(at, nanos);
    }
    assertThat(burst.due(6 * SECOND)).isTrue();
    return burst.writesAreQuick(6 * SECOND);
  }

  /** Measures at etcd's pace, and returns after how many commits the disk passes; 400 for never. */
  private int commitsToPass(long commitNanos, long fsyncNanos) {
    for (int commits = 1; commits < 400; commits++) {
      end.commit(commitNanos);
      for (int i = 0; i < 15; i++) {
        end.durable(fsyncNanos);
      }
      if (end.due(0, commits * 100 * MILLI)) {
        assertThat(end.certain()).containsEntry(Bound.BACKEND_COMMIT_P99, Status.OK);
        return commits;
      }
    }
    return 400;
  }

  @Test
  void shouldPassADiskFarWithinItsLimitsWithFewCommits() {
    burstCommits(MILLI);
    assertThat(burst.commitsAreQuick()).isTrue();
    assertThat(burstWrites(MILLI / 2)).isTrue();
    end.allowFewCommits(burst);

    assertThat(commitsToPass(2 * MILLI, MILLI)).isBetween(55, 70);
  }

  @Test
  void shouldNeedMoreCommitsTheNearerTheyAreToTheLimit() {
    burstCommits(4 * MILLI);
    end.allowFewCommits(burst);

    assertThat(commitsToPass(5 * MILLI, MILLI)).isBetween(140, 170);
  }

  @Test
  void shouldNeedAllCommitsWithoutABurstOrNearTheLimit() {
    assertThat(commitsToPass(MILLI, MILLI)).isEqualTo(EarlyEnd.FEWEST);

    EarlyEnd near = new EarlyEnd(BOUNDS, true);
    burstCommits(MILLI);
    near.allowFewCommits(burst);
    for (int i = 0; i < 300; i++) {
      near.commit(10 * MILLI);
      near.durable(MILLI);
      near.durable(MILLI);
    }
    assertThat(near.due(0, 30 * SECOND)).isFalse();
  }

  /**
   * A disk with ext4 on which 1 of 500 commits back to back took 4 ms, and each one at etcd's pace
   * twice as long as back to back.
   */
  @Test
  void shouldPassEarlyWhereFewCommitsTookAnEighthOfTheLimit() {
    for (int i = 0; burst.wantsCommits(); i++) {
      burst.commit(i % 500 == 0 ? 4 * MILLI : MILLI / 3);
    }
    end.allowFewCommits(burst);

    assertThat(commitsToPass(2 * MILLI / 3, MILLI)).isBetween(55, 70);
  }

  /** Each of a commit's two fdatasyncs may wait as long as the log's slowest hundredth. */
  @Test
  void shouldLeaveRoomForTheLogsSlowFdatasyncs() {
    for (int i = 0; burst.wantsCommits(); i++) {
      burst.commit(i % 50 == 0 ? 5 * MILLI : MILLI);
    }
    end.allowFewCommits(burst);
    EarlyEnd slower = new EarlyEnd(BOUNDS, true);
    slower.allowFewCommits(burst);

    assertThat(commitsToPass(MILLI, MILLI)).isLessThan(70);
    for (int i = 0; i < 1_500; i++) {
      slower.durable(i % 50 == 0 ? 6 * MILLI : MILLI);
      if (i % 15 == 0) {
        slower.commit(MILLI);
      }
    }
    assertThat(slower.due(0, 10 * SECOND)).isFalse();
  }

  /** Back to back commits may be far quicker than at etcd's pace, and their p99 even more so. */
  @Test
  void shouldNotTrustQuickCommitsBackToBackWhereTheyAreMuchSlowerAtEtcdsPace() {
    for (int i = 0; burst.wantsCommits(); i++) {
      burst.commit(i % 50 == 0 ? 5 * MILLI : MILLI / 4);
    }
    assertThat(burst.commitsAreQuick()).isTrue();
    end.allowFewCommits(burst);

    assertThat(commitsToPass(2 * MILLI, MILLI)).isGreaterThan(EarlyEnd.FEWEST);
  }

  /** A log that stands still for 60 ms each three seconds delays one commit in fifty by as much. */
  @Test
  void shouldNotDecideEarlyWhereTheDiskStandsStillForMoments() {
    burstCommits(MILLI);
    end.allowFewCommits(burst);
    for (int i = 0; i < 1_500; i++) {
      end.durable(i % 450 == 0 ? 60 * MILLI : MILLI);
      if (i % 15 == 0) {
        end.commit(MILLI);
      }
    }
    assertThat(end.due(0, 10 * SECOND)).isFalse();
  }

  @Test
  void shouldEndTheCommitsWhenTwoAreSlow() {
    burst.commit(MILLI);
    burst.commit(7 * MILLI);
    assertThat(burst.wantsCommits()).isTrue();
    burst.commit(7 * MILLI);
    assertThat(burst.wantsCommits()).isFalse();
    assertThat(burst.commitsAreQuick()).isFalse();
  }

  /** The measured time is then as long as without a burst, and may see another such commit. */
  @Test
  void shouldSeeNoHeadroomWhereOneCommitHung() {
    burst.commit(5 * SECOND);
    assertThat(burst.wantsCommits()).isFalse();

    EarlyBurst late = new EarlyBurst(BOUNDS);
    for (int i = 1; i < EarlyBurst.COMMITS; i++) {
      late.commit(MILLI);
    }
    late.commit(5 * SECOND);
    assertThat(late.commitsAreQuick()).isFalse();
  }

  @Test
  void shouldSeeNoHeadroomInARateNearTheLimitOrAStall() {
    assertThat(burstWrites(5 * MILLI / 3)).isFalse();

    EarlyBurst stalled = new EarlyBurst(BOUNDS);
    for (long at = MILLI; at < 6 * SECOND; at += MILLI) {
      stalled.end().durable(MILLI);
      stalled.writes().add(at, at == 3 * SECOND ? 30 * MILLI : MILLI);
    }
    assertThat(stalled.writesAreQuick(6 * SECOND)).isFalse();
  }

  @Test
  void shouldEndAfterTwoSecondsWhereThereIsNoHeadroom() {
    for (long at = 8 * MILLI; at < 2 * SECOND; at += 8 * MILLI) {
      burst.end().durable(8 * MILLI);
      burst.writes().add(at, 8 * MILLI);
    }
    assertThat(burst.due(2 * SECOND - 1)).isFalse();
    assertThat(burst.due(2 * SECOND)).isTrue();
    assertThat(burst.rate(2 * SECOND)).isNull();
  }

  /** Until the end of the run the disk may save up new credit, so this rate counts. */
  @Test
  void shouldFindWhereTheRateHasSettledWhenACreditRunsOut() {
    for (long at = MILLI / 2; at < 2 * SECOND; at += MILLI / 2) {
      burst.end().durable(MILLI / 2);
      burst.writes().add(at, MILLI / 2);
    }
    for (long at = 2 * SECOND; at < 10 * SECOND; at += 4 * MILLI) {
      burst.end().durable(4 * MILLI);
      burst.writes().add(at, 4 * MILLI);
    }
    assertThat(burst.writesAreQuick(10 * SECOND)).isFalse();
    assertThat(burst.restNanos(10 * SECOND)).isEqualTo(5 * SECOND);
    assertThat(burst.rate(10 * SECOND)).isNotNull();
    assertThat(burst.rate(10 * SECOND).perSecond()).isBetween(240.0, 260.0);
  }

  @Test
  void shouldBeWorthwhileOnlyAfterAQuickWarmup() {
    Histogram warmup = new Histogram(3);
    assertThat(EarlyBurst.isWorthwhile(warmup, BOUNDS)).isFalse();
    warmup.recordValueWithCount(MILLI, 100);
    assertThat(EarlyBurst.isWorthwhile(warmup, BOUNDS)).isTrue();
    warmup.recordValueWithCount(2 * MILLI, 101);
    assertThat(EarlyBurst.isWorthwhile(warmup, BOUNDS)).isFalse();
  }

  @Test
  void shouldNotDecideByFewCommitsIfOneReachedTheLimit() {
    burstCommits(MILLI / 2);
    end.allowFewCommits(burst);
    end.commit(26 * MILLI);

    assertThat(commitsToPass(MILLI / 2, MILLI)).isGreaterThan(EarlyEnd.FEWEST);
  }

  /** The upper end of the interval is eight times what 92 % of the commits are certainly below. */
  @Test
  void shouldBoundTheP99OfFewCommits() {
    Histogram commits = LatencyRecorder.emptyHistogram();
    commits.recordValueWithCount(2 * MILLI, 62);

    assertThat(judgedByFew(commits))
        .filteredOn(reason -> reason.bound() == Bound.BACKEND_COMMIT_P99)
        .singleElement()
        .satisfies(reason -> {
          assertThat(reason.status()).isEqualTo(Status.OK);
          assertThat(LatencyText.of(reason.decision().low())).isEqualTo("2ms");
          assertThat(LatencyText.of(reason.decision().high())).isEqualTo("16ms");
        });
  }

  /** A commit may end between the last look and the end of the run. */
  @Test
  void shouldNotPassAP99BeyondTheLimitWhereTheLastCommitMovedItThere() {
    Histogram commits = LatencyRecorder.emptyHistogram();
    commits.recordValueWithCount(2 * MILLI, 62);
    commits.recordValue(26 * MILLI);

    assertThat(judgedByFew(commits))
        .filteredOn(reason -> reason.bound() == Bound.BACKEND_COMMIT_P99)
        .singleElement()
        .satisfies(reason -> assertThat(reason.status()).isEqualTo(Status.UNKNOWN))
        .satisfies(reason -> assertThat(reason.text()).contains("too few samples (63)"));
  }

  /** Judges commits of which few were enough to pass, beside quick fdatasyncs. */
  private static List<Reason> judgedByFew(Histogram commits) {
    Histogram fsync = LatencyRecorder.emptyHistogram();
    fsync.recordValueWithCount(MILLI, 1_000);
    DiskEvidence evidence =
        new DiskEvidence(
            LatencyProfile.watched(fsync, 0, 1),
            LatencyProfile.watched(commits, 0, 1),
            true,
            null,
            false,
            List.of(),
            StallHistory.NONE,
            7 * SECOND,
            List.of(),
            null,
            Map.of(Bound.WAL_FSYNC_P99, Status.OK, Bound.BACKEND_COMMIT_P99, Status.OK));

    return DiskJudge.judge(evidence, BOUNDS, ElectionTiming.DEFAULT, 3).reasons();
  }
}
