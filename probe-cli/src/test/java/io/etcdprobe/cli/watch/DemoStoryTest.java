package io.etcdprobe.cli.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.cli.ProbeProcess;
import java.time.Duration;
import java.util.NavigableMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks every screen of the demo. LiveScreenIT runs it in a terminal. */
class DemoStoryTest {

  private static final String REASON = "m3: etcd was stopped by a signal (SIGSTOP)";

  private static NavigableMap<Duration, String> screens;

  @BeforeAll
  static void draw() throws Exception {
    screens = Screens.ofDemo();
  }

  @Test
  void startsHealthyNamesTheMeasuredReasonAndEndsHealthy() {
    assertThat(screens.firstEntry().getValue()).startsWith("OK ").contains("In a moment");
    assertThat(screens.values()).anyMatch(screen -> screen.startsWith("CRITICAL  " + REASON));
    assertThat(screens.lastEntry().getValue()).startsWith("OK ").contains("ENDED     " + REASON);
  }

  @Test
  void saysThatTheMemberHasRecoveredOnlyWhenTheStatusIsOk() {
    assertThat(screens.values())
        .filteredOn(screen -> screen.contains("has recovered"))
        .hasSizeGreaterThan(3)
        .allMatch(screen -> screen.startsWith("OK "));
  }

  @Test
  void showsAllAdviceWithoutScrolling() throws Exception {
    assertThat(screens.values()).anyMatch(screen -> screen.contains("\nNext "));
    Screens.ofDemo(100)
        .forEach((time, tall) ->
            assertThat(screens.get(time))
                .as("the screen at %s", time)
                .startsWith(tall.substring(0, tall.indexOf("\n━━ Events")).stripTrailing()));
  }

  @Test
  void takesAbout45Seconds() {
    assertThat(DemoStory.playTime(DemoStory.START)).isZero();
    assertThat(DemoStory.playTime(screens.lastKey()))
        .isBetween(Duration.ofSeconds(40), Duration.ofSeconds(50));
  }

  @Test
  void printsTheWholeStoryInAPipe() {
    ProbeProcess.Result result = ProbeProcess.inside("demo");

    assertThat(result.status()).isZero();
    assertThat(result.out())
        .containsSubsequence("Z OK ", "Z CRITICAL " + REASON, "Z ENDED " + REASON, "Z OK ");
  }
}
