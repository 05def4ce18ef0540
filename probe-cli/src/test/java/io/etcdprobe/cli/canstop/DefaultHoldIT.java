package io.etcdprobe.cli.canstop;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.cli.ProbeProcess.Result;
import io.etcdprobe.testing.Concurrent;
import io.etcdprobe.testing.EtcdCluster;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Nightly;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the hold that a yes takes without any option, on real clusters. */
class DefaultHoldIT {

  @TempDir(factory = MemoryDirectory.class)
  Path data;

  private static Result ask(String endpoints, String... words) {
    return ProbeProcess.inside(
        Stream.concat(
                Stream.of("can-stop", "--observe=0s", "--format=json", "--endpoints=" + endpoints),
                Stream.of(words))
            .toArray(String[]::new));
  }

  private static void assertHeldFor(String member, Result refused) throws IOException {
    assertThat(refused.status()).as(refused.out()).isEqualTo(2);
    assertThat(refused.json().at("/hold/name").asText()).isEqualTo(member);
  }

  @Nightly
  @Concurrent
  @Test
  void onlyOneOfTwoCallersGetsAYesUntilItsMemberIsBack() throws Exception {
    try (EtcdCluster cluster = new EtcdCluster(data, 3);
        ExecutorService callers = Executors.newCachedThreadPool()) {
      cluster.lead(2);
      Future<Result> first = callers.submit(() -> ask(cluster.url(0), "m1", "--wait=20s"));
      Future<Result> second = callers.submit(() -> ask(cluster.url(1), "m2", "--wait=20s"));

      assertThat(List.of(first.get().status(), second.get().status()))
          .containsExactlyInAnyOrder(0, 2);
      int stopped = first.get().status() == 0 ? 0 : 1;
      assertHeldFor(cluster.member(stopped).name(), (stopped == 0 ? second : first).get());

      cluster.member(stopped).kill();
      cluster.member(stopped).restart();
      String other = cluster.member(1 - stopped).name();
      Result next = ask(cluster.endpoints(), other, "--wait=2m");

      assertThat(next.status()).as(next.out()).isZero();
      assertHeldFor(other, ask(cluster.endpoints(), "m3"));
    }
  }

  @Nightly
  @Concurrent
  @Test
  void endsWhenTheMemberHasBeenDefragmented() throws Exception {
    try (EtcdCluster cluster = new EtcdCluster(data, 3)) {
      assertThat(ask(cluster.endpoints(), "m1", "--purpose=defrag", "--wait=1m").status()).isZero();
      assertHeldFor("m1", ask(cluster.endpoints(), "m2", "--purpose=defrag"));

      cluster.member(0).ctl("defrag");

      assertThat(ask(cluster.endpoints(), "m2", "--purpose=defrag", "--wait=1m").status()).isZero();
    }
  }

  @Nightly
  @Concurrent
  @Test
  void endsWhenTheMemberHasBeenRemoved() throws Exception {
    try (EtcdCluster cluster = new EtcdCluster(data, 4)) {
      cluster.lead(0);
      assertThat(ask(cluster.url(0), "m4", "--purpose=remove", "--wait=1m").status()).isZero();
      assertHeldFor("m4", ask(cluster.url(0), "m2"));

      cluster.member(0).ctl("member", "remove", cluster.member(3).id());

      Result next = ask(cluster.url(0), "m2", "--wait=2m");
      assertThat(next.status()).as(next.out()).isZero();
    }
  }

  @Nightly
  @Concurrent
  @Test
  void storesNothingWithoutAHoldOrWithoutWrites() throws Exception {
    try (EtcdCluster cluster = new EtcdCluster(data, 3)) {
      Result asked = ask(cluster.endpoints(), "m1", "--no-hold", "--wait=1m");
      Result readOnly = ask(cluster.endpoints(), "m2", "--no-writes", "--wait=1m");

      assertThat(List.of(asked.status(), readOnly.status())).containsOnly(0);
      assertThat(readOnly.out()).contains("no hold was taken");
      assertThat(cluster.member(0).ctl("get", "", "--from-key")).isBlank();
    }
  }
}
