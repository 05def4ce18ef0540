package io.etcdprobe.watch.peer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcdprobe.core.common.timing.NanoClock;
import io.etcdprobe.core.watch.history.PeerView;
import io.etcdprobe.core.watch.sidecar.PeerEndpoint;
import io.etcdprobe.watch.client.access.Identity;
import io.etcdprobe.watch.client.access.Signatures;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Serves this sidecar's view (decision 0096). No request can make it sign more than hourly. */
public final class ViewServer implements PeerEndpoint {

  static final int OK = 200;
  static final int BAD_REQUEST = 400;
  static final int UNAUTHORIZED = 401;
  static final int TOO_MANY = 429;
  static final int UNAVAILABLE = 503;

  /** Starts the text of a 401 response if a signature can replace the password. */
  static final String CHALLENGE = "Give a user name and password, or sign this challenge: ";

  /** How many signatures from one address are verified at once. A peer sends one per hour. */
  static final int BURST = 5;

  private static final Duration PER_SIGNATURE = Duration.ofSeconds(1);

  /** The most addresses whose signatures are verified at the same time. */
  static final int MAX_CLIENTS = 10;

  /**
   * Our temporary key.
   *
   * @param proof its public key and the signature of that, separated by a space
   */
  private record Session(Identity identity, long sinceNanos, SessionKey key, String proof) {}

  private final Function<Instant, @Nullable PeerView> views;
  private final PeerViews peers;
  private final InstantSource wallClock;
  private final NanoClock clock;
  private final Map<String, Budget> budgets = new HashMap<>();
  private final SequencedSet<String> admitted = new LinkedHashSet<>();
  private String challenge = "";
  private long challengeNanos;
  private @Nullable Session session;

  /**
   * Creates the endpoint.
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

  @Override
  public synchronized Response respond(Request request) {
    PeerViews.Self self = peers.self();
    if (self == null) {
      return starting();
    }
    Response refusal = request.loggedIn() ? null : refusal(request, self);
    if (refusal != null) {
      return refusal;
    }
    Map<String, String> query = parameters(request.query());
    peers.hasNews(query.getOrDefault("news", ""));
    PeerView view;
    try {
      view = views.apply(Instant.parse(query.getOrDefault("after", "1970-01-01T00:00:00Z")));
    } catch (DateTimeParseException invalid) {
      return text(BAD_REQUEST, "after must be a time such as 2026-12-29T03:15:02Z.");
    }
    if (view == null) {
      return starting();
    }
    String body = ViewDocument.write(view, self.memberId(), wallClock.instant());
    String clientKey = query.get("key");
    if (!self.route().signed() || clientKey == null) {
      return new Response(OK, body, "");
    }
    Session own = session(self.route().credentials().identity());
    String mac = own.key().mac(clientKey, request.query(), body.getBytes(UTF_8));
    return new Response(OK, body, mac + " " + own.proof());
  }

  private Session session(Identity identity) {
    if (session == null || !session.identity().equals(identity) || expired(session.sinceNanos())) {
      SessionKey key = new SessionKey();
      String signature =
          Signatures.sign(identity, SessionKey.CONTEXT, key.publicKey().getBytes(UTF_8));
      session = new Session(identity, clock.nanoTime(), key, key.publicKey() + " " + signature);
    }
    return session;
  }

  private boolean expired(long sinceNanos) {
    return clock.nanoTime() - sinceNanos > SessionKey.LIFETIME.toNanos();
  }

  /** Returns null if a client without a password has signed our challenge. */
  private @Nullable Response refusal(Request request, PeerViews.Self self) {
    if (!self.route().signed()) {
      return text(UNAUTHORIZED, "A user name and password are required.");
    }
    if (challenge.isEmpty() || expired(challengeNanos)) {
      challenge = UUID.randomUUID().toString();
      challengeNanos = clock.nanoTime();
      admitted.clear();
    }
    String signature = request.signature();
    if (!signature.isEmpty() && !admitted.contains(signature)) {
      if (!affords(request.client())) {
        return tooMany();
      }
      if (Signatures.verify(
          self.route().credentials().identity(),
          requestContext(self.memberId(), request.listenerKey()),
          challenge.getBytes(UTF_8),
          signature)) {
        admitted.add(signature);
      }
      if (admitted.size() > MAX_CLIENTS) {
        admitted.removeFirst();
      }
    }
    return admitted.contains(signature) ? null : text(UNAUTHORIZED, CHALLENGE + challenge);
  }

  /** Binds a request to its receiver, so that an attacker who intercepts TLS cannot pass it on. */
  static String requestContext(String memberId, String listenerKey) {
    return "request " + memberId + " " + listenerKey;
  }

  private boolean affords(String client) {
    long now = clock.nanoTime();
    budgets.values().removeIf(each -> each.full(now));
    Budget budget = budgets.get(client);
    if (budget == null ? budgets.size() == MAX_CLIENTS : budget.empty(now)) {
      return false;
    }
    budgets.computeIfAbsent(client, _ -> new Budget(PER_SIGNATURE, BURST, now)).spend(1, now);
    return true;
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

  private static Response tooMany() {
    return text(TOO_MANY, "Too many signatures were sent.");
  }

  private static Response text(int status, String line) {
    return new Response(status, line + "\n", "");
  }

  @Override
  public Map<String, String> pages() {
    return peers.pages();
  }
}
