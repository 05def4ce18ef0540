package io.etcdprobe.watch.client.http;

import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.member.Climb;
import io.etcdprobe.core.member.Climb.Rung;
import io.etcdprobe.core.member.PeerCertificate;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadError.Kind;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.access.Credentials;
import io.etcdprobe.watch.client.access.HostResolver;
import io.etcdprobe.watch.client.access.PeerHandshake;
import io.etcdprobe.watch.client.access.RouteFault;
import io.etcdprobe.watch.client.access.TlsFault;
import io.etcdprobe.watch.client.parse.SourceException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Opens a new connection to one URL step by step, and stops at the first step that fails (decision
 * 0098). Each step has its own timeout. It sends no password or token, and a client certificate
 * only as {@link PeerHandshake} does. Use an instance from one thread at a time.
 */
public final class Ladder {

  private static final int MAX_ADDRESSES = 4;

  private final String text;
  private final ClientUrl url;
  private final Credentials credentials;
  private final Duration timeout;
  private final Supplier<List<String>> neighbors;

  /** Kept between climbs, so that a resolver that hangs holds only one thread. */
  private final HostResolver resolver;

  private String from = "";
  private String address = "";
  private List<String> names = List.of();

  /**
   * Prepares the climbs to a URL.
   *
   * @param url a URL that is not {@linkplain ClientUrl#unusable unusable}
   * @param neighbors returns the lines of /proc/net/arp
   */
  public Ladder(
      String url, Credentials credentials, Duration timeout, Supplier<List<String>> neighbors) {
    this.text = url;
    this.url = ClientUrl.of(url);
    this.credentials = credentials;
    this.timeout = timeout;
    this.neighbors = neighbors;
    this.resolver = new HostResolver(this.url, credentials.access().names());
  }

  /**
   * Takes the steps up to a given one. If the name fails, the result has its last known address.
   *
   * @param top {@code NAME} or {@code TCP}, or for a peer port {@code CERTIFICATE} or {@code
   *     SERVING}
   * @param id the ID of the member that a peer port should list
   */
  public Climb climb(Rung top, String id) throws InterruptedException {
    names = List.of();
    List<InetSocketAddress> addresses;
    try {
      addresses = resolver.addresses(timeout.toNanos());
    } catch (UnknownHostException unknown) {
      // The message is the host, followed by the text of gai_strerror(3).
      String why = String.valueOf(unknown.getMessage()).replaceFirst(".*: ", "");
      return failed(Rung.NAME, Kind.UNRESOLVABLE, "DNS lookup failed: " + lowerCase(why));
    } catch (TimeoutException silent) {
      return failed(Rung.NAME, Kind.TIMEOUT, "DNS lookup " + timedOut());
    }
    address = addresses.getFirst().getAddress().getHostAddress();
    if (top == Rung.NAME) {
      return passed(top);
    }
    Climb best = null;
    for (InetSocketAddress each : addresses.stream().limit(MAX_ADDRESSES).toList()) {
      Climb climb = climb(each, top, id);
      best = best == null || (climb.hostResponds() && !best.hostResponds()) ? climb : best;
      if (climb.connected()) {
        return climb;
      }
    }
    return Objects.requireNonNull(best);
  }

  private Climb climb(InetSocketAddress to, Rung top, String id) throws InterruptedException {
    address = to.getAddress().getHostAddress();
    from = source(to);
    int millis = Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE);
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(to, millis);
      socket.setSoTimeout(millis);
      Climb early = top != Rung.TCP && url.secure() ? handshake(socket) : null;
      if (early != null || top != Rung.SERVING) {
        return early == null ? passed(top) : early;
      }
    } catch (IOException failure) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      return unconnected(failure);
    }
    return identify(id);
  }

  /**
   * Returns the address itself if this machine has it, and otherwise the one that the kernel would
   * send from. Connecting a UDP socket sends nothing.
   */
  private String source(InetSocketAddress to) {
    // The kernel sends to a secondary address from the interface's primary one.
    if (Detours.device(address).isPresent()) {
      return address;
    }
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.connect(to);
      return socket.getLocalAddress().getHostAddress();
    } catch (IOException noRoute) {
      return "";
    }
  }

  private Climb unconnected(IOException failure) {
    String reason = lowerCase(String.valueOf(failure.getMessage()));
    if (!from.isEmpty() && RouteFault.lacksPort(List.of(failure))) {
      return failed(Rung.ROUTE, Kind.NO_ROUTE, ReadError.NO_LOCAL_PORT);
    }
    if (from.isEmpty() || RouteFault.isIn(List.of(failure))) {
      return failed(Rung.ROUTE, Kind.NO_ROUTE, reason);
    }
    if (failure instanceof ConnectException && reason.contains("refused")) {
      return failed(Rung.TCP, Kind.REFUSED, "connection refused");
    }
    String device = Detours.device(from).orElse("");
    // The columns are address, type, flags, MAC address, mask and device. Flag 2 is ATF_COM.
    String[] entry =
        neighbors.get().stream()
            .filter(line -> line.startsWith(address + " "))
            .map(line -> line.split("\\s+"))
            .filter(columns -> columns.length == 6)
            // After a route has changed, the previous interface still has an entry.
            .max(Comparator.comparing(columns -> columns[5].equals(device)))
            .orElse(null);
    if (entry != null && entry[2].equals("0x0")) {
      return failed(Rung.NEIGHBOR, Kind.NO_CONNECTION, "no ARP reply on " + entry[5]);
    }
    if (failure instanceof NoRouteToHostException) {
      // A host that responds to ARP has sent this error itself, as firewalld does by default.
      return entry != null
          ? failed(Rung.TCP, Kind.FORBIDDEN, "rejected by a firewall")
          : failed(Rung.TCP, Kind.NO_CONNECTION, reason);
    }
    return failed(
        Rung.TCP,
        Kind.NO_CONNECTION,
        failure instanceof SocketTimeoutException ? "connection " + timedOut() : reason);
  }

  /** Returns the result if the climb ends with the handshake, and otherwise null. */
  private @Nullable Climb handshake(Socket socket) {
    PeerHandshake tls = new PeerHandshake(credentials, socket, timeout);
    boolean welcome = true;
    try {
      tls.handshake(url, false).close();
    } catch (IOException failure) {
      welcome = false;
      if (tls.presented().isEmpty()) {
        return failure instanceof SocketTimeoutException
            ? failed(Rung.SERVING, Kind.TIMEOUT, "TLS handshake " + timedOut())
            : failed(Rung.TLS, Kind.TLS, TlsFault.explain(url.host(), List.of(failure)));
      }
    }
    List<X509Certificate> chain = tls.presented();
    if (!chain.isEmpty() && PeerCertificate.of(credentials.identity().path(chain)).verified()) {
      List<String> all = PeerHandshake.names(chain.getFirst());
      names = all.stream().limit(Climb.MAX_NAMES).map(OneLine::brief).toList();
      if (all.stream().noneMatch(result(Rung.CERTIFICATE, null)::isCoveredBy)) {
        return failed(
            Rung.CERTIFICATE,
            Kind.TLS,
            names.isEmpty()
                ? "its certificate lists no names"
                : "its certificate is only for " + WordList.of(names));
      }
    }
    // The peers may have a CA of their own, and then nothing above this step can be tested.
    return welcome ? null : passed(Rung.CERTIFICATE);
  }

  private Climb identify(String id) throws InterruptedException {
    try {
      return MemberHttp.members(credentials, URI.create(text), timeout).stream()
              .anyMatch(each -> each.id().equals(id))
          ? passed(Rung.SERVING)
          : failed(Rung.MEMBER, Kind.NOT_ETCD, "an etcd of another cluster responds");
    } catch (SourceException failure) {
      Climb placed = Climb.of(text, failure.error());
      return switch (placed.rung()) {
        case TLS -> url.secure() ? passed(Rung.CERTIFICATE) : result(Rung.TLS, failure.error());
        case MEMBER -> failed(Rung.MEMBER, Kind.NOT_ETCD, "not an etcd peer port");
        default -> result(placed.rung(), failure.error());
      };
    }
  }

  private String timedOut() {
    return "timed out after " + TransportFault.text(timeout);
  }

  private static String lowerCase(String message) {
    return OneLine.brief(message).toLowerCase(Locale.ROOT);
  }

  private Climb passed(Rung rung) {
    return result(rung, null);
  }

  private Climb failed(Rung rung, Kind kind, String reason) {
    return result(rung, new ReadError(kind, reason));
  }

  private Climb result(Rung rung, @Nullable ReadError error) {
    return new Climb(text, from, address, rung, error, names);
  }
}
