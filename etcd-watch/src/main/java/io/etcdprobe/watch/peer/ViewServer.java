package io.etcdprobe.watch.peer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcdprobe.core.common.timing.NanoClock;
import io.etcdprobe.core.watch.history.PeerView;
import io.etcdprobe.core.watch.sidecar.PeerEndpoint;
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

/**
 * Serves this sidecar's view (decision 0096). Anyone may ask, so each client address has a budget
 * for signatures.
 */
public final class ViewServer implements PeerEndpoint {

  static final int OK = 200;
  static final int BAD_REQUEST = 400;
  static final int UNAUTHORIZED = 401;
  static final int TOO_MANY = 429;
  static final int UNAVAILABLE = 503;

  /** Starts the text of a 401 response if a signature can replace the password. */
  static final String CHALLENGE = "Give a user name and password, or sign this challenge: ";

  /** A peer asks at most once per second, and needs 10 requests for a week of records. */
  static final int BURST = 20;

  private static final Duration PER_SIGNATURE = Duration.ofMillis(333);

  /** The most addresses that get signatures at the same time. */
  static final int MAX_CLIENTS = 10;

  /** How long a request's signature is valid. Until then, it is verified only once. */
  private static final Duration CHALLENGE_LIFETIME = Duration.ofHours(1);

  private final Function<Instant, @Nullable PeerView> views;
  private final PeerViews peers;
  private final InstantSource wallClock;
  private final NanoClock clock;
  private final Map<String, Budget> budgets = new HashMap<>();
  private final SequencedSet<String> admitted = new LinkedHashSet<>();
  private String challenge = "";
  private long challengeNanos;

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
    boolean signs =
        self.route().signed()
            && query.containsKey("nonce")
            && (!view.records().isEmpty() || query.containsKey("sign"));
    if (signs && !affords(request.client())) {
      return tooMany();
    }
    String body = ViewDocument.write(view, self.memberId(), wallClock.instant());
    return new Response(
        OK,
        body,
        signs
            ? Signatures.sign(
                self.route().credentials().identity(),
                responseContext(request.query()),
                body.getBytes(UTF_8))
            : "");
  }

  /** Returns null if a client without a password has signed our challenge. */
  private @Nullable Response refusal(Request request, PeerViews.Self self) {
    if (!self.route().signed()) {
      return text(UNAUTHORIZED, "A user name and password are required.");
    }
    if (challenge.isEmpty() || clock.nanoTime() - challengeNanos > CHALLENGE_LIFETIME.toNanos()) {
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

  /** Binds a request to its receiver, so that whoever intercepts TLS cannot pass it on. */
  static String requestContext(String memberId, String listenerKey) {
    return "request " + memberId + " " + listenerKey;
  }

  /** Binds a response to the nonce and the other parameters of its request. */
  static String responseContext(String query) {
    return "response " + query;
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
    return text(TOO_MANY, "Too many signatures were requested.");
  }

  private static Response text(int status, String line) {
    return new Response(status, line + "\n", "");
  }

  @Override
  public Map<String, String> pages() {
    return peers.pages();
  }
}
