package io.etcdprobe.core.common.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.core.common.json.Json;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StepTest {

  @Test
  void memberCannotPoseAsAllMembers() {
    assertThat(Step.check("Look", "each member").node()).isEqualTo(Where.Role.THAT_MEMBER);
  }

  @Test
  void storesItsNodeAsAString() throws IOException {
    ObjectMapper mapper = Json.withSteps();
    for (Where node : List.of(Where.Role.EACH_MEMBER, new Where.Named("m1"))) {
      Step step = Step.check("Look", node);
      String json = mapper.writeValueAsString(step);

      assertThat(mapper.readTree(json).path("node").textValue()).isEqualTo(node.text());
      assertThat(mapper.readValue(json, Step.class)).isEqualTo(step);
    }
  }

  @Test
  void fillsInAReportedValueAsOneWordAndOnlyForEtcdctl() {
    assertThat(
            Step.etcdctl("Fix", "member update ID --x=ID")
                .fillReported("ID", "-a --b")
                .etcdctlArguments())
        .containsExactly("member", "update", "?a --b", "--x=ID");
    assertThatIllegalStateException()
        .isThrownBy(() -> Step.run("End it", "kill ID").fillReported("ID", "1"));
  }

  @Test
  void doesNotTakeAValueForAPlaceholder() {
    Map<String, Argument> values =
        Map.of("USER", new Argument.Trusted("ETCDUSER_DIR"), "DIR", new Argument.Trusted("/USER"));

    assertThat(Step.run("Fix", "chown USER: DIR").fill(values).command())
        .containsExactly("chown", "ETCDUSER_DIR:", "/USER");
  }
}
