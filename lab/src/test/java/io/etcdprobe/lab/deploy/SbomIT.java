package io.etcdprobe.lab.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.testing.Require;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class SbomIT {

  @Test
  void listsTheBundledJavaRuntime() throws Exception {
    Path home = Tool.distribution();
    Path file = home.resolve("sbom.cdx.json");
    Require.that(Files.exists(file), "the SBOM, which Maven does not generate offline");
    JsonNode sbom = new ObjectMapper().readTree(file.toFile());
    String running = Tool.run(home.resolve("runtime/bin/java").toString(), "-version").output();

    assertThat(sbom.get("components"))
        .filteredOn(component -> component.get("name").asText().equals("openjdk"))
        .singleElement()
        .satisfies(runtime -> {
          assertThat(running).contains("(build " + runtime.get("version").asText() + ")");
          assertThat(runtime.get("cpe").asText()).startsWith("cpe:2.3:a:oracle:openjdk:");
          assertThat(sbom.at("/dependencies/0/dependsOn")).contains(runtime.get("bom-ref"));
        });
    assertThat(sbom.at("/dependencies/0/ref")).isEqualTo(sbom.at("/metadata/component/bom-ref"));
  }
}
