package io.etcdprobe.core.attribution.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.etcdprobe.core.finding.KeyGroup;
import io.etcdprobe.testing.Culprits;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyCounterTest {

  private static final long SECOND = 1_000_000_000L;

  private static byte[] key(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @Test
  void reportsAHeavilyWrittenKeyByNameAndOtherKeysAsAGroup() {
    KeyCounter counter = new KeyCounter();
    for (int i = 0; i < 50; i++) {
      counter.put(key("/registry/configmaps/kube-system/auth"), 300_000);
    }
    for (int i = 0; i < 450; i++) {
      counter.put(key("/registry/leases/kube-node-lease/node" + i), 400);
    }

    KeyActivity activity = counter.over(10 * SECOND);

    assertThat(activity.putsPerSecond()).isEqualTo(50);
    assertThat(activity.uncountedShare()).isZero();
    assertThat(activity.groups())
        .extracting(KeyGroup::name)
        .containsExactly("configmaps/kube-system/auth", "leases/kube-node-lease/*");
    assertThat(activity.largest(true).map(Culprits::flat))
        .hasValue(
            "configmaps/kube-system/auth: 5 puts/s of 300 kB, 0 deletes/s, 99% of bytes, 10% of"
                + " changes");
    assertThat(activity.largest(false).map(Culprits::flat))
        .get()
        .asString()
        .startsWith("leases/kube-node-lease/*: 45 puts/s of 440 B")
        .endsWith("90% of changes");
  }

  @Test
  void countsEveryWriteOfALargeValueAmongManySmallWritesToOtherKeys() {
    KeyCounter counter = new KeyCounter();
    for (int i = 0; i < 10_000; i++) {
      if (i % 1000 == 0) {
        counter.put(key("/registry/configmaps/shop/big"), 500_000);
      }
      counter.put(key("/registry/events/shop/e" + i), 100);
    }

    assertThat(counter.over(10 * SECOND).largest(true).map(Culprits::flat).orElseThrow())
        .startsWith("configmaps/shop/big: 1 puts/s of 500 kB, ");
  }

  @Test
  void countsEachKeyInOnlyOneGroup() {
    KeyCounter counter = new KeyCounter();
    for (int i = 0; i < 100; i++) {
      counter.put(key("/registry/pods/a/busy"), 1000);
      counter.put(key("/registry/pods/a/p" + i), 1000);
      counter.put(key("/registry/pods/b" + i + "/p"), 1000);
    }

    assertThat(counter.over(SECOND).groups())
        .extracting(group -> group.name() + " " + Math.round(group.putsPerSecond()))
        .containsExactlyInAnyOrder("pods/a/busy 100", "pods/a/* 100", "pods/* 100");
  }

  @Test
  void reportsDeleteRateForAGroupOfDeletedKeys() {
    KeyCounter counter = new KeyCounter();
    for (int i = 0; i < 60; i++) {
      counter.delete(key("/registry/events/default/e" + i));
    }
    counter.put(key("/registry/pods/a/b"), 10);

    KeyActivity activity = counter.over(2 * SECOND);

    assertThat(activity.deletesPerSecond()).isEqualTo(30);
    assertThat(activity.largest(false).map(Culprits::flat))
        .get()
        .asString()
        .startsWith("events/default/*: ")
        .contains("30 deletes/s", "98% of changes");
  }

  @Test
  void reportsNoKeyOrPrefixIfWritesAreSpreadEvenly() {
    KeyCounter counter = new KeyCounter();
    for (int i = 0; i < 100; i++) {
      counter.put(key("key" + i), 10);
    }

    assertThat(counter.over(SECOND).largest(true).map(Culprits::flat)).isEmpty();
    assertThat(new KeyCounter().over(SECOND).groups()).isEmpty();
  }

  /** Compares the result with exact counts, using far more keys than the counter can track. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  void countsAreNeverTooHighAndAreTooLowByAtMostTheReportedError(long seed) {
    Random random = new Random(seed);
    KeyCounter counter = new KeyCounter();
    Map<String, Double> exact = new HashMap<>();
    long all = 0;
    for (int i = 0; i < 60_000; i++) {
      // Many keys are written once, and a few keys are written often.
      int rank = (int) Math.min(1e9, 1 / Math.pow(random.nextDouble(), 1.0 + seed % 3));
      String name = "r" + rank % 7 + "/n" + rank % 50 + "/k" + rank;
      long size = 1 + random.nextInt(2000);
      byte[] key = key("/registry/" + name);
      counter.put(key, size);
      all += key.length + size;
      exact.merge(name, (double) key.length + size, Double::sum);
    }

    KeyActivity activity = counter.over(SECOND);

    assertThat(activity.uncountedShare()).isBetween(0.0, 0.008);
    double sum = 0;
    for (KeyGroup group : activity.groups()) {
      sum += group.bytesShare();
      if (!group.name().endsWith("/*")) {
        double share = exact.getOrDefault(group.name(), 0.0) / all;
        assertThat(group.bytesShare())
            .isLessThanOrEqualTo(share + 1e-9)
            .isCloseTo(share, within(activity.uncountedShare() + 1e-9));
      }
    }
    assertThat(sum).isLessThanOrEqualTo(1 + 1e-9);
    double total = all;
    exact.forEach((name, size) -> {
      if (size / total > 0.05 + activity.uncountedShare()) {
        assertThat(activity.groups()).extracting(KeyGroup::name).contains(name);
      }
    });
  }

  @Test
  void tracksALimitedNumberOfNamesForAMillionKeys() {
    HeavyHitters hitters = new HeavyHitters(100);
    for (int i = 0; i < 1_000_000; i++) {
      hitters.add("key" + i, 1);
      hitters.add("busy", i % 10 == 0 ? 1 : 0);
      assertThat(hitters.items().size()).isLessThanOrEqualTo(200);
    }

    assertThat(hitters.error()).isLessThanOrEqualTo(1_100_000 / 100);
    assertThat(hitters.weight("busy")).isBetween(100_000 - hitters.error(), 100_000L);
  }
}
