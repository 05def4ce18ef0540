package io.etcdprobe.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.cli.EtcdProbe;
import io.etcdprobe.watch.trace.RecordedCommand;
import io.etcdprobe.watch.trace.Recorder;
import io.etcdprobe.watch.trace.Recording;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Tests how the options of a command become the settings of a recording, and back. */
class RecordedSettingTest {

  /** The settings that released versions have recorded. This list only grows. */
  private static final String RELEASED =
      "cacert canary-key cert context duration election-timeout endpoints format heartbeat-interval"
          + " history hold holder insecure-skip-tls-verify key kubeconfig local metrics-endpoints"
          + " move-leader namespace no-color no-discover no-hold no-keys no-writes nodes observe"
          + " password password-file purpose release server-name sidecar since timeout user verbose"
          + " wait";

  private static final Set<String> NEVER_RECORDED =
      Set.of("--trace", "--replay", "--output", "--redact", "--config", "--help", "--help-all");

  @TempDir Path scratch;

  @Test
  void knowsEverySettingThatWasEverRecorded() {
    assertThat(RELEASED.split(" ", -1)).allMatch(key -> RecordedSetting.of(key).isPresent());
  }

  @Test
  void hasOneSettingForEachOptionThatTouchesNoFile() {
    Set<String> options =
        Stream.of(
                parse("check"),
                parse("can-stop"),
                CommandSpec.forAnnotatedObject(new KubernetesOptions()))
            .flatMap(command -> command.options().stream())
            .filter(option -> !option.hidden())
            .map(OptionSpec::longestName)
            .filter(name -> !NEVER_RECORDED.contains(name))
            .collect(Collectors.toSet());

    assertThat(Stream.of(RecordedSetting.values()).map(RecordedSetting::option))
        .containsExactlyInAnyOrderElementsOf(options);
  }

  @Test
  void recordsDefaultsAndNoCredentials() throws Exception {
    Path file = scratch.resolve("trace");
    CommandSpec command =
        parse(
            "can-stop",
            "--trace=" + file,
            "--endpoints=http://me:hidden@a:1",
            "--endpoints=b:2",
            "--user=root:hidden",
            "--password=hidden",
            "--move-leader",
            "--wait=1m",
            "http://me:hidden@a:1");

    Objects.requireNonNull(RecordingOptions.of(command).recorder(command, false)).close(_ -> {});

    RecordedCommand recorded = new Recording(file, "999").command();
    assertThat(file).content().contains("\"observe\":\"35s\"").doesNotContain("hidden", "--");
    assertThat(recorded.given())
        .containsOnlyKeys("endpoints", "user", "password", "move-leader", "wait")
        .containsEntry("endpoints", "http://*@a:1,b:2")
        .containsEntry("move-leader", "true");
    assertThat(recorded.defaults()).containsEntry("release", "false").doesNotContainKey("wait");
  }

  @Test
  void convertsAnOldCommandLine() throws Exception {
    String entry =
        """
        ["command",{"version":"0.1.0","arguments":[0,"can-stop","--duration=9s","--release","--endpoints=a","--endpoints=b","--","m1"]}]
        """;
    CRC32 checksum = new CRC32();
    checksum.update(entry.getBytes(StandardCharsets.UTF_8));
    Path file =
        Files.writeString(
            scratch.resolve("trace"),
            "etcd-probe trace 1\n" + entry + "[\"end\"," + checksum.getValue() + "]\n");

    assertThat(RecordingOptions.arguments(new Recording(file, "999"), parse("can-stop", "-v")))
        .containsExactly(
            "can-stop", "--endpoints=a,b", "--observe=9s", "--release", "--verbose", "--", "m1");
  }

  @Test
  void replaysWithTheRecordedDefault() throws Exception {
    Path file = scratch.resolve("trace");
    Map<String, String> defaults = Map.of("observe", "7s");
    new Recorder(file, new RecordedCommand("0", "can-stop", false, Map.of(), defaults, List.of()))
        .close(_ -> {});
    CommandLine parser =
        EtcdProbe.parser()
            .setDefaultValueProvider(RecordingOptions.defaults(new Recording(file, "999")));

    CommandSpec command = parser.parseArgs("can-stop").subcommand().commandSpec();

    assertThat(command.findOption("--observe").<Duration>getValue()).hasSeconds(7);
  }

  private static CommandSpec parse(String... arguments) {
    return EtcdProbe.parser().parseArgs(arguments).subcommand().commandSpec();
  }
}
