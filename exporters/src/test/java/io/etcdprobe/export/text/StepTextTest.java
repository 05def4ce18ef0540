package io.etcdprobe.export.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.text.Etcdctl;
import io.etcdprobe.core.common.text.Step;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StepTextTest {

  @Test
  void untrustedTextIsNeverAnOptionAnOperatorOrTheEndOfAQuote() {
    Step step =
        Step.run("Run", "echo")
            .value("cp-1")
            .value("--help")
            .value("a'b`c\\")
            .value(";")
            .value("|")
            .value("$(id)")
            .value("a=b c")
            .value("");
    assertThat(StepText.command(step.command()))
        .isEqualTo("echo cp-1 '?-help' 'a?b?c?' '?' '?' '$(id)' a='b c' ''");
  }

  @Test
  void printsAConstantCommandAsItWasWritten() {
    String command = "ss -ti 'dport = :2380' 2>/dev/null | sort; df -h && top";
    assertThat(StepText.command(Step.run("Run", command).command())).isEqualTo(command);
  }

  @Test
  void marksOnlyCommandsWithBackticks() {
    assertThat(
            StepText.line(
                List.of(Step.of("Stop `reboot`."), Step.run("Look", "top"), Step.of("Wait."))))
        .isEqualTo("Stop 'reboot'. Look: `top`. Wait.");
  }

  @Test
  void asksForTlsFlagsOnceIfTheCertificatesAreUnknown() {
    List<Step> steps =
        List.of(
            Etcdctl.step("Plain", "http://a", "defrag"),
            Etcdctl.step("First", "https://a", "defrag"),
            Etcdctl.step("Then", "https://a", "alarm disarm"));
    assertThat(StepText.line(Etcdctl.withCertificates(steps, Map.of())))
        .contains("Plain: ", "First (add your TLS flags): ", "Then: ");
  }
}
