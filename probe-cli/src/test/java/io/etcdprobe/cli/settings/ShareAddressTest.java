package io.etcdprobe.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.cli.common.UsageException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShareAddressTest {

  @ParameterizedTest
  @CsvSource({
    "auto, 127.0.0.1:9579, true, :10579",
    "auto, localhost:9579, true, :10579",
    "auto, 127.0.0.1:9579, false, 127.0.0.1:10579",
    "auto, 10.0.0.1:9580, true, 10.0.0.1:10580",
    "auto, :9579, false, :10579",
    "auto, 127.0.0.1:0, true, off",
    "auto, :65000, true, off",
    "auto, off, true, off",
    "off, :9579, true, off",
    "10.0.0.1:7000, off, false, 10.0.0.1:7000"
  })
  void leavesLoopbackByItselfOnlyWithTls(String share, String listen, boolean tls, String expected)
      throws UsageException {
    assertThat(
            ShareAddress.parse(share)
                .resolve(ListenAddress.parseOrOff(listen), tls)
                .map(ListenAddress::toString)
                .orElse("off"))
        .isEqualTo(expected);
  }
}
