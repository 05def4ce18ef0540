package io.etcdprobe.watch.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.ProcessExit;
import io.etcdprobe.core.finding.ProcessExit.Kind;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Watches from m1's node, and evaluates once per second. */
class ExitWatchTest {

  private static final ProcessExit KILLED = new ProcessExit(Kind.KILLED, 0);

  private final List<CompletableFuture<Optional<ProcessExit>>> requests = new ArrayList<>();
  private final ExitWatch watch =
      new ExitWatch(_ -> {
        requests.add(new CompletableFuture<>());
        return requests.getLast();
      });
  private long now;

  private List<ProcessExit> evaluate(boolean stopped, String... down) {
    List<Finding> findings =
        Stream.of(down)
            .map(name ->
                new Finding(
                    name,
                    Cause.MEMBER_DOWN,
                    Severity.WARNING,
                    Instant.EPOCH,
                    "",
                    List.of(),
                    List.of()))
            .toList();
    now += 1_000_000_000L;
    WatchReport report = WatchReport.unknown(Instant.EPOCH).judgedAgain(findings, List.of());
    return watch.addTo(report, "m1", stopped, now).findings().stream()
        .flatMap(each -> ProcessExit.of(each).stream())
        .toList();
  }

  @Test
  void asksNothingWhileItsMemberRuns() {
    evaluate(false);
    evaluate(false, "m2");

    assertThat(requests).isEmpty();
  }

  @Test
  void countsNewSocketsUntilTheMemberResponds() {
    for (long socket : new long[] {7, 7, 0, 8, 8, 9}) {
      watch.count(false, () -> socket == 0 ? OptionalLong.empty() : OptionalLong.of(socket));
      assertThat(evaluate(false, "m1")).isEmpty();
    }
    watch.count(false, () -> OptionalLong.of(10));
    assertThat(evaluate(false, "m1")).containsExactly(new ProcessExit(Kind.REPLACED, 1, 3));

    watch.count(true, OptionalLong::empty);
    assertThat(evaluate(false, "m1")).isEmpty();
  }

  @Test
  void countsOnlyTheRestartsSinceTheMemberWentAway() {
    evaluate(true);
    requests.getLast().complete(Optional.of(KILLED.after(40)));
    assertThat(evaluate(true, "m1")).containsExactly(KILLED);
    requests.getLast().complete(Optional.of(KILLED.after(43)));

    assertThat(evaluate(true, "m1")).containsExactly(KILLED.after(3));
  }

  @Test
  void doesNotWaitForARequestOrRepeatIt() {
    evaluate(true, "m1");

    assertThat(evaluate(true, "m1")).isEmpty();
    assertThat(requests).hasSize(1);
  }

  @Test
  void keepsAKillThatSystemdForgetsUntilTheMemberIsBack() {
    evaluate(true);
    requests.getLast().complete(Optional.of(KILLED));
    evaluate(true);
    requests.getLast().complete(Optional.of(new ProcessExit(Kind.RESTARTED, 1)));

    assertThat(evaluate(false, "m1", "m2")).containsExactly(KILLED);
    requests.getLast().complete(Optional.of(KILLED));
    evaluate(false);
    assertThat(evaluate(true, "m1")).isEmpty();
  }
}
