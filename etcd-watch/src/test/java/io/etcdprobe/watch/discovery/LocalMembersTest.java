package io.etcdprobe.watch.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the parsing of etcd's configuration file, including malformed and malicious files. */
class LocalMembersTest {

  @Test
  void readsSingleValuesFromConfigurationFileAndSkipsListsAndEmptyKeys() {
    String file =
        """
        # as k3s writes it
        client-transport-security:
          cert-file: /server.crt
          client-cert-auth: true
        election-timeout: 5000
        heartbeat-interval: 500
        listen-metrics-urls: http://127.0.0.1:2381
        log-outputs:
        - stderr
        name:
        unsafe-no-fsync: yes
        """;

    assertThat(LocalMembers.keys(file))
        .isEqualTo(
            Map.of(
                "cert-file", "/server.crt",
                "client-cert-auth", "true",
                "election-timeout", "5000",
                "heartbeat-interval", "500",
                "listen-metrics-urls", "http://127.0.0.1:2381",
                "unsafe-no-fsync", "true"));
  }

  @Test
  void readsJsonAndEmptyConfigurationFiles() {
    assertThat(LocalMembers.keys("{\"heartbeat-interval\": 500}"))
        .isEqualTo(Map.of("heartbeat-interval", "500"));
    assertThat(LocalMembers.keys("")).isEmpty();
    assertThat(LocalMembers.keys("# nothing\n")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "- a\n- b\n",
        "word",
        "a: [",
        "a: 1\na: 2\n",
        "a: &x 1\nb: *x\n",
        "a: !!java.lang.Runtime x\n",
        "a: \u0001\n",
        "\u0000\u0000"
      })
  void returnsNullForInvalidConfiguration(String file) {
    assertThat(LocalMembers.keys(file)).isNull();
  }

  @Test
  void returnsNullIfConfigurationIsNestedTooDeeply() {
    assertThat(LocalMembers.keys("[".repeat(100_000))).isNull();
  }
}
