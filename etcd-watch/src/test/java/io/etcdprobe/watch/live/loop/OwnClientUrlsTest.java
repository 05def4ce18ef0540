package io.etcdprobe.watch.live.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.watch.window.LadderReading.Unserved;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.start.StartSettings;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnClientUrlsTest implements OwnClientUrls.Node {

  private static final String URL = "http://10.0.0.2:2379";
  private static final String LOOPBACK = "http://127.0.0.1:2379";
  private static final Map<String, String> OWN =
      Map.of("10.0.0.2", "10.0.0.2", "m2", "10.0.0.2", "localhost", "127.0.0.1");

  private final List<ClientUrl> connections = new ArrayList<>();
  private @Nullable String listener;
  private boolean forwarded;

  @ParameterizedTest
  @CsvSource({
    "wrong address, 10.0.0.2:2379, 127.0.0.1:2379, 127.0.0.1, true",
    "wrong port, 10.0.0.2:2379, 0.0.0.0:2479, , true",
    "host name, m2:2379, 127.0.0.1:2379, 127.0.0.1, true",
    "NAT or load balancer, 192.0.2.9:2379, 127.0.0.1:2379, 127.0.0.1, false",
    "proxy, 10.0.0.2:2379, 127.0.0.1:2379, 10.0.0.2, false",
    "proxy at a wildcard, 10.0.0.2:2379, 127.0.0.1:2479, ::, false",
    "localhost, localhost:2379, 10.0.0.2:2379, 10.0.0.2, false",
    "shutdown, 10.0.0.2:2379, 10.0.0.2:2379, , false",
    "shutdown with a host name, m2:2379, 10.0.0.2:2379, , false",
    "shutdown with a wildcard, m2:2379, 0.0.0.0:2379, , false"
  })
  void connectsOnlyIfNeitherTheFlagsNorTheSocketsHaveTheUrl(
      String name, String advertised, String listens, @Nullable String socket, boolean wrong)
      throws InterruptedException {
    listener = socket;
    String url = "http://" + advertised;

    assertThat(find(url, flags(url, "http://" + listens)).map(Unserved::missing))
        .as(name)
        .isEqualTo(wrong ? Optional.of(URL) : Optional.empty());
    assertThat(connections).hasSize(wrong ? 1 : 0);
  }

  @Test
  void acceptsAPortThatTheKernelForwards() throws InterruptedException {
    forwarded = true;

    assertThat(find(URL, flags(URL, LOOPBACK))).isEmpty();
  }

  @Test
  void needsTheFlagsAndAMemberListThatAgreesWithThem() throws InterruptedException {
    assertThat(find(URL, StartSettings.of(List.of("etcd", "--advertise-client-urls=" + URL))))
        .isEmpty();
    assertThat(find(URL, flags(LOOPBACK, LOOPBACK))).isEmpty();
    assertThat(find(LOOPBACK, flags(URL, LOOPBACK))).isEmpty();
  }

  private Optional<Unserved> find(String listed, StartSettings flags) throws InterruptedException {
    return OwnClientUrls.find("2", List.of(listed), flags, this);
  }

  private static StartSettings flags(String advertised, String listens) {
    return StartSettings.ofFile(
        Map.of("advertise-client-urls", advertised, "listen-client-urls", listens));
  }

  @Override
  public List<InetAddress> ownAddresses(ClientUrl url) {
    return Stream.ofNullable(OWN.get(url.host())).map(InetAddress::ofLiteral).toList();
  }

  @Override
  public List<InetAddress> listeners(int port) {
    return Stream.ofNullable(listener).map(InetAddress::ofLiteral).toList();
  }

  @Override
  public boolean refuses(ClientUrl url) {
    connections.add(url);
    return !forwarded;
  }
}
