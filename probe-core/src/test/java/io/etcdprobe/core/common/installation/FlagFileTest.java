package io.etcdprobe.core.common.installation;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.text.Argument.Trusted;
import io.etcdprobe.core.common.text.Step;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FlagFileTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "MANIFEST|spec:~    - etcd~    - --quota-backend-bytes=1~    - --auth-token=hidden--a~ "
            + " value: hidden",
        "MANIFEST|    - etcd~    - --quota-backend-bytes~    - hidden",
        "VARIABLES|# hidden~ETCD_QUOTA_BACKEND_BYTES=1~PASSWORD='hidden hidden'",
        "VARIABLES|export ETCD_QUOTA_BACKEND_BYTES=1~ETCD_ROOT_PASSWORD=hidden",
        "VARIABLES|DAEMON_ARGS=\"--quota-backend-bytes 1 --auth-token hidden\"",
        "YAML|quota-backend-bytes: 1~discovery: https://example.org/hidden",
        "YAML|a:~  quota-backend-bytes: 1~  token: hidden"
      },
      ignoreLeadingAndTrailingWhitespace = false)
  void isEditedInTheSameWayWithoutItsValues(FlagFile.Syntax syntax, String text) {
    FlagFile file =
        new FlagFile(new Trusted("/etc/etcd"), syntax, text.replace('~', '\n'), Set.of());
    List<Flag> change = List.of(new Flag("quota-backend-bytes", "2"));

    assertThat(file.withoutValues().text()).doesNotContain("hidden");
    assertThat(file.withoutValues().edit(Step.of(""), change))
        .isEqualTo(file.edit(Step.of(""), change));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "    limits: {memory: 20Mi}\n",
        "    limits:\n      cpu: 200m\n      memory: 20Mi\n"
      })
  void removesOnlyTheLimitsEvenIfRunTwice(String limits, @TempDir Path directory) throws Exception {
    String manifest = "  resources:\n%s    requests:\n      cpu: 100m\n  name: etcd\n";
    Path path = Files.writeString(directory.resolve("etcd.yaml"), manifest.formatted(limits));
    List<String> command =
        new FlagFile(
                new Trusted(path.toString()),
                FlagFile.Syntax.MANIFEST,
                Files.readString(path),
                Set.of())
            .withoutValues()
            .removeLimits(Step.of(""))
            .orElseThrow()
            .command();

    for (int run = 0; run < 2; run++) {
      assertThat(new ProcessBuilder(command.subList(1, command.size())).start().waitFor()).isZero();
      assertThat(path).hasContent(manifest.formatted(""));
    }
  }
}
