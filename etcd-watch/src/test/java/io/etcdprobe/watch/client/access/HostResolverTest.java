package io.etcdprobe.watch.client.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.etcdprobe.core.member.ReadError.Kind;
import io.etcdprobe.testing.FreePorts;
import io.etcdprobe.watch.client.http.MemberHttp;
import io.etcdprobe.watch.client.parse.MetricsParser;
import io.etcdprobe.watch.client.parse.SourceException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class HostResolverTest {

  private static final long LONG = Duration.ofSeconds(30).toNanos();
  private static final InetAddress ONE = InetAddress.ofLiteral("10.0.0.1");
  private static final InetAddress TWO = InetAddress.ofLiteral("2001:db8::2");

  private static InetSocketAddress at(InetAddress address) {
    return new InetSocketAddress(address, 2379);
  }

  @Test
  void returnsLastConnectedAddressFirst() throws Exception {
    HostResolver host =
        new HostResolver(ClientUrl.of("http://etcd_2:2379"), name -> List.of(ONE, TWO));
    assertThat(host.addresses(LONG)).containsExactly(at(ONE), at(TWO));

    host.answered(at(TWO));

    assertThat(host.addresses(LONG)).containsExactly(at(TWO), at(ONE));
  }

  @Test
  void stopsUsingAnAddressAfterItIsRemovedFromDns() throws Exception {
    HostResolver host = new HostResolver(ClientUrl.of("http://etcd_2:2379"), name -> List.of(ONE));
    host.answered(at(TWO));

    assertThat(host.addresses(LONG)).containsExactly(at(ONE));
  }

  @Test
  void skipsLookupForIpAddress() throws Exception {
    HostResolver host =
        new HostResolver(
            ClientUrl.of("http://[2001:db8::2]:2379"),
            name -> {
              throw new AssertionError("unexpected DNS lookup of " + name);
            });

    assertThat(host.addresses(LONG)).containsExactly(at(TWO));
  }

  @Test
  void reportsConnectionRefusedWhenOneAddressRefusesAndAnotherIsUnreachable() throws Exception {
    int port = FreePorts.one();
    InetAddress refusing = InetAddress.ofLiteral("127.0.0.1");
    InetAddress unreachable = InetAddress.ofLiteral("2001:db8:dead::1");
    try (MemberHttp member =
        new MemberHttp(
            () -> {
              throw new AssertionError("unexpected use of TLS");
            },
            URI.create("http://etcd_2:" + port),
            Duration.ofSeconds(4),
            name -> List.of(refusing, unreachable))) {
      SourceException fault =
          catchThrowableOfType(
              SourceException.class, () -> member.metrics(new MetricsParser(Set.of())));
      assertThat(fault.kind()).isEqualTo(Kind.REFUSED);
      assertThat(fault)
          .hasMessageStartingWith("http://etcd_2:" + port + "/metrics: connection refused");
    }
  }
}
