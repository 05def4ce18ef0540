package io.etcdprobe.watch.live.polling;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class QuietPeriodTest {

  private final AtomicLong clock = new AtomicLong(Long.MAX_VALUE - QuietPeriod.AFTER_NANOS);
  private final QuietPeriod quiet = new QuietPeriod(clock::get, QuietPeriod.AFTER_NANOS);

  private void easeAfterAWhile() {
    clock.addAndGet(QuietPeriod.AFTER_NANOS + 1);
    assertThat(quiet.ease()).isTrue();
  }

  private boolean disturbedBy(Finding... findings) {
    AtomicInteger woken = new AtomicInteger();
    Runnable waking = woken::incrementAndGet;
    quiet.add(waking);
    easeAfterAWhile();
    quiet.found(List.of(findings));
    quiet.remove(waking);
    return woken.get() > 0;
  }

  @Test
  void speedsUpPollingWhenAProblemIsNewOrIsAtLeastAWarning() {
    Finding info = finding("m1", Severity.INFO);
    Finding urgent = finding("m1", Severity.WARNING);

    assertThat(disturbedBy()).isFalse();
    assertThat(disturbedBy(info)).as("a new finding").isTrue();
    assertThat(disturbedBy(info)).as("a known finding").isFalse();
    assertThat(disturbedBy(info, finding("m2", Severity.INFO)))
        .as("a finding for another member")
        .isTrue();
    assertThat(disturbedBy(info)).as("a finding has cleared").isFalse();
    assertThat(disturbedBy(urgent)).as("a finding has become more severe").isTrue();
    assertThat(disturbedBy(urgent)).as("still urgent").isTrue();
  }

  @Test
  void wakesPollingThreadsOnlyIfPollingWasSlowedDown() {
    AtomicInteger woken = new AtomicInteger();
    quiet.add(woken::incrementAndGet);

    quiet.disturb();
    assertThat(woken).hasValue(0);

    easeAfterAWhile();
    quiet.disturb();
    quiet.disturb();
    assertThat(woken).hasValue(1);
  }

  @Test
  void slowsDownPollingAfter30sWithoutAnythingUnusual() {
    clock.addAndGet(QuietPeriod.AFTER_NANOS);
    assertThat(quiet.ease()).isFalse();
    clock.incrementAndGet();
    assertThat(quiet.ease()).isTrue();
    quiet.disturb();
    assertThat(quiet.ease()).isFalse();
  }

  @Test
  void doesNotSlowDownPollingAtStartup() {
    assertThat(quiet.at(clock.get())).isFalse();
    assertThat(quiet.at(clock.get() + 2 * QuietPeriod.AFTER_NANOS)).isTrue();
    assertThat(
            new QuietPeriod(clock::get, QuietPeriod.NEVER)
                .at(clock.get() + 2 * QuietPeriod.AFTER_NANOS))
        .isFalse();
  }

  private static Finding finding(String member, Severity severity) {
    return new Finding(member, Cause.DISK_SLOW, severity, Instant.EPOCH, "", List.of(), List.of());
  }
}
