package io.etcdprobe.watch.peer;

import io.etcdprobe.core.common.timing.NanoClock;
import io.etcdprobe.core.watch.history.PeerView;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.http.SidecarHttp;
import io.etcdprobe.watch.client.http.ViewHttp;
import io.etcdprobe.watch.client.parse.SourceException;
import io.etcdprobe.watch.peer.Missing.ViewException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Consumer;

/** Fetches and checks the views of one sidecar at one address. Use it from one thread. */
final class ViewClient implements AutoCloseable {

  /** A peer may send its week of records twice, and then one record in each {@link #PER_RECORD}. */
  static final int BURST = 400;

  private static final Duration PER_RECORD = Duration.ofMillis(500);

  /**
   * How far back to ask again after the peer's clock was set back. It is more than a quiet
   * interval.
   */
  private static final Duration REWIND = Duration.ofMinutes(2);

  /**
   * The member whose sidecar is asked, as our member list has it.
   *
   * @param clusterId our cluster's ID
   */
  record Member(String clusterId, String id, String name) {}

  private final Member member;
  private final ClientUrl address;
  private final InstantSource wallClock;
  private final NanoClock clock;
  private final ViewHttp http;
  private final PeerClock peerClock = new PeerClock();
  private final Budget budget;

  /** The time on the peer's clock up to which we have its records. */
  private Instant after;

  /**
   * Creates a client without connecting yet.
   *
   * @param since leaves out the records that ended before this time
   */
  ViewClient(
      Member member,
      Route route,
      ClientUrl address,
      Instant since,
      InstantSource wallClock,
      NanoClock clock) {
    this.member = member;
    this.address = address;
    this.after = since;
    this.wallClock = wallClock;
    this.clock = clock;
    budget = new Budget(PER_RECORD, BURST, clock.nanoTime());
    http = new ViewHttp(route.credentials(), address, route.timeout());
  }

  ClientUrl address() {
    return address;
  }

  /**
   * Passes on what is new since the last call, in one view or several.
   *
   * @param news our member's ID if the peer should fetch our view too, or an empty string
   */
  void fetch(String news, Consumer<PeerView> views) throws ViewException, InterruptedException {
    try {
      boolean more = true;
      while (more) {
        more = fetchOne(news, views);
      }
    } catch (SourceException failed) {
      throw new ViewException(Missing.of(failed.kind()));
    } catch (RuntimeException impossibleValue) {
      // For example, a time overflows. Nothing that a peer sends may end the polling.
      throw new ViewException(Missing.OTHER_VERSION);
    }
  }

  /** Returns whether there is more. */
  private boolean fetchOne(String news, Consumer<PeerView> views)
      throws ViewException, SourceException, InterruptedException {
    if (budget.empty(clock.nanoTime())) {
      throw new ViewException(Missing.TOO_MUCH);
    }
    String query = "after=" + after + (news.isEmpty() ? "" : "&news=" + news);
    Instant sent = wallClock.instant();
    ViewHttp.Reply reply = get(query);
    Instant received = wallClock.instant();
    ViewDocument document =
        ViewDocument.read(reply.body()).orElseThrow(() -> new ViewException(Missing.OTHER_VERSION));
    boolean empty = document.records().isEmpty() && !document.more();
    budget.spend(
        document.more() ? PeerView.MAX_RECORDS : document.records().size(), clock.nanoTime());
    if (!document.clusterId().equals(member.clusterId())
        || !document.memberId().equals(member.id())) {
      throw new ViewException(Missing.OTHER_MEMBER);
    }
    if (document.time().isAfter(document.clock())) {
      throw new ViewException(Missing.STUCK);
    }
    Duration before = peerClock.offset();
    peerClock.see(sent, document.clock(), received);
    views.accept(document.view(member.name(), peerClock.offset()));
    // An empty view does not move the cursor, because the peer may not have read its history yet.
    if (!empty) {
      after = document.time();
    } else if (peerClock.offset().minus(before).compareTo(PeerClock.TOLERANCE) > 0) {
      Instant earlier = document.clock().minus(REWIND);
      after = earlier.isBefore(after) ? earlier : after;
    }
    if (!document.more()
        && document.time().plus(SidecarHttp.MAX_REPORT_AGE).isBefore(document.clock())) {
      throw new ViewException(Missing.STUCK);
    }
    return document.more();
  }

  /** Returns a response with status 200. */
  private ViewHttp.Reply get(String query)
      throws ViewException, SourceException, InterruptedException {
    ViewHttp.Reply reply = http.get(ViewServer.PATH + "?" + query);
    return switch (reply.status()) {
      case ViewServer.OK -> reply;
      case ViewServer.FORBIDDEN ->
          throw new ViewException(address.secure() ? Missing.TLS : Missing.UNKNOWN_SOURCE);
      case ViewServer.UNAVAILABLE -> throw new ViewException(Missing.STUCK);
      default -> throw new ViewException(Missing.OTHER_VERSION);
    };
  }

  @Override
  public void close() {
    http.close();
  }
}
