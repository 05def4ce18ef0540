package io.etcdprobe.watch.live.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.attribution.keys.KeyActivity;
import io.etcdprobe.core.attribution.keys.KeyCounter;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.fact.QuotaForecast;
import io.etcdprobe.testing.Culprits;
import io.etcdprobe.testing.Steps;
import io.etcdprobe.watch.live.timer.ScriptedClock;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class KeysOnDemandTest {

  private static final URI MEMBER = URI.create("http://10.0.0.1:2379");
  private static final long SECOND = 1_000_000_000L;

  private final ScriptedClock clock = new ScriptedClock();
  private final List<URI> watchedEndpoints = new ArrayList<>();
  private String written = "/registry/configmaps/kube-system/auth";
  private int valueBytes = 300_000;
  private boolean refuses;
  private boolean hangs;

  private final KeysOnDemand keys = new KeysOnDemand(clock, this::watch, true);

  private ReadResult<KeyActivity> watch(URI endpoint, long nanos) throws InterruptedException {
    watchedEndpoints.add(endpoint);
    long start = clock.nanoTime();
    if (refuses) {
      return ReadResult.failed(start, start, new ReadError(ReadError.Kind.FORBIDDEN, "no"));
    }
    clock.sleep(hangs ? 1000 * SECOND : nanos);
    KeyCounter counter = new KeyCounter();
    for (int i = 0; i < 10 && !written.isEmpty(); i++) {
      counter.put(written.getBytes(StandardCharsets.UTF_8), valueBytes);
    }
    return ReadResult.answered(start, clock.nanoTime(), counter.over(nanos));
  }

  private static Finding finding(Cause cause, String text, String metric) {
    return new Finding(
        "m1",
        cause,
        Severity.WARNING,
        Instant.EPOCH,
        text,
        List.of(new Evidence(metric, 1, "metric")),
        List.of(Step.of("advice")));
  }

  private static Finding growing(Instant since, double bytesPerSecond) {
    Evidence growth = new Evidence(QuotaForecast.GROWTH_KEY, bytesPerSecond, "metric");
    return new Finding(
        "m1",
        Cause.QUOTA,
        Severity.WARNING,
        since,
        "it grows",
        List.of(growth),
        List.of(Step.of("advice")));
  }

  private static final Finding QUOTA = growing(Instant.EPOCH, 1.6e6);
  private static final Finding NO_SPACE =
      finding(Cause.ALARM, "the alarm NOSPACE is raised", "nospace_alarms");

  private Instant now() {
    return clock.instant();
  }

  private List<String> texts(Finding... findings) {
    return keys.addTo(List.of(findings), now()).stream()
        .map(found -> (found.text() + " " + Culprits.flat(found)).strip())
        .toList();
  }

  @Test
  void findingNamesMostWrittenKeyEvenIfKeysWereSampledBeforeItWasReported() {
    keys.look(Set.of(Cause.QUOTA), MEMBER);
    clock.run(3 * SECOND);

    String named =
        " keys configmaps/kube-system/auth: 5 puts/s of 300 kB, 0 deletes/s, 100% of bytes, 100% of"
            + " changes";
    assertThat(texts(QUOTA, NO_SPACE))
        .containsExactly("it grows" + named, "the alarm NOSPACE is raised" + named);
  }

  @Test
  void delaysNewNonCriticalFindingUntilWrittenKeysAreSampled() {
    Finding fresh = growing(now(), 1.6e6);
    Finding critical =
        new Finding("m2", Cause.QUOTA, Severity.CRITICAL, now(), "full", List.of(), List.of());
    keys.look(Set.of(Cause.QUOTA), MEMBER);
    clock.run(SECOND);

    assertThat(texts(fresh, critical)).containsExactly("full");
    assertThat(texts(finding(Cause.ALARM, "old", "alarms"))).containsExactly("old");

    clock.run(2 * SECOND);
    assertThat(texts(fresh).getFirst()).startsWith("it grows keys ");
  }

  @Test
  void reportsFindingWithoutMostWrittenKeysWhenKeyWatchHangs() {
    hangs = true;
    Finding fresh =
        new Finding("m1", Cause.QUOTA, Severity.WARNING, now(), "it grows", List.of(), List.of());
    keys.look(Set.of(Cause.QUOTA), MEMBER);
    clock.run(5 * SECOND);
    assertThat(texts(fresh)).isEmpty();

    clock.run(2 * SECOND);
    assertThat(texts(fresh)).containsExactly("it grows");
  }

  @Test
  void doesNotNameMostWrittenKeysInUnrelatedFindings() {
    keys.look(Set.of(Cause.QUOTA), MEMBER);
    clock.run(3 * SECOND);

    Finding[] others = {
      finding(Cause.ALARM, "the alarm CORRUPT is raised", "corrupt_alarms"),
      finding(Cause.OPEN_FILES, "95% of its file descriptors are used", "descriptors_used_ratio"),
      finding(Cause.DISK_SLOW, "slow", "seconds")
    };
    assertThat(keys.addTo(List.of(others), now())).containsExactly(others);
  }

  @Test
  void samplesKeysAtMostEveryFiveMinutesAndOnlyIfWritesMayExplainAProblem() {
    for (int second = 0; second < 100; second++) {
      keys.look(Set.of(Cause.DISK_SLOW), MEMBER);
      clock.run(SECOND);
    }
    assertThat(watchedEndpoints).isEmpty();

    for (int second = 0; second < 1000; second++) {
      keys.look(Set.of(Cause.DISK_SLOW, Cause.OVERLOAD), MEMBER);
      clock.run(SECOND);
    }
    assertThat(watchedEndpoints).containsExactly(MEMBER, MEMBER, MEMBER, MEMBER);
  }

  @Test
  void remembersKeysWrittenBeforeQuotaWasReached() {
    keys.look(Set.of(Cause.QUOTA), MEMBER);
    clock.run(TimeUnit.MINUTES.toNanos(6));
    assertThat(texts(QUOTA).getFirst()).contains("keys configmaps/");
    written = "";
    keys.look(Set.of(Cause.ALARM), MEMBER);
    clock.run(3 * SECOND);

    assertThat(texts(NO_SPACE).getFirst()).contains("keys configmaps/");

    clock.run(TimeUnit.MINUTES.toNanos(6));
    assertThat(texts(NO_SPACE)).containsExactly("the alarm NOSPACE is raised");
  }

  @Test
  void doesNotNameKeysWhoseWritesAreTooSmallToExplainDatabaseGrowth() {
    valueBytes = 2600; // At 5 writes/s, this is 13 kB/s, far less than the growth below.
    Finding growing = growing(now(), 454_000);
    for (int second = 0; second < 200; second++) {
      keys.look(Set.of(Cause.QUOTA), MEMBER);
      clock.run(SECOND);
      assertThat(texts(growing, NO_SPACE)).noneMatch(text -> text.contains("keys"));
    }
    assertThat(watchedEndpoints).as("one more sample after the growth was measured").hasSize(2);
  }

  @Test
  void doesNotNameMostWrittenKeysWhenNoDatabaseGrowthWasMeasured() {
    keys.look(Set.of(Cause.QUOTA), MEMBER);
    clock.run(3 * SECOND);

    assertThat(texts(finding(Cause.QUOTA, "85% full", "db_bytes"))).containsExactly("85% full");
  }

  @Test
  void samplesKeysAgainWhenLastSampleIsFromBeforeDatabaseGrowth() {
    keys.look(Set.of(Cause.OVERLOAD), MEMBER);
    clock.run(100 * SECOND);
    written = "/registry/configmaps/shop/flood";
    Finding growing = growing(now(), 1.6e6);

    assertThat(texts(growing)).as("waits for the new sample").isEmpty();
    clock.run(3 * SECOND);
    assertThat(texts(growing).getFirst()).contains("keys configmaps/shop/flood");
  }

  @Test
  void doesNotNameKeysThatWereSampledBeforeOverloadStarted() {
    Finding first =
        new Finding("m1", Cause.OVERLOAD, Severity.WARNING, now(), "a", List.of(), List.of());
    keys.look(Set.of(Cause.OVERLOAD), MEMBER);
    clock.run(100 * SECOND);
    Finding later =
        new Finding("m2", Cause.OVERLOAD, Severity.WARNING, now(), "b", List.of(), List.of());

    assertThat(texts(first).getFirst()).contains("keys");
    assertThat(texts(later)).containsExactly("b");
  }

  @Test
  void advisesGrantingReadPermissionWhenWatchIsDenied() {
    refuses = true;
    keys.look(Set.of(Cause.QUOTA), MEMBER);
    clock.run(SECOND);

    assertThat(Steps.flat(keys.addTo(List.of(QUOTA), now()).getFirst().advice()))
        .isEqualTo("advice To see which keys cause this, let etcd-probe's user read all keys.");
  }
}
