package io.etcdprobe.cli.canstop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.availability.MemberAvailability;
import io.etcdprobe.core.availability.ServingState;
import io.etcdprobe.core.availability.StopAnswer;
import io.etcdprobe.core.availability.StopPurpose;
import io.etcdprobe.core.availability.StopVerdict;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.finding.WatchStatus;
import io.etcdprobe.core.sidecar.SidecarVerdict;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * The answers of a sidecar beside m4, which joins the cluster, by a clock that the waiting moves.
 */
class SidecarAnswerTest {

  private long seconds;

  /** From when on the cluster lists m4 by its name. */
  private long namedAt = Long.MAX_VALUE;

  /** Whether the list of members was read. If not, they have only their identifiers. */
  private boolean listed = true;

  private final List<String> progress = new ArrayList<>();

  private final CountDownLatch stop =
      new CountDownLatch(1) {
        @Override
        public boolean await(long timeout, TimeUnit unit) {
          seconds += unit.toSeconds(timeout);
          return getCount() == 0;
        }
      };

  private static MemberAvailability member(String id, String name) {
    return new MemberAvailability(
        name,
        id,
        List.of("http://10.0.0." + id + ":2380"),
        false,
        id.equals("1"),
        ServingState.SERVING,
        null,
        "3.5.30",
        null,
        null,
        null);
  }

  private SidecarVerdict latest() {
    boolean named = seconds >= namedAt;
    ClusterAvailability cluster =
        new ClusterAvailability(
            true,
            List.of(
                member("1", listed ? "m1" : "1"),
                member("2", listed ? "m2" : "2"),
                member("3", listed ? "m3" : "3"),
                member("4", named ? "m4" : listed ? "http://10.0.0.4:2380" : "4")),
            true,
            List.of());
    return new SidecarVerdict(
        named ? "m4" : "",
        new WatchReport(
            Instant.EPOCH.plusSeconds(seconds),
            WatchStatus.OK,
            new WatchReport.Cluster("c", 2, "m1", 4, 0, 3, 0),
            List.of(),
            List.of(),
            List.of(),
            null,
            cluster));
  }

  private StopAnswer ask(@Nullable String member, Duration patience) throws Exception {
    return new SidecarAnswer(
            this::latest,
            () -> seconds * 1_000_000_000L,
            member,
            StopPurpose.parse("restart"),
            patience)
        .get(answer -> progress.add(StopText.line(answer)), stop);
  }

  @Test
  void shouldWaitForTheNameOfAMemberThatHasJustJoined() throws Exception {
    namedAt = 6;

    StopAnswer answer = ask("m4", Duration.ZERO);

    assertThat(answer.member()).isEqualTo("m4");
    assertThat(answer.verdict()).isEqualTo(StopVerdict.YES);
    assertThat(seconds).isEqualTo(6);
    assertThat(progress)
        .containsOnly("unknown: m4: a member that has only just joined has no name yet");
  }

  @Test
  void shouldNotCallANameWrongBeforeAnyNameIsKnown() throws Exception {
    listed = false;

    assertThat(StopText.line(ask("m1", Duration.ZERO)))
        .startsWith("unknown: m1: the cluster's list of members is not available");
  }

  @Test
  void shouldWaitForTheNameOfItsOwnMember() throws Exception {
    namedAt = 6;

    assertThat(ask(null, Duration.ZERO).member()).isEqualTo("m4");
  }

  @Test
  void shouldNotWaitLongForAMemberThatIsNone() {
    assertThatThrownBy(() -> ask("m7", Duration.ZERO))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("'m7' is no member");
    assertThat(seconds).isEqualTo(10);

    namedAt = 0;
    assertThatThrownBy(() -> ask("m7", Duration.ofMinutes(5))).hasMessageContaining("is no member");
    assertThat(seconds).as("all have a name").isEqualTo(10);
  }

  @Test
  void shouldAnswerAtOnceForAnotherMember() throws Exception {
    assertThat(ask("m2", Duration.ZERO).verdict()).isEqualTo(StopVerdict.YES);
    assertThat(seconds).isZero();
  }

  @Test
  void shouldEndWhenItIsInterrupted() throws Exception {
    stop.countDown();

    assertThat(ask("m4", Duration.ofMinutes(5)).verdict()).isEqualTo(StopVerdict.UNKNOWN);
  }
}
