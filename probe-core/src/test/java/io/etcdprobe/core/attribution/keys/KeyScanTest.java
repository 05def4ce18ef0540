package io.etcdprobe.core.attribution.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.etcdprobe.core.watch.space.StoredData;
import io.etcdprobe.core.watch.space.StoredGroup;
import java.nio.charset.StandardCharsets;
import java.util.NavigableMap;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs scans against a sorted map that responds like etcd. */
class KeyScanTest {

  /** The size of each key with its value. */
  private final NavigableMap<String, Integer> store = new TreeMap<>();

  private @Nullable String kubernetes;
  private long walked;
  private long largestResponse;

  private StoredData scan(String prefix, int requests) {
    KeyScan scan = new KeyScan(prefix.getBytes(StandardCharsets.ISO_8859_1), kubernetes);
    for (int sent = 0; sent < requests || !scan.countedAll(); sent++) {
      KeyScan.Request next = scan.next();
      if (next == null) {
        break;
      }
      SortedMap<String, Integer> range =
          next.to().isEmpty() ? store.tailMap(next.from()) : store.subMap(next.from(), next.to());
      var entries =
          range.entrySet().stream()
              .limit(next.limit())
              .map(each -> new KeyScan.Entry(each.getKey(), each.getValue()))
              .toList();
      walked += range.size();
      largestResponse =
          Math.max(largestResponse, entries.stream().mapToLong(KeyScan.Entry::bytes).sum());
      scan.add(range.size(), entries);
    }
    return scan.result(1);
  }

  private void put(String prefix, int keys, int bytes) {
    Random names = new Random(prefix.hashCode());
    for (int i = 0; i < keys; i++) {
      store.put(prefix + Long.toHexString(names.nextLong()), bytes);
    }
  }

  static IntStream seeds() {
    return IntStream.range(0, 20);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void countsAnyKeysExactlyOrSaysThatItDidNot(int seed) {
    Random random = new Random(seed);
    kubernetes = seed % 3 == 0 ? "/a" : null;
    String alphabet = "//ab\0z\u0080\u00fe\u00ff\u00ff";
    for (int i = 0; i < 4000; i++) {
      StringBuilder key = new StringBuilder();
      random
          .ints(1 + random.nextInt(9), 0, alphabet.length())
          .forEach(at -> key.append(alphabet.charAt(at)));
      store.put(key.toString(), 10 + random.nextInt(seed % 2 == 0 ? 100 : 400_000));
    }
    StoredData all = scan("", 20_000);
    StoredData sample = scan("", 1 + 5 * seed);

    assertThat(all.readKeys()).isEqualTo(all.keys()).isEqualTo(store.size());
    assertThat(all.bytes()).isEqualTo(store.values().stream().mapToLong(each -> each).sum());
    assertThat(all.groups()).allMatch(group -> group.allCounted() && !group.estimated());
    assertThat(sample.keys()).isEqualTo(store.size());
    for (StoredGroup group : sample.groups()) {
      if (group.name().matches("[/abz]+\\*")) {
        String prefix = group.name().replace("*", "");
        var truth = store.subMap(prefix, prefix + "\u0100").values();
        assertThat(group.keys())
            .isBetween(group.allCounted() ? truth.size() : 0L, (long) truth.size());
        if (!group.estimated()) {
          assertThat(group.bytes()).isEqualTo(truth.stream().mapToLong(each -> each).sum());
        }
      }
    }
    assertThat(scan("\u00ff", 20_000).readKeys()).isEqualTo(store.tailMap("\u00ff").size());
  }

  @Test
  void groupsKubernetesKeysByResourceAndNamespace() {
    put("/registry/cert-manager.io/certificates/shop/", 1, 500);
    put("/registry/services/specs/shop/", 1, 400);
    put("/registry/minions/", 1, 300);
    put("/registry/secrets/shop/", 1, 200);
    put("secrets/shop/signing-key/", 1, 100);

    assertThat(scan("", 100).groups())
        .extracting(StoredGroup::name)
        .containsExactly(
            "certificates.cert-manager.io/*",
            "certificates.cert-manager.io/shop/*",
            "services/*",
            "services/shop/*",
            "nodes/*",
            "secrets/*",
            "secrets/shop/*",
            "secrets/*",
            "secrets/shop/*");
  }

  @Test
  void findsAFewLargeValuesBesideManySmallOnes() {
    for (int namespace = 0; namespace < 100; namespace++) {
      put("/registry/configmaps/team-" + namespace + "/", 10, 500);
      put("/registry/pods/team-" + namespace + "/", 50, 5000);
    }
    put("/registry/configmaps/team-57/dump-", 200, 1_000_000);
    put("/registry/events/team-3/", 200_000, 500);
    kubernetes = "/registry";
    StoredData stored = scan("", 500);

    assertThat(stored.largest().orElseThrow().name()).isEqualTo("configmaps/team-57/*");
    assertThat(stored.bytes()).isCloseTo(325_500_000L, withinPercentage(10));
    assertThat(stored.estimated()).isTrue();
    // Paging would have walked the index 500 times.
    assertThat(walked).isLessThan(10L * store.size());
  }

  @Test
  void namesNoPrefixUntilMostKeysAreGrouped() {
    put("/a/", 10, 500);
    put("/b/", 50_000, 500);

    assertThat(scan("", 1).grouped()).isFalse();
    assertThat(scan("", 1).largest()).isEmpty();
    assertThat(scan("", 100).largest().orElseThrow().name()).isEqualTo("/b/*");
  }

  @Test
  void readsLargeValuesOneAtATime() {
    put("/blobs/", 500, 1_000_000);

    assertThat(scan("", 50).bytes()).isEqualTo(500_000_000L);
    assertThat(largestResponse).isEqualTo(1_000_000);
  }
}
