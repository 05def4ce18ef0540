package io.etcdprobe.cli.settings;

import static java.util.stream.Collectors.joining;

import io.etcdprobe.testing.Generated;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class SettingsTableTest {

  @Test
  void documentationListsEverySetting() throws IOException {
    Generated.assertPart(
        Path.of("../docs/reference/configuration.md"),
        "settings, made by SettingsTableTest",
        "| key | option | variable | default | meaning |\n|---|---|---|---|---|\n"
            + SidecarOptions.SETTINGS.stream().map(SettingsTableTest::row).collect(joining()));
  }

  private static String row(Setting<?> setting) {
    String range = setting.type().range();
    return "| `%s` | `%s` | `%s` | %s | %s%s%s |%n"
        .formatted(
            setting.key(),
            setting.option(),
            setting.variable(),
            setting.fallback() == null ? "" : "`" + setting.fallback() + "`",
            setting.meaning().replace("|", "\\|"),
            range.isEmpty() ? "" : " (" + range + ")",
            setting.fixed() ? ". A change needs a restart" : "");
  }
}
