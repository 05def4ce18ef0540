package io.etcdprobe.core.common.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.core.common.json.Json;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StepTest {

  @Test
  void memberCannotPoseAsAllMembers() {
    assertThat(Step.check("Look", "each member").node()).isEqualTo(Where.Role.THAT_MEMBER);
  }

  @Test
  void storesANameAsAStringAndARoleByItsKey() throws IOException {
    ObjectMapper mapper = Json.withSteps();
    for (Map.Entry<Where, String> node :
        Map.<Where, String>of(
                Where.Role.EACH_MEMBER,
                "{\"role\":\"each-member\"}",
                new Where.Named("each-member"),
                "\"each-member\"")
            .entrySet()) {
      Step step = Step.check("Look", node.getKey());
      String json = mapper.writeValueAsString(step);

      assertThat(mapper.readTree(json).path("node")).hasToString(node.getValue());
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
