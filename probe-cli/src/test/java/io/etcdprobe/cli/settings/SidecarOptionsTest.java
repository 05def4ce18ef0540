package io.etcdprobe.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.etcdprobe.cli.common.Environment;
import io.etcdprobe.cli.common.FaultsException;
import io.etcdprobe.cli.sidecar.SidecarCommand;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.client.start.MetricsEndpoints;
import io.etcdprobe.watch.live.loop.Canary;
import java.lang.reflect.Field;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

class SidecarOptionsTest {

  @TempDir Path scratch;

  @Test
  void usesDefaultValuesWhenNothingIsConfigured() throws Exception {
    SidecarOptions options = SidecarOptions.of(Settings.of(null, Map.of(), Map.of()));

    assertThat(options.cluster())
        .returns(List.of(URI.create("http://127.0.0.1:2379")), ClusterOptions::endpoints)
        .returns(
            new MetricsEndpoints(Map.of(), null, MetricsAddresses.HERE),
            ClusterOptions::metricsEndpoints)
        .returns(Access.PLAIN, ClusterOptions::access)
        .returns(List.of(), ClusterOptions::ofEtcdctl)
        .returns(new Canary("etcd-probe/canary", true), ClusterOptions::canary)
        .returns(true, ClusterOptions::discover)
        .returns(Duration.ofSeconds(2), ClusterOptions::interval)
        .returns(Duration.ofSeconds(5), ClusterOptions::peerInterval)
        .returns(Duration.ofSeconds(2), ClusterOptions::timeout)
        .returns(MemberTiming.ASSUMED, ClusterOptions::timing);
    assertThat(options.probe())
        .returns(null, ProbeOptions::directory)
        .returns(Duration.ofSeconds(1), ProbeOptions::interval)
        .returns(false, ProbeOptions::off);
    assertThat(options.output())
        .returns(new ListenAddress("127.0.0.1", 9579), OutputOptions::listen)
        .returns(null, OutputOptions::webConfig)
        .returns(new EventTarget.StandardOutput(), OutputOptions::events)
        .returns(Path.of("/var/lib/etcd-probe/history"), OutputOptions::history);
  }

  /**
   * Every declared setting must be in {@code SidecarOptions.SETTINGS}, because users can only set
   * the settings in that list.
   */
  @Test
  void listsEveryDeclaredSetting() throws Exception {
    List<Object> declared = new ArrayList<>();
    for (Class<?> group :
        List.of(
            ClusterOptions.class, ProbeOptions.class, OutputOptions.class, ProtectSettings.class)) {
      for (Field field : group.getDeclaredFields()) {
        if (field.getType() == Setting.class) {
          declared.add(field.get(null));
        }
      }
    }

    assertThat(declared).hasSizeGreaterThan(20).hasSameElementsAs(SidecarOptions.SETTINGS);
  }

  static List<Setting<?>> all() {
    return SidecarOptions.SETTINGS;
  }

  @ParameterizedTest
  @MethodSource("all")
  void flagOverridesVariableAndVariableOverridesFile(Setting<?> key) throws Exception {
    String leaf = key.key().replaceFirst("^probe\\.", "");
    Path file = write((leaf.equals(key.key()) ? "" : "probe:\n  ") + leaf + ": of-file\n");

    Settings ofFile = Settings.of(file, Map.of(), Map.of());
    Settings ofVariable = Settings.of(file, Map.of(key.variable(), "of-variable"), Map.of());
    Settings ofFlag =
        Settings.of(file, Map.of(key.variable(), "of-variable"), Map.of(key, "of-flag"));

    int line = leaf.equals(key.key()) ? 1 : 2;
    assertThat(ofFile.get(key)).isEqualTo(new SettingValue(key, "of-file", file + ":" + line));
    assertThat(ofVariable.get(key)).isEqualTo(new SettingValue(key, "of-variable", key.variable()));
    assertThat(ofFlag.get(key)).isEqualTo(new SettingValue(key, "of-flag", key.option()));
    assertThat(new CommandLine(new SidecarCommand()).getCommandSpec().findOption(key.option()))
        .isNotNull();
  }

  @Test
  void printedConfigurationParsesToTheSameOptions() throws Exception {
    Path file = write("endpoints: [10.0.0.1:2379, 10.0.0.2:2379]\nprobe:\n  interval: 2s\n");
    Map<String, String> environment = Map.of("ETCD_PROBE_CANARY_KEY", "a \"b\" \\ #c");
    Settings settings =
        Settings.of(file, environment, Map.of(OutputOptions.EVENTS, "/var/log/e.jsonl"));

    String effective = settings.effective();

    Settings again = Settings.of(write(effective), Map.of(), Map.of());
    assertThat(again.changes(settings)).isEmpty();
    assertThat(SidecarOptions.of(again)).isEqualTo(SidecarOptions.of(settings));
    assertThat(effective)
        .contains("# " + file + ":1\n", "# ETCD_PROBE_CANARY_KEY\n", "# --events\n", "# default\n");
  }

  @Test
  void marksDefaultElectionTimingAsAssumedWhenUserSetsNoTiming() throws Exception {
    Settings silent = Settings.of(null, Map.of(), Map.of());
    Settings given = Settings.of(null, Map.of("ETCD_PROBE_ELECTION_TIMEOUT", "1s"), Map.of());

    assertThat(ClusterOptions.of(silent).timing()).isEqualTo(MemberTiming.ASSUMED);
    assertThat(ClusterOptions.of(given).timing())
        .isEqualTo(MemberTiming.given(MemberTiming.ASSUMED.timing()));
    assertThat(silent.effective()).contains("# heartbeat-interval is not set");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "intervall: 1s|1: intervall: unknown key. Did you mean 'interval'?",
        "peer_interval: 1s|1: peer_interval: unknown key. Did you mean 'peer-interval'?",
        "probe: {intreval: 1}|1: probe.intreval: unknown key. Did you mean 'probe.interval'?",
        "xyzzy: 1s|1: xyzzy: unknown key",
        "probe: 1s|1: probe: expected nested keys",
        "interval: 5|1: interval: '5' has no unit. Use 5s or 5ms",
        "interval: true|1: interval: 'true' is not a duration",
        "interval: [1s]|1: interval: expected a single value (TIME)",
        "interval: {a: 1s}|1: interval: expected a single value (TIME)",
        "interval:|1: interval: has no value. Set one (TIME), or remove the line",
        "interval: 1ms|1: interval: 1ms is not between 100ms and 8s",
        "peer-interval: 9s|1: peer-interval: 9s is not between 100ms and 8s",
        "probe: {interval: 6m}|1: probe.interval: 6m is not between 100ms and 5m",
        "timeout: 0s|1: timeout: 0s is not between 1ms and 1m",
        "no-writes: 1|1: no-writes: invalid value '1'. Use true or false.",
        "election-timeout: 200ms|1: election-timeout: ",
        "heartbeat-interval: 1s|1: heartbeat-interval: ",
        "endpoints: []|1: endpoints: no endpoint was specified",
        "endpoints: [a:1, a:1]|1: endpoints: a:1 is listed twice",
        "endpoints: [[a]]|1: endpoints: expected a list of plain values",
        "endpoints: 'http://me:hunter2@a:1'|1: endpoints: a URL must not contain a user",
        "cert: a.crt|1: cert: also needs key",
        "password-file: /p|1: password-file: also needs user",
        "{user: 'me:hunter2', password-file: /p}|1: user: must not contain a password",
        "password: hunter2|1: password: secrets are not accepted here",
        "listen: 9579|1: listen: '9579' is not an address",
        "listen: 'h:99999'|1: listen: 'h:99999' is not an address",
        "listen: '::1:9579'|1: listen: '::1:9579' is not an address. Use a value such as"
            + " 127.0.0.1:9579, [::1]:9579",
        "listen: '[fe80::1%eth0]:9579'|1: listen: '[fe80::1%eth0]:9579' has a zone",
        "endpoints: '[fe80::1%eth0]:2379'|1: endpoints: endpoint http://[fe80::1%eth0]:2379 "
            + "is not a valid URL such as https://10.0.0.1:2379: an IPv6 address with a zone",
        "canary-key: ''|1: canary-key: has no value",
        "{interval: &a 1s, timeout: *a}|1: interval: anchors (&), references (*) and types (!) are"
            + " not supported",
        "interval: !!int 1s|1: interval: anchors (&), references (*) and types (!) are not"
            + " supported",
        "&a {interval: 1s}|1: anchors (&), references (*) and types (!) are not supported",
        "- interval|1: expected keys and values",
        "just text|1: expected keys and values",
        "'interval: \"hunter2|1: is not YAML: "
      })
  void reportsEachConfigurationErrorWithItsLocation(String yaml, String fault) throws Exception {
    Path file = write(yaml + "\n");

    List<String> faults = faults(Settings.of(file, Map.of(), Map.of()));

    assertThat(faults).hasSize(1);
    assertThat(faults.getFirst()).startsWith(file + ":" + fault).doesNotContain("hunter2");
  }

  @Test
  void reportsAllErrorsAtOnceWithLineNumbers() throws Exception {
    Path file =
        write("# a comment\n\ninterval: 1s\nprobe:\n  interval: 3\ninterval: 2s\nuser: me\n");

    assertThat(faults(Settings.of(file, Map.of("ETCD_PROBE_TIMEOUT", "2"), Map.of())))
        .containsExactly(
            file + ":6: interval: already set in line 3. Remove one.",
            file + ":7: user: also needs password-file",
            "ETCD_PROBE_TIMEOUT: '2' has no unit. Use 2s or 2ms.",
            file + ":5: probe.interval: '3' has no unit. Use 3s or 3ms.");
  }

  @Test
  void rejectsOversizedMalformedAndMissingFiles() throws Exception {
    Path bomb = write("a: &a [x,x]\nb: &b [*a,*a]\nc: [*b,*b]\n");
    assertThat(faults(Settings.of(bomb, Map.of(), Map.of()))).hasSize(1);
    Path deep = write("probe: " + "[".repeat(30_000));
    assertThat(faults(Settings.of(deep, Map.of(), Map.of())))
        .last()
        .asString()
        .contains("too deep");
    Path huge = write("# " + "x".repeat(65_536));
    assertThat(faults(Settings.of(huge, Map.of(), Map.of())).getFirst()).contains("64 KiB");
    Path twice = write("interval: 1s\n---\ninterval: 1s\n");
    assertThat(faults(Settings.of(twice, Map.of(), Map.of())).getFirst()).contains(":2: a second");
    Path binary = Files.write(scratch.resolve("binary"), new byte[] {(byte) 0xff, 0x00, 0x01});
    assertThat(faults(Settings.of(binary, Map.of(), Map.of())).getFirst()).contains("UTF-8");
    assertThat(faults(Settings.of(scratch, Map.of(), Map.of())).getFirst()).contains("not a file");
    Path none = scratch.resolve("none");
    assertThat(faults(Settings.of(none, Map.of(), Map.of())).getFirst()).contains("not exist");
  }

  @Test
  void acceptsEmptyAndCommentOnlyFiles() throws Exception {
    for (String text : List.of("", "# nothing\n", "\uFEFFinterval: 2s\n", "{}\n")) {
      Settings settings = Settings.of(write(text), Map.of(), Map.of());
      assertThat(ClusterOptions.of(settings).interval()).isEqualTo(Duration.ofSeconds(2));
    }
  }

  @Test
  void rejectsUnknownVariablesExceptThoseSetByKubernetes() {
    Map<String, String> environment = new HashMap<>();
    environment.put("ETCD_PROBE_INTERVALL", "1s");
    environment.put("ETCD_PROBE_PASSWORD", "hunter2");
    environment.put("ETCD_PROBE_SERVICE_HOST", "10.0.0.1");
    environment.put("ETCD_PROBE_SERVICE_PORT_METRICS", "9579");
    environment.put("ETCD_PROBE_PORT", "tcp://10.0.0.1:9579");
    environment.put("ETCD_PROBE_PORT_9579_TCP_ADDR", "10.0.0.1");
    environment.put("ETCD_PROBE_METRICS_SERVICE_HOST", "10.0.0.1");
    environment.put("ETCD_PROBE_DEBUG", "1");
    environment.put("ETCD_PROBE_ETCD_DIRS", "/opt/etcd");
    environment.put("ETCD_PROBE_PROMETHEUS_DIRS", "/opt/prometheus");
    environment.put("ETCD_PROBE_KUBERNETES_DIR", "/opt/kubernetes");
    environment.put("OTHER", "1");

    assertThat(faults(Settings.of(null, environment, Map.of())))
        .containsExactly(
            "ETCD_PROBE_INTERVALL: unknown variable. Did you mean" + " 'ETCD_PROBE_INTERVAL'?",
            "ETCD_PROBE_PASSWORD: " + Secrets.ADVICE);
  }

  @Test
  void usesEtcdctlVariablesWithLowestPrecedence() throws Exception {
    Map<String, String> environment = new HashMap<>();
    environment.put("ETCDCTL_ENDPOINTS", "10.0.0.1:2379, [2001:db8::1]:2379");
    environment.put("ETCDCTL_CACERT", "/etc/etcd/ca.crt");
    environment.put("ETCDCTL_CERT", "/etc/etcd/their.crt");
    environment.put("ETCDCTL_KEY", "/etc/etcd/their.key");
    environment.put("ETCDCTL_USER", "me:hunter2:3");
    Path file = write("cert: our.crt\nkey: our.key\n");

    Settings settings = Settings.of(file, environment, Map.of());
    ClusterOptions options = ClusterOptions.of(settings);

    assertThat(options.endpoints())
        .containsExactly(
            URI.create("https://10.0.0.1:2379"), URI.create("https://[2001:db8::1]:2379"));
    assertThat(options.access().trustedCa()).isEqualTo(Path.of("/etc/etcd/ca.crt"));
    assertThat(options.access().certificate()).isEqualTo(Path.of("our.crt"));
    assertThat(options.access().key()).isEqualTo(Path.of("our.key"));
    assertThat(options.access().user()).isEqualTo("me");
    assertThat(options.access().password()).isEqualTo("hunter2:3");
    assertThat(settings.effective())
        .contains("# ETCDCTL_ENDPOINTS\n", "# ETCDCTL_CACERT\n")
        .containsPattern("user: \"me\" +# ETCDCTL_USER \\(password from ETCDCTL_USER\\)\n")
        .doesNotContain("hunter2");
    assertThat(options.toString()).doesNotContain("hunter2");
  }

  @Test
  void prefersPasswordFileOverEtcdctlPassword() throws Exception {
    Map<String, String> environment =
        Map.of("ETCDCTL_USER", "me:hunter2", "ETCD_PROBE_PASSWORD_FILE", "/p");

    ClusterOptions options = ClusterOptions.of(Settings.of(null, environment, Map.of()));

    assertThat(options.access().user()).isEqualTo("me");
    assertThat(options.access().password()).isNull();
    assertThat(options.access().passwordFile()).isEqualTo(Path.of("/p"));
  }

  @Test
  void aPrintedStepAsksForAPasswordFileInsteadOfRepeatingThePassword() throws Exception {
    Settings settings =
        Settings.ofCommand(Map.of(ClusterOptions.USER, "me:hunter2"), null, false, Map.of());
    Step check = Step.run("Measure again", "sudo etcd-probe check");

    List<Step> steps =
        new Target.Remote(settings).installation(Environment.system()).fit(List.of(check));

    assertThat(steps.getFirst().command())
        .containsSequence("--user", "me", "--password-file", "PASSWORD_FILE")
        .noneMatch(word -> word.contains("hunter2"));
  }

  @Test
  void completesOptionsWithEtcdctlKeyAndPassword() throws Exception {
    Map<String, String> environment = Map.of("ETCDCTL_KEY", "/k", "ETCDCTL_PASSWORD", "hunter2");
    Map<Setting<?>, String> given = Map.of(ClusterOptions.USER, "me", ClusterOptions.CERT, "/c");

    ClusterOptions options = ClusterOptions.of(Settings.of(null, environment, given));

    assertThat(options.access().key()).isEqualTo(Path.of("/k"));
    assertThat(options.access().password()).isEqualTo("hunter2");
  }

  @Test
  void ignoresEtcdctlPasswordWhenUserIsGivenAsAnOption() throws Exception {
    Map<String, String> environment =
        Map.of("ETCDCTL_USER", "they:hunter2", "ETCDCTL_PASSWORD", "hunter2");

    assertThat(faults(Settings.of(null, environment, Map.of(ClusterOptions.USER, "me"))))
        .containsExactly("--user: also needs password-file");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "USER=me|ETCDCTL_USER: also needs ETCDCTL_PASSWORD or password-file",
        "USER=:hunter2|ETCDCTL_USER: the user name is empty. Use NAME or NAME:PASSWORD.",
        "USER=me:hunter2 PASSWORD=hunter2|ETCDCTL_USER and ETCDCTL_PASSWORD both contain a"
            + " password. Remove one.",
        "CERT=/a|ETCDCTL_CERT: also needs ETCDCTL_KEY",
        "KEY=/a|ETCDCTL_KEY: also needs ETCDCTL_CERT",
        "ENDPOINTS=,|ETCDCTL_ENDPOINTS: no endpoint was specified. Use a value such as "
            + "127.0.0.1:2379."
      })
  void errorMessageNamesTheInvalidEtcdctlVariable(String variables, String fault) {
    Map<String, String> environment = new HashMap<>();
    for (String variable : variables.split(" ")) {
      String[] parts = variable.split("=");
      environment.put("ETCDCTL_" + parts[0], parts[1]);
    }

    assertThat(faults(Settings.of(null, environment, Map.of()))).containsExactly(fault);
  }

  @Test
  void treatsEmptyEtcdctlVariablesAsUnset() throws Exception {
    Map<String, String> environment =
        Map.of(
            "ETCDCTL_ENDPOINTS", "",
            "ETCDCTL_CACERT", "",
            "ETCDCTL_USER", "",
            "ETCDCTL_PASSWORD", "hunter2",
            "ETCDCTL_DIAL_TIMEOUT", "3s");

    assertThat(SidecarOptions.of(Settings.of(null, environment, Map.of())))
        .isEqualTo(SidecarOptions.of(Settings.of(null, Map.of(), Map.of())));
  }

  @Test
  void parsesListenAddresses() throws Exception {
    assertThat(ListenAddress.parse(":9579")).isEqualTo(new ListenAddress("", 9579));
    assertThat(ListenAddress.parse("[::1]:0")).isEqualTo(new ListenAddress("::1", 0));
    assertThat(ListenAddress.parse("[::]:9579").toString()).isEqualTo("[::]:9579");
    assertThat(ListenAddress.parse("node-1:80").toString()).isEqualTo("node-1:80");
    Map<Setting<?>, String> off = Map.of(OutputOptions.LISTEN, "", OutputOptions.EVENTS, "off");
    SidecarOptions options = SidecarOptions.of(Settings.of(null, Map.of(), off));
    assertThat(options.output().listen()).isNull();
    assertThat(options.output().events()).isEqualTo(new EventTarget.Nowhere());
  }

  private Path write(String text) throws Exception {
    Path file = Files.createTempFile(scratch, "probe", ".yaml");
    return Files.write(file, text.getBytes(StandardCharsets.UTF_8));
  }

  private static List<String> faults(Settings settings) {
    FaultsException refused =
        catchThrowableOfType(FaultsException.class, () -> SidecarOptions.of(settings));
    return refused == null ? List.of() : refused.faults();
  }
}
