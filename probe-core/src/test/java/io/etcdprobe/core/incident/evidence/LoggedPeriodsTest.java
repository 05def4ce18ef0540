package io.etcdprobe.core.incident.evidence;

import static io.etcdprobe.core.incident.event.EventType.CONNECTION_CLOSED;
import static io.etcdprobe.core.incident.event.EventType.PEER_ACTIVE;
import static io.etcdprobe.core.incident.event.EventType.PEER_INACTIVE;
import static io.etcdprobe.core.incident.event.EventType.REFUSED;
import static io.etcdprobe.core.incident.event.EventType.STARTED;
import static io.etcdprobe.core.incident.event.EventType.STOPPED;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.timeline.MemberPeriod.State;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests lines that look as if a member were missing. m1's log covers 1,000 seconds. */
class LoggedPeriodsTest {

  private static final long SECOND = 1_000_000_000L;

  private final List<Event> events = new ArrayList<>();
  private final List<MemberCoverage> logs = new ArrayList<>(List.of(logUntil("m1", 1000)));

  private static MemberCoverage logUntil(String member, long second) {
    return MemberCoverage.ofLog(member, null, 0, second * SECOND);
  }

  private void log(long second, EventType type, String peer) {
    Event.Origin line = Event.Origin.line("m1.log", events.size() + 1L);
    long at = second * SECOND;
    events.add(Event.of(type, "m1", peer, at, at, 1, Double.NaN, Double.NaN, line));
  }

  /** Returns the times in which a member is in a state, such as {@code 10-40}. */
  private List<String> times(String member, State state) {
    return LoggedPeriods.of(events, logs).stream()
        .filter(each -> each.member().equals(member) && each.state() == state)
        .map(each -> each.from().getEpochSecond() + "-" + each.to().plusNanos(1).getEpochSecond())
        .toList();
  }

  @Test
  void takesAClosedConnectionForAnExitOnlyIfThePeerStaysAway() {
    log(1, PEER_ACTIVE, "m2");
    log(100, CONNECTION_CLOSED, "m2");
    log(200, CONNECTION_CLOSED, "m2");
    log(200, PEER_INACTIVE, "m2");
    log(220, PEER_ACTIVE, "m2");

    assertThat(times("m2", State.DOWN)).containsExactly("200-220");
  }

  @Test
  void showsNoLeaderOfAHostWhileItHadNoPower() {
    logs.set(0, logUntil("m1", 1000).absent(List.of(new TimeRange(100 * SECOND, 700 * SECOND))));
    log(1, PEER_ACTIVE, "m2");
    Event.Origin line = Event.Origin.line("m1.log", 2);
    events.add(
        Event.of(STARTED, "m1", "", 640 * SECOND, 700 * SECOND, 1, Double.NaN, Double.NaN, line));

    assertThat(times("m1", State.LED)).containsExactly("2-90");
  }

  @Test
  void missesAPeerWithoutPowerAlthoughItsConnectionsStayOpen() {
    logs.add(logUntil("m2", 1000).absent(List.of(new TimeRange(90 * SECOND, 130 * SECOND))));
    log(1, PEER_ACTIVE, "m2");
    log(100, EventType.UNREACHABLE, "m2");
    log(120, EventType.UNREACHABLE, "m2");
    log(135, PEER_ACTIVE, "m2");

    assertThat(times("m2", State.DOWN)).containsExactly("100-135");
  }

  @Test
  void doesNotTakeTheIdleLogOfAPeerBehindACutForAPowerLoss() {
    logs.add(logUntil("m2", 121));
    log(100, EventType.UNREACHABLE, "m2");
    log(120, EventType.UNREACHABLE, "m2");

    assertThat(times("m2", State.DOWN)).isEmpty();
  }

  @Test
  void ignoresAFailedProbeThatIsLoggedAfterThePeerIsBack() {
    log(100, PEER_ACTIVE, "m2");
    log(102, REFUSED, "m2");

    assertThat(times("m2", State.UNREACHABLE)).isEmpty();
  }

  @Test
  void doesNotKeepTheWriterDownIfTheLinesOfItsStartAreMissing() {
    log(100, STOPPED, "");
    log(500, PEER_ACTIVE, "m2");

    assertThat(times("m1", State.DOWN)).containsExactly("100-110");
    assertThat(times("m1", State.RUNNING)).containsExactly("0-100", "500-1000");
  }

  @Test
  void missesAPeerThatConnectsLateButNotOneThatJoinsMuchLater() {
    log(100, STOPPED, "");
    log(110, STARTED, "");
    log(111, PEER_ACTIVE, "m2");
    log(115, PEER_ACTIVE, "m3");
    log(900, PEER_ACTIVE, "m4");

    assertThat(times("m3", State.UNREACHABLE)).containsExactly("111-111");
    assertThat(times("m4", State.UNREACHABLE)).isEmpty();
  }

  @Test
  void separatesTwoRestartsOfAPeerInALogWithOnlyWarnings() {
    for (long restart : List.of(100L, 500L)) {
      log(restart, PEER_INACTIVE, "m2");
      log(restart + 5, REFUSED, "m2");
    }

    assertThat(times("m2", State.UNREACHABLE)).containsExactly("100-105", "500-505");
    assertThat(times("m2", State.RUNNING)).hasSize(2);
  }
}
