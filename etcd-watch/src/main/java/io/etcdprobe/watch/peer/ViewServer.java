package io.etcdprobe.watch.peer;

import io.etcdprobe.core.common.timing.NanoClock;
import io.etcdprobe.core.watch.history.PeerView;
import java.net.InetAddress;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Decides who gets this sidecar's view, and writes it (decision 0096). Thread-safe. */
public final class ViewServer {

  static final String PATH = "/api/v1/view";

  static final int OK = 200;
  static final int BAD_REQUEST = 400;
  static final int FORBIDDEN = 403;
  static final int NOT_FOUND = 404;
  static final int UNAVAILABLE = 503;

  /** How many TLS handshakes one member's host may start at once. So may all others together. */
  static final int BURST = 5;

  private static final Duration PER_HANDSHAKE = Duration.ofSeconds(1);

  /**
   * A response.
   *
   * @param body a JSON document if the status is 200, and otherwise one line of text
   */
  public record Response(int status, String body) {}

  private final Function<Instant, @Nullable PeerView> views;
  private final PeerViews peers;
  private final InstantSource wallClock;
  private final NanoClock clock;

  /** The handshakes by member ID. All other hosts share the empty ID. */
  private final Map<String, Budget> handshakes = new HashMap<>();

  /**
   * Creates the server's logic.
   *
   * @param views returns our view after a time, or null while there is none
   * @param peers knows our member and its credentials, and is told which peer has news
   */
  public ViewServer(
      Function<Instant, @Nullable PeerView> views,
      PeerViews peers,
      InstantSource wallClock,
      NanoClock clock) {
    this.views = views;
    this.peers = peers;
    this.wallClock = wallClock;
    this.clock = clock;
  }

  /**
   * Returns whether a client may start a TLS handshake now. Each costs a signature before the
   * client has proved anything, which takes up to 20ms of CPU time.
   */
  public boolean affordsHandshake(InetAddress client) throws InterruptedException {
    String member = peers.memberAt(client).orElse("");
    synchronized (handshakes) {
      long now = clock.nanoTime();
      handshakes.values().removeIf(each -> each.full(now));
      Budget budget =
          handshakes.computeIfAbsent(member, _ -> new Budget(PER_HANDSHAKE, BURST, now));
      if (budget.empty(now)) {
        return false;
      }
      budget.spend(1, now);
      return true;
    }
  }

  /**
   * Responds to a GET request. It can wait for a DNS lookup.
   *
   * @param local whether the client is on this machine
   * @param chain the client's certificates; empty without TLS
   */
  public Response respond(
      URI target, InetAddress client, boolean local, List<X509Certificate> chain)
      throws InterruptedException {
    PeerViews.Self self = peers.self();
    if (self == null) {
      return starting();
    }
    // A connection can outlive its certificate, so the handshake's check is repeated.
    if (self.route().secure()
        ? !self.route().credentials().identity().trustsSidecar(chain)
        : !local && peers.memberAt(client).isEmpty()) {
      return text(FORBIDDEN, "Only the other members' sidecars get this view.");
    }
    if (!PATH.equals(target.getPath())) {
      return text(NOT_FOUND, "This port is only for the other sidecars.");
    }
    Map<String, String> query = parameters(Objects.requireNonNullElse(target.getRawQuery(), ""));
    peers.hasNews(query.getOrDefault("news", ""));
    try {
      return view(Instant.parse(query.getOrDefault("after", "1970-01-01T00:00:00Z")), self);
    } catch (DateTimeParseException invalid) {
      return text(BAD_REQUEST, "after must be a time such as 2026-12-29T03:15:02Z.");
    }
  }

  /** Writes one view at a time, because that can take some megabytes of the heap. */
  private synchronized Response view(Instant after, PeerViews.Self self) {
    PeerView view = views.apply(after);
    return view == null
        ? starting()
        : new Response(OK, ViewDocument.write(view, self.memberId(), wallClock.instant()));
  }

  private static Map<String, String> parameters(String query) {
    Map<String, String> values = new HashMap<>();
    for (String pair : query.split("&", -1)) {
      String[] parts = pair.split("=", 2);
      values.put(parts[0], parts.length == 1 ? "" : parts[1]);
    }
    return values;
  }

  private static Response starting() {
    return text(UNAVAILABLE, "This sidecar does not know its member yet.");
  }

  private static Response text(int status, String line) {
    return new Response(status, line + "\n");
  }
}
