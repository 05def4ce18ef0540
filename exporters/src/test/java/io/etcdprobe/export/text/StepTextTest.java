package io.etcdprobe.export.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.text.Argument.Trusted;
import io.etcdprobe.core.common.text.Step;
import java.util.List;
import org.junit.jupiter.api.Test;

class StepTextTest {

  @Test
  void untrustedTextIsNeverAnOptionAnOperatorOrTheEndOfAQuote() {
    Step step =
        Step.run("Run", "echo")
            .value(new Trusted("cp-1"))
            .value(new Trusted("--help"))
            .value(new Trusted("a'b`c\\"))
            .value(new Trusted(";"))
            .value(new Trusted("|"))
            .value(new Trusted("$(id)"))
            .value(new Trusted("a=b c"))
            .value(new Trusted(""));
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
  void namesTheNodeOnWhichACommandMustRun() {
    assertThat(StepText.line(List.of(Step.check("See why", "m2"))))
        .isEqualTo("See why (on m2): `sudo etcd-probe check`");
  }
}
