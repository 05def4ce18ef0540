package io.etcdprobe.core.incident.event;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FlagErrorTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          invalid value "8Gi" for flag -quota-backend-bytes: parse error | --quota-backend-bytes=8589934592
          invalid value "2 GB" for ETCD_QUOTA_BACKEND_BYTES: parse error | --quota-backend-bytes=2000000000
          invalid value '8Gi' for ETCD_QUOTA_BACKEND_BYTES: parse error | --quota-backend-bytes=8589934592
          invalid value "100ms" for flag -heartbeat-interval: parse error | --heartbeat-interval
          flag provided but not defined: -enable-v2 | --enable-v2
          """)
  void correctsOrRemovesTheFlag(String error, String change) {
    assertThat(FlagError.steps(error, "m1").getFirst().command()).containsExactly(change);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "flag provided but not defined: -datadir",
        "flag provided but not defined: -config-file",
        "flag provided but not defined: -client-crl-file",
        "flag provided but not defined: -client-cert-auht",
        "flag provided but not defined: -a;b",
        "invalid value \"x\" for flag -listen-peer-urls: URL scheme must be http"
      })
  void neverRemovesAFlagThatDecidesTheDataTheAddressOrTheSecurity(String error) {
    assertThat(FlagError.steps(error, "m1")).isEmpty();
  }
}
