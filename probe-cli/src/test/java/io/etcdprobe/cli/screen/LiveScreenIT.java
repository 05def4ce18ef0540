package io.etcdprobe.cli.screen;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.cli.Tmux;
import io.etcdprobe.testing.Concurrent;
import io.etcdprobe.testing.Nightly;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the live screen in tmux, using the demo recording instead of a cluster. */
class LiveScreenIT {

  private static final String VERDICT = "m3: etcd was stopped by a signal";

  /** The severity changes with each pause. */
  private static final String FIRST_LINE = "\\A(WARNING|CRITICAL)  " + VERDICT;

  @TempDir Path scratch;

  @Nightly
  @Concurrent
  @Test
  void showsTheDemosFaultAndHandlesScrollingResizingAndQuitting() throws Exception {
    try (Tmux terminal = new Tmux(scratch, "demo")) {
      String first =
          terminal.awaitScreen(
              "the fault",
              screen -> screen.startsWith("CRITICAL  " + VERDICT) && screen.contains("\nNext "));
      assertThat(first).contains("RECORDING", "LATENCY HISTORY", "▁", "\nImpact ");
      assertThat(terminal.run("capture-pane", "-p", "-e")).containsPattern("\u001b\\[31m[█×]");

      terminal.press("v");
      terminal.awaitText("more below");
      terminal.press("End");
      assertThat(terminal.awaitText("(end)"))
          .containsPattern(FIRST_LINE)
          .doesNotContain("\nDetail ");
      terminal.press("Up");
      terminal.awaitText("more below");
      terminal.press("Home");
      terminal.awaitText("\nDetail ");

      terminal.run("resize-window", "-x", "60", "-y", "18");
      String narrow =
          terminal.awaitScreen(
              "fewer columns",
              screen ->
                  screen.contains("FSYNC P99")
                      && !screen.contains("READ")
                      && screen.contains("q quit"));
      assertThat(narrow).containsPattern(FIRST_LINE);
      assertThat(narrow.lines().toList()).hasSize(18).last().asString().contains("q quit");

      terminal.press("q");
      assertRestored(terminal);
      assertThat(terminal.run("capture-pane", "-p", "-S", "-"))
          .contains(VERDICT, "etcd-probe check");
    }
  }

  @Nightly
  @Concurrent
  @Test
  void playsTheDemoToItsHealthyEnd() throws Exception {
    try (Tmux terminal = new Tmux(scratch, "demo")) {
      terminal.awaitText("Playing at 8x speed");

      assertRestored(terminal);
      assertThat(terminal.run("capture-pane", "-p", "-S", "-"))
          .contains("OK  All 3 members are healthy", "m3 has recovered");
    }
  }

  @Concurrent
  @Test
  void restoresTheTerminalOnSigterm() throws Exception {
    try (Tmux terminal = new Tmux(scratch, "demo")) {
      terminal.awaitText("MEMBER");
      assertThat(terminal.variable("alternate_on")).isEqualTo("1");

      terminal.terminate();
      assertRestored(terminal);
      assertThat(terminal.run("capture-pane", "-p", "-S", "-")).contains("MEMBER");
    }
  }

  private static void assertRestored(Tmux terminal) throws IOException {
    assertThat(terminal.awaitText("exit status"))
        .contains("restored, exit status 0")
        .doesNotContain("q quit");
    assertThat(terminal.variable("alternate_on")).isEqualTo("0");
    assertThat(terminal.variable("cursor_flag")).isEqualTo("1");
  }

  @Nightly
  @Concurrent
  @Test
  void printsPlainLinesAndLoadsNoTerminalWhenOutputIsAPipe() throws Exception {
    Path classes = scratch.resolve("classes");
    ProbeProcess.Result result =
        ProbeProcess.start(
                scratch, List.of("env", "_JAVA_OPTIONS=-Xlog:class+load:file=" + classes), "demo")
            .await();

    assertThat(result.status()).as(result.text()).isZero();
    assertThat(result.out())
        .startsWith("RECORDING")
        .contains("Z OK All 3 members are healthy", "Z CRITICAL " + VERDICT, "etcd-probe check")
        .doesNotContain("\u001b");
    assertThat(classes).content().contains("DemoCommand").doesNotContain("org.jline.terminal");
  }
}
