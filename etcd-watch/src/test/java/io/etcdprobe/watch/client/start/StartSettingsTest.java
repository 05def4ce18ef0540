package io.etcdprobe.watch.client.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.member.VersionedOptions;
import io.etcdprobe.watch.client.access.ClientUrl;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that flags, environment variables and the configuration file are read with etcd's
 * precedence.
 */
class StartSettingsTest {

  private static List<String> words(String commandLine) {
    return List.of(commandLine.split(" ", -1));
  }

  private static ElectionTiming of(String commandLine) {
    return StartSettings.of(words(commandLine)).reading().timing();
  }

  private static ElectionTiming timing(int heartbeatMillis, int electionMillis) {
    return new ElectionTiming(
        Duration.ofMillis(heartbeatMillis), Duration.ofMillis(electionMillis));
  }

  @Test
  void parsesEveryGoFlagSyntax() {
    assertThat(of("etcd --heartbeat-interval=150 --election-timeout=1500"))
        .isEqualTo(timing(150, 1500));
    assertThat(of("etcd --heartbeat-interval 150 --name a --election-timeout 1500"))
        .isEqualTo(timing(150, 1500));
    assertThat(of("etcd -heartbeat-interval=150 -election-timeout 1500"))
        .isEqualTo(timing(150, 1500));
  }

  @Test
  void usesDefaultWhenHeartbeatOrElectionTimeoutFlagIsMissing() {
    assertThat(of("etcd --election-timeout=5000")).isEqualTo(timing(100, 5000));
    assertThat(of("etcd --heartbeat-interval=200")).isEqualTo(timing(200, 1000));
  }

  @ParameterizedTest
  @CsvSource({
    "etcd --unsafe-no-fsync, true",
    "etcd -unsafe-no-fsync --name a, true",
    "etcd --name a --unsafe-no-fsync=true, true",
    "etcd --unsafe-no-fsync=1, true",
    "etcd --unsafe-no-fsync false, true",
    "etcd --unsafe-no-fsync=false, false",
    "etcd --unsafe-no-fsync --unsafe-no-fsync=false, false",
    "etcd --unsafe-no-fsyncs, false",
    "etcd unsafe-no-fsync, false",
    "etcd ---unsafe-no-fsync, false",
    "etcd -- --unsafe-no-fsync, false",
    "etcd --config-file=/etc/etcd.yaml --unsafe-no-fsync, false",
    "etcd, false"
  })
  void detectsUnsafeNoFsync(String commandLine, boolean unsafe) {
    assertThat(StartSettings.of(words(commandLine)).reading().unsafe()).isEqualTo(unsafe);
  }

  @Test
  void usesLastValueOfRepeatedFlag() {
    assertThat(of("etcd --election-timeout=5000 --election-timeout 2000"))
        .isEqualTo(timing(100, 2000));
  }

  @Test
  void ignoresArgumentsThatOnlyResembleFlags() {
    assertThat(
            of(
                "etcd --election-timeouts=5000 election-timeout=5000 ---election-timeout=5000"
                    + " --data-dir=--election-timeout=5000 -- --election-timeout=5000"))
        .isNull();
  }

  @Test
  void returnsNoElectionTimingWhenFlagsAreMissingOrInvalid() {
    assertThat(StartSettings.of(List.of()).reading().timing()).isNull();
    assertThat(of("etcd --name a")).as("environment variables may set the timing").isNull();
    assertThat(of("etcd --config-file=/etc/etcd.yaml --election-timeout=5000")).isNull();
    assertThat(of("etcd --config-file /etc/etcd.yaml")).isNull();
    assertThat(of("etcd --election-timeout")).isNull();
    assertThat(of("etcd --election-timeout=")).isNull();
    assertThat(of("etcd --election-timeout=1s")).isNull();
    assertThat(of("etcd --election-timeout=-5")).isNull();
    assertThat(of("etcd --election-timeout=99999999999")).isNull();
    assertThat(of("etcd --heartbeat-interval=900 --election-timeout=1000")).isNull();
    assertThat(of("etcd --heartbeat-interval=0")).isNull();
  }

  /** Kubespray and OpenShift configure members through environment variables. */
  @Test
  void readsEnvironmentButPrefersFlags() {
    Map<String, String> environment =
        Map.of(
            "ETCD_HEARTBEAT_INTERVAL", "250",
            "ETCD_ELECTION_TIMEOUT", "5000",
            "ETCD_UNSAFE_NO_FSYNC", "true",
            "ETCD_CONFIG_FILE", "");

    assertThat(StartSettings.configFile(List.of("etcd"), environment)).isNull();
    assertThat(StartSettings.of(List.of("etcd"), environment).reading())
        .satisfies(start -> assertThat(start.timing()).isEqualTo(timing(250, 5000)))
        .satisfies(start -> assertThat(start.unsafe()).isTrue());
    assertThat(
            StartSettings.of(words("etcd --heartbeat-interval=500"), environment)
                .reading()
                .timing())
        .isEqualTo(timing(500, 5000));
  }

  /** With no flags, variables or configuration file, the member must be using etcd's defaults. */
  @Test
  void usesDefaultsWhenNothingIsSet() {
    StartSettings settings = StartSettings.of(List.of("etcd"), Map.of());

    assertThat(settings.reading().timing()).isEqualTo(ElectionTiming.DEFAULT);
    assertThat(settings.listensAt(ClientUrl.of("http://127.0.0.1:2379"))).isTrue();
    assertThat(settings.http()).isNull();
  }

  @Test
  void prefersConfigFileFlagOverVariable() {
    Map<String, String> environment = Map.of("ETCD_CONFIG_FILE", "/b");

    assertThat(StartSettings.configFile(words("etcd --config-file=/a"), environment))
        .isEqualTo("/a");
    assertThat(StartSettings.configFile(words("etcd --config-file="), environment)).isEqualTo("/b");
    assertThat(StartSettings.configFile(List.of("etcd"), Map.of())).isNull();
  }

  @Test
  void readsRke2ConfigFile() {
    StartSettings settings =
        StartSettings.ofFile(
            Map.of(
                "heartbeat-interval", "500",
                "election-timeout", "5000",
                "listen-client-urls", "https://127.0.0.1:2379,https://10.0.0.1:2379",
                "listen-client-http-urls", "https://127.0.0.1:2382",
                "listen-metrics-urls", "http://127.0.0.1:2381"));

    assertThat(settings.reading().timing()).isEqualTo(timing(500, 5000));
    assertThat(settings.http()).isEqualTo(URI.create("https://127.0.0.1:2382"));
  }

  @ParameterizedTest
  @CsvSource({
    "https://127.0.0.1:2379, https://127.0.0.1:2379, true",
    "https://127.0.0.1:2379, https://localhost:2379, true",
    "https://0.0.0.0:2379, https://10.0.0.1:2379, true",
    "https://127.0.0.2:2379, https://127.0.0.1:2379, false",
    "https://127.0.0.1:2380, https://127.0.0.1:2379, false",
    "unix://socket, https://127.0.0.1:2379, false",
    "'', https://127.0.0.1:2379, false"
  })
  void matchesEndpointByAddressAndPort(String urls, String endpoint, boolean fits) {
    assertThat(
            StartSettings.ofFile(Map.of("listen-client-urls", urls))
                .listensAt(ClientUrl.of(endpoint)))
        .isEqualTo(fits);
  }

  @Test
  void replacesWildcardAddressWithLoopback() {
    assertThat(
            StartSettings.of(words("etcd --listen-metrics-urls=nonsense,http://0.0.0.0:2381"))
                .http())
        .isEqualTo(URI.create("http://127.0.0.1:2381"));
  }

  @Test
  void readsALimitedNumberOfUrls() {
    StartSettings settings =
        StartSettings.ofFile(Map.of("listen-client-urls", "http://0.0.0.0:2379,".repeat(100)));

    assertThat(settings.clientUrls(List.of("127.0.0.1"))).hasSize(32);
    assertThat(settings.urls("listen-client-urls")).hasSize(32);
  }

  @Test
  void tellsVersionedFlagsFromVariablesAndFromTheFlagsOfK3s() {
    List<String> line = List.of("etcd", "-enable-v2", "--debug=true", "--experimental-`id`");

    assertThat(StartSettings.versioned(line, StartSettings.of(line, Map.of("ETCD_PROXY", "off"))))
        .isEqualTo(
            new VersionedOptions(
                List.of("debug", "enable-v2"), List.of("debug", "enable-v2", "proxy")));
    assertThat(
            StartSettings.versioned(
                List.of("k3s", "server", "--debug"), StartSettings.ofFile(Map.of("proxy", "off"))))
        .isEqualTo(new VersionedOptions(List.of(), List.of("proxy")));
    assertThat(StartSettings.versioned(List.of(), StartSettings.of(line)))
        .isEqualTo(new VersionedOptions(null, null));
  }
}
