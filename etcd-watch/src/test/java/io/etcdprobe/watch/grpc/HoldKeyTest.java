package io.etcdprobe.watch.grpc;

import static io.etcdprobe.watch.grpc.Asked.answer;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.availability.StopHold;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdMember;
import io.etcdprobe.testing.HighPriority;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.watch.access.Access;
import io.etcdprobe.watch.access.Credentials;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The cluster's only permission to stop a member, in a real etcd. */
@Timeout(180)
@HighPriority
class HoldKeyTest {

  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Instant UNTIL = Instant.parse("2030-01-01T00:00:00Z");

  @TempDir(factory = MemoryDirectory.class)
  Path directory;

  @Test
  void shouldBelongToOneHolderAndOneMemberUntilItIsGivenBack() throws Exception {
    EtcdBuild.onPath().require();
    Asked.silenceLoggers();
    StopHold first = new StopHold("a1", "m1", "first", UNTIL);
    StopHold second = new StopHold("a1", "m1", "second", UNTIL);
    StopHold another = new StopHold("a2", "m2", "first", UNTIL);
    StopHold longer = new StopHold("a1", "m1", "first", UNTIL.plusSeconds(60));
    try (EtcdMember etcd = EtcdMember.launch(EtcdBuild.onPath(), directory);
        GrpcThreads threads = new GrpcThreads()) {
      EtcdMember.awaitHealthy(etcd.url());
      MemberGrpc member =
          new MemberGrpc(etcd.endpoint(), Credentials.of(Access.PLAIN), Asked.PATIENT, threads);
      try (HoldKey key = new HoldKey(member)) {
        assertThat(answer(key.read())).isEmpty();
        assertThat(answer(key.take(first, MINUTE))).isEqualTo(first);
        assertThat(answer(key.take(second, MINUTE))).as("another holder").isEqualTo(first);
        assertThat(answer(key.take(another, MINUTE))).as("another member").isEqualTo(first);
        assertThat(answer(key.take(longer, MINUTE))).as("the same, prolonged").isEqualTo(longer);
        assertThat(answer(key.read())).contains(longer);
        // That of the hold, and the one before it was prolonged: refused holds leave none.
        assertThat(etcd.ctl("lease", "list")).contains("found 2 leases");
        assertThat(etcd.ctl("get", HoldKey.KEY, "-w=json")).contains("\"lease\":");

        assertThat(answer(key.release(first))).as("an older one").isFalse();
        assertThat(answer(key.release(longer))).isTrue();
        assertThat(answer(key.read())).isEmpty();

        etcd.ctl("put", HoldKey.KEY, "locked by hand");
        assertThat(answer(key.take(first, MINUTE)).holder()).isEqualTo("somebody");
        assertThat(answer(key.read())).map(StopHold::until).contains(Instant.MAX);
      }
    }
  }
}
