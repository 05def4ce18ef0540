package io.etcdprobe.watch.client.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.member.Climb;
import io.etcdprobe.core.member.ReadError;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DetoursTest {

  private static final String ROUTES =
      """
      Iface Destination Gateway Flags RefCnt Use Metric Mask MTU Window IRTT
      eth0 00000000 FE0200C0 0003 0 0 0 00000000 0 0 0
      eth0 000200C0 00000000 0001 0 0 0 00FFFFFF 0 0 0
      br0 000200C0 00000000 0001 0 0 0 F0FFFFFF 0 0 0
      docker0 000011AC 00000000 0001 0 0 0 0000FFFF 0 0 0
      """;

  private static final Map<String, String> DEVICES =
      Map.of("192.0.2.2", "eth0", "192.0.2.14", "br0", "172.17.0.1", "docker0", "10.0.0.2", "lo");

  @ParameterizedTest
  @CsvSource({
    "192.0.2.2,    192.0.2.14, 192.0.2.1,  NO_CONNECTION, 192.0.2.0/28",
    "192.0.2.2,    172.17.0.1, 172.17.4.9, NO_CONNECTION, 172.17.0.0/16",
    // The peer responds on that route.
    "192.0.2.2,    192.0.2.14, 192.0.2.1,  REFUSED,",
    // The route is the usual one.
    "192.0.2.2,    192.0.2.2,  192.0.2.99, NO_CONNECTION,",
    // The peer address is on an interface without routes, or behind NAT.
    "10.0.0.2,     192.0.2.2,  192.0.2.99, NO_CONNECTION,",
    "198.51.100.2, 192.0.2.14, 192.0.2.1,  NO_CONNECTION,"
  })
  void namesOnlyARouteThatHidesTheOneFromThePeerAddress(
      String own, String from, String to, ReadError.Kind kind, @Nullable String route) {
    ReadError error = new ReadError(kind, "failed");
    Climb climb = new Climb("http://" + to + ":2380", from, to, Climb.Rung.TCP, error, List.of());
    Detours detours =
        new Detours(ROUTES.lines().toList(), each -> Optional.ofNullable(DEVICES.get(each)));

    assertThat(detours.explain(climb, List.of(own, to)))
        .isEqualTo(
            route == null
                ? climb
                : climb.through(new Climb.Detour(route, DEVICES.getOrDefault(from, ""), "eth0")));
  }
}
