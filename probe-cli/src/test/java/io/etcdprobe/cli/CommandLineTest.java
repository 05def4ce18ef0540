package io.etcdprobe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.cli.ProbeProcess.Result;
import io.etcdprobe.cli.settings.ClusterOptions;
import io.etcdprobe.cli.settings.Settings;
import io.etcdprobe.core.common.timing.ElectionTiming;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/**
 * Checks the option aliases that the command line accepts, and the hints that it prints for invalid
 * input.
 */
class CommandLineTest {

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "check -w json|check --format=json",
        "check -wjson|check --format=json",
        "check --write-out=table|check --format=text",
        "top --write-out simple|top --format=text",
        "check --json|check --format=json",
        "check -o json|check --format=json",
        "top -ojson|top --format=json",
        "disk --output=json .|disk --format=json .",
        "disk -o ./json|disk --output=./json",
        "check --endpoint a:1 --cluster|check --endpoints=a:1",
        "watch --cluster=false|watch --no-discover",
        "can-stop --cluster m1|can-stop m1",
        "check --command-timeout 5s|check --timeout=5s",
        "check --dial-timeout=1m --command-timeout 5s|check --timeout=1m",
        "--endpoints a:1 --cacert=c -w json check -v|check --endpoints=a:1 --cacert=c --format=json"
            + " --verbose",
        "--user watch --insecure-skip-tls-verify top|top --user=watch --insecure-skip-tls-verify",
        "preflight --token-file t listen|preflight listen --token-file=t"
      })
  void replacesOptionAliasesAndMovesOptionsAfterTheCommandName(String given, String canonical) {
    assertThat(parsed(given)).isEqualTo(parsed(canonical));
  }

  private static List<String> parsed(String line) {
    CommandLine command =
        EtcdProbe.parser().parseArgs(line.split(" ", -1)).asCommandLineList().getLast();
    return command.getParseResult().matchedArgs().stream()
        .map(argument -> command.getCommandName() + " " + argument + " " + argument.typedValues())
        .toList();
  }

  @Test
  void treatsWordsAfterTwoDashesAsOperands() {
    assertThat(
            EtcdProbe.parser()
                .parseArgs("explain", "-", "--", "-w", "--help")
                .subcommand()
                .matchedPositional(0)
                .originalStringValues())
        .containsExactly("-", "-w", "--help");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "wacth|unknown command 'wacth'. Did you mean 'watch'?",
        "canstop m1|unknown command 'canstop'. Did you mean 'can-stop'?",
        "status|unknown command 'status'. Did you mean 'check'?",
        "--endpoints a:1 endpoint health|unknown command 'endpoint'. Did you mean 'check'?",
        "preflight rnu|unknown command 'rnu'. Did you mean 'run'?",
        "manual man|unknown command 'manual'. See: etcd-probe --help",
        "completion fish|SHELL: invalid value 'fish'. Use bash or zsh.",
        "help wacth|unknown command 'wacth'. Did you mean 'watch'?",
        "disk -o html .|--output needs a file name, such as result.html",
        "watch -o html|unknown option '-o'. To save a result, run: etcd-probe check --output FILE",
        "--cacrt a check|unknown option '--cacrt'. Did you mean '--cacert'?",
        "check -w|-w needs a value: -w FORMAT",
        "preflight run --members|--members needs a value: --members HOST,...",
        "put a b|unknown command 'put'. See: etcd-probe --help",
        "--endpoints a:1|missing command. Example: sudo etcd-probe check",
        "can-stop --duration 10s|unknown option '--duration'. Did you mean '--observe'?",
        "top --duration 10s|unknown option '--duration'. Did you mean '--scan-time'?",
        "check --from soon|--from: 'soon' is not a time. Use a value such as 2026-12-01T06:30,"
            + " 06:30 or 3h (ago).",
        "check --since 2999-01-01|--since: '2999-01-01' is not in the last year. Use a"
            + " value such as 3h (ago).",
        "check --from 1999-01-01T06:30|--from: '1999-01-01T06:30' is not in the last year."
            + " Use a value such as 3h (ago).",
        "disk --for 10s .|unknown option '--for'. Did you mean '--duration'?",
        "can-stop --for defrag|unknown option '--for'. Did you mean '--purpose'?",
        "disk -output=x|unknown option '-output'. Did you mean '--output'?",
        "check --cacrt ca.crt|unknown option '--cacrt'. Did you mean '--cacert'?",
        "check --why|unknown option '--why'. See: etcd-probe check --help",
        "check -x|unknown option '-x'. See: etcd-probe check --help",
        "watch --once|unknown option '--once'. For a single result, run: etcd-probe check",
        "top --cluster|unknown option '--cluster'. List all members in --endpoints instead.",
        "check -w jsno|--format: invalid value 'jsno'. Did you mean 'json'?",
        "check -o yaml|--format: invalid value 'yaml'. Use text, json, nagios or npd.",
        "disk -o a.md .|--output a.md names no format. Use a file name that ends in .html or .json",
        "disk --pattern etdc|--pattern: invalid value 'etdc'. Did you mean 'etcd'?",
        "can-stop m1 --purpose=defarg|--purpose: invalid value 'defarg'. Did you mean 'defrag'?",
        "completion bsah|SHELL: invalid value 'bsah'. Did you mean 'bash'?",
        "check 10.0.0.1:2379|unexpected argument '10.0.0.1:2379'. Did you mean '--endpoints"
            + " 10.0.0.1:2379'?",
        "check --cacert --cert a|--cacert needs a value: --cacert FILE",
        "check --json -w text|--format is given twice. Remove one.",
        "check --dial-timeout 5|--dial-timeout: '5' has no unit. Use 5s or 5ms.",
        "--endpoints a:1 sidecar|sidecar must come first. Put the options after it: etcd-probe"
            + " sidecar OPTIONS"
      })
  void printsOneLineThatSuggestsHowToFixAnInvalidCommand(String given, String message) {
    assertThat(ProbeProcess.inside(given.split(" ", -1)))
        .isEqualTo(new Result(3, "", "etcd-probe: " + message + "\n"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--pasword hunter2 check",
        "--pasword=hunter2 check",
        "--password hunter2 wacth",
        "check --pasword hunter2",
        "check -phunter2",
        "check -w --password=hunter2",
        "--cacert --password=hunter2 check",
        "--password hunter2 disk",
        "completion --pasword hunter2",
        "check -- --password=hunter2",
        "check --usr=me:hunter2",
        "check --cacert --password=hunter2",
        "check --user me:hunter2 --password hunter2",
        "check --password hunter2 --password hunter2",
        "disk --password hunter2 a",
        "explain --user me:hunter2 --prometheus a:1 --from 1h",
        "sidecar --user me:hunter2"
      })
  void neverPrintsAPassword(String given) {
    Result result = ProbeProcess.inside(given.split(" ", -1));

    assertThat(result.status()).isEqualTo(3);
    assertThat(result.out() + result.err()).isNotBlank().doesNotContain("hunter2");
  }

  @Test
  void readsHeartbeatAndElectionTimeoutWithoutUnitAsMilliseconds() throws Exception {
    Path file = Files.writeString(directory.resolve("probe.yaml"), "heartbeat-interval: 250\n");
    Settings settings =
        Settings.of(file, Map.of(), Map.of(ClusterOptions.ELECTION_TIMEOUT, "2500"));

    assertThat(ClusterOptions.of(settings).timing().timing())
        .isEqualTo(ElectionTiming.DEFAULT.with(Duration.ofMillis(250), Duration.ofMillis(2500)));
  }

  @Test
  void readsOptionsFromSidecarConfigButPrefersCommandLineFlags() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("probe.yaml"), "endpoints: a:1\ncacert: /of/file\nprobe-dir: /x\n");

    assertThat(ProbeProcess.inside("top", "--config=" + file).err()).contains("/of/file");
    assertThat(ProbeProcess.inside("top", "--config=" + file, "--cacert=/of/option").err())
        .contains("/of/option");
  }

  @Test
  void reportsTheLineOfAnErrorInTheConfiguration() throws IOException {
    Path file = Files.writeString(directory.resolve("probe.yaml"), "\ncacrt: ca.crt\n");

    assertThat(ProbeProcess.inside("check", "--config=" + file).errLines())
        .containsExactly(
            "etcd-probe: --config: " + file + ":2: cacrt: unknown key. Did you mean 'cacert'?");
  }
}
