package io.etcdprobe.watch.client.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.SocketException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RouteFaultTest {

  @ParameterizedTest
  @CsvSource({"Cannot assign requested address: /127.0.0.1:2379, true", "Connection reset, false"})
  void recognizesAConnectionThatGetsNoPort(String message, boolean lacks) {
    assertThat(RouteFault.lacksPort(List.of(new SocketException(message)))).isEqualTo(lacks);
  }

  @ParameterizedTest
  @CsvSource({
    "Network is unreachable, true",
    "Invalid argument, true",
    "Permission denied, true",
    "No route to host, false",
    "Connection refused, false"
  })
  void recognizesOnlySocketErrorsFromTheLocalRoutes(String message, boolean local) {
    assertThat(RouteFault.isIn(List.of(new SocketException(message)))).isEqualTo(local);
    assertThat(RouteFault.isIn(List.of(new IOException(message)))).isFalse();
  }
}
