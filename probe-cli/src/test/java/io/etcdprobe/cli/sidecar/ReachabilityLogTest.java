package io.etcdprobe.cli.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.MemberReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReachabilityLogTest {

  private static final Map<String, String> NO_PUT = Map.of("put", "permission denied");
  private static final Map<String, String> NOTHING =
      Map.of("put", "nobody listens", "status", "nobody listens");

  private final List<String> lines = new ArrayList<>();
  private final NoticeLog log =
      new NoticeLog(
          line -> lines.add(line.substring(line.indexOf(": ") + 2)), () -> Instant.EPOCH, () -> 0);
  private final ReachabilityLog answering = new ReachabilityLog();

  private void look(int times, boolean reachable, Map<String, String> errors) {
    MemberReport member =
        new MemberReport(
            "m1",
            "1",
            "http://127.0.0.1:2379",
            "leader",
            reachable,
            "3.4.23",
            2,
            0,
            0,
            Map.of(),
            errors,
            null,
            null,
            null);
    for (int i = 0; i < times; i++) {
      answering.logChanges(List.of(member), log);
    }
    log.end();
  }

  @Test
  void logsPersistentRequestFailureOnce() {
    look(1, true, Map.of());
    look(ReachabilityLog.FAILURE_THRESHOLD - 1, true, NO_PUT);
    assertThat(lines).containsExactly("m1 (http://127.0.0.1:2379) is reachable");

    look(2 * ReachabilityLog.FAILURE_THRESHOLD, true, NO_PUT);
    look(2, true, Map.of());

    assertThat(lines)
        .containsExactly(
            "m1 (http://127.0.0.1:2379) is reachable",
            "m1 (http://127.0.0.1:2379): put failed: permission denied",
            "m1 (http://127.0.0.1:2379): put works again");
  }

  @Test
  void doesNotLogTransientRequestFailure() {
    for (int i = 0; i < 3; i++) {
      look(ReachabilityLog.FAILURE_THRESHOLD - 1, true, NO_PUT);
      look(1, true, Map.of());
    }

    assertThat(lines).containsExactly("m1 (http://127.0.0.1:2379) is reachable");
  }

  @Test
  void doesNotLogRequestFailuresOfUnreachableMember() {
    look(1, true, Map.of());
    look(4 * ReachabilityLog.FAILURE_THRESHOLD, false, NOTHING);
    look(3, true, Map.of());

    assertThat(lines)
        .containsExactly(
            "m1 (http://127.0.0.1:2379) is reachable",
            "m1 (http://127.0.0.1:2379) is unreachable: nobody listens",
            "m1 (http://127.0.0.1:2379) is reachable again");
  }
}
