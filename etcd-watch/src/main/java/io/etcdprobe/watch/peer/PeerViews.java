package io.etcdprobe.watch.peer;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.history.HistoryRecorder;
import io.etcdprobe.core.watch.history.PeerView;
import io.etcdprobe.core.watch.history.Roster;
import io.etcdprobe.watch.client.access.ClientUrl;
import java.net.InetAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the views of the other members' sidecars in the background (decision 0096). No method
 * waits for a peer. Call {@link #update} and {@link #close} from one thread.
 */
public final class PeerViews implements AutoCloseable {

  /** etcd recommends at most seven members. This limits the cost of a longer list. */
  private static final int MAX_PEERS = 10;

  /** Receives the results, on the threads that fetch them. */
  public interface Listener {

    /** Takes a view that has our name for its member, and times on our clock. */
    void add(String memberId, PeerView view);

    /** Notes that a sidecar no longer responds, or that its member has left. */
    void lost(String memberId);

    /**
     * Notes that a peer is the first to see trouble, so that the next evaluation should not wait.
     */
    default void troubleBegins() {}

    /** Takes a line about a change of the connection to a member's sidecar. */
    default void log(String member, String line) {}
  }

  /**
   * Our side of the exchange.
   *
   * @param news whether our view changes, so that the peers should fetch it
   */
  record Self(Route route, String memberId, boolean news) {}

  private final Listener listener;
  private final Instant since;
  private final Map<String, PeerPoller> pollers = new ConcurrentHashMap<>();
  private @Nullable Route route;
  private Roster roster = new Roster("", "", "", List.of());
  private boolean lacksCertificate;
  private @Nullable Instant aloneSince;
  private volatile @Nullable Self self;

  /**
   * Creates an exchange without peers.
   *
   * @param since leaves out the records that ended before this time
   */
  public PeerViews(Listener listener, Instant since) {
    this.listener = listener;
    this.since = since;
  }

  /** Creates an exchange that adds the records after a time to a recorder. */
  public static PeerViews into(HistoryRecorder recorder, Instant since) {
    return new PeerViews(
        new Listener() {
          @Override
          public void add(String memberId, PeerView view) {
            recorder.add(memberId, view);
          }

          @Override
          public void lost(String memberId) {
            recorder.lost(memberId);
          }
        },
        since);
  }

  /**
   * Follows the member list, and adapts the polling rate. Call this after each evaluation.
   *
   * @param way how to reach the peers; null to exchange nothing
   * @param known the members; null keeps the previous ones, as for a moment after a reload
   * @param report the latest report, with the peers' findings
   * @param own our current view; null if we serve none
   */
  public void update(
      @Nullable Route way, @Nullable Roster known, WatchReport report, @Nullable PeerView own) {
    Roster now = known == null ? roster : known;
    boolean news = own != null && PollSchedule.inTrouble(own);
    self =
        way == null || own == null || now.memberId().isEmpty()
            ? null
            : new Self(way, now.memberId(), news);
    boolean lacking = way != null && way.lacksCertificate();
    if (!now.equals(roster) || !Objects.equals(way, route) || lacking != lacksCertificate) {
      roster = now;
      route = way;
      lacksCertificate = lacking;
      follow(way == null || lacking ? List.of() : targets(way));
    }
    boolean trouble = news || !report.trouble().isEmpty();
    pollers.values().forEach(each -> each.update(trouble, self != null));
  }

  private List<String> ownHosts() {
    return roster.own().map(Route::hosts).orElse(List.of());
  }

  private List<PeerPoller.Target> targets(Route way) {
    List<String> ownHosts = ownHosts();
    return roster.members().stream()
        .filter(each -> !each.neverStarted())
        .map(each ->
            new PeerPoller.Target(
                new ViewClient.Member(roster.clusterId(), each.id(), each.name()),
                way,
                way.addresses(each, ownHosts)))
        .filter(each -> !each.addresses().isEmpty())
        .limit(MAX_PEERS)
        .toList();
  }

  private void follow(List<PeerPoller.Target> targets) {
    for (PeerPoller poller : List.copyOf(pollers.values())) {
      if (!targets.contains(poller.target())) {
        pollers.remove(poller.target().member().id());
        poller.close();
      }
    }
    for (PeerPoller.Target target : targets) {
      if (!pollers.containsKey(target.member().id())) {
        PeerPoller poller = new PeerPoller(target, since, listener, this::self);
        pollers.put(target.member().id(), poller);
        poller.start();
      }
    }
  }

  /** Returns a report with a note for each missing view. */
  public WatchReport addNotes(WatchReport report) {
    // Without a sidecar on any node, a firewall that blocks their port is no problem.
    if (self == null && hosts().isEmpty()) {
      return report;
    }
    List<Finding> notes = new ArrayList<>();
    aloneNote(report.time()).ifPresent(notes::add);
    for (PeerPoller poller : pollers.values()) {
      PeerPoller.Failure failure = poller.failure();
      String member = poller.target().member().name();
      // A member without a sidecar is normal, until its own view would help.
      if (failure != null
          && (failure.reason() != Missing.NOT_LISTENING
              || report.trouble().stream().anyMatch(each -> each.member().equals(member)))) {
        boolean reachable =
            report.members().stream()
                .anyMatch(each -> each.name().equals(member) && each.reachable());
        notes.add(
            new Finding(
                member,
                Cause.VIEW_MISSING,
                Severity.INFO,
                failure.since().isAfter(report.time()) ? report.time() : failure.since(),
                failure.text(reachable),
                List.of(),
                failure.reason().steps(member, failure.address().port(), reachable)));
      }
    }
    notes.sort(Comparator.comparing(Finding::member));
    return notes.isEmpty()
        ? report
        : report.withFindings(Stream.concat(report.findings().stream(), notes.stream()).toList());
  }

  /**
   * Returns one note for all peers if this sidecar shares with none, and no other note says why.
   */
  private Optional<Finding> aloneNote(Instant now) {
    Optional<Alone> alone = Optional.ofNullable(route).flatMap(this::alone);
    if (alone.isEmpty()) {
      aloneSince = null;
      return Optional.empty();
    }
    aloneSince = aloneSince == null || aloneSince.isAfter(now) ? now : aloneSince;
    return Optional.of(alone.get().note(aloneSince));
  }

  private Optional<Alone> alone(Route way) {
    if (lacksCertificate && roster.members().size() > 1) {
      return Optional.of(Alone.WITHOUT_CERTIFICATE);
    }
    if (way.loopback() && Route.hasRemotePeers(roster)) {
      return Optional.of(Alone.onLoopback(ownHosts(), way.port()));
    }
    boolean refused =
        pollers.values().stream()
            .map(each -> Optional.ofNullable(each.failure()).map(PeerPoller.Failure::reason))
            .allMatch(Optional.of(Missing.NOT_LISTENING)::equals);
    return refused && serves() ? Optional.of(Alone.unanswered(way.port())) : Optional.empty();
  }

  /** Returns whether we have a view, and a peer that may want it. */
  public boolean serves() {
    return self != null && !pollers.isEmpty();
  }

  /** Returns the ID of the other member whose host has an address. It can wait for DNS. */
  Optional<String> memberAt(InetAddress address) throws InterruptedException {
    for (PeerPoller poller : pollers.values()) {
      if (poller.hosts().contain(address)) {
        return Optional.of(poller.target().member().id());
      }
    }
    return Optional.empty();
  }

  /** Returns our side of the exchange, or null while we have no view to serve. */
  @Nullable Self self() {
    return self;
  }

  /** Polls a member's sidecar soon. An unknown ID is ignored. */
  void hasNews(String memberId) {
    PeerPoller poller = pollers.get(memberId);
    if (poller != null) {
      poller.hasNews();
    }
  }

  /** Returns the hosts of the sidecars that have responded, by member name. */
  public Map<String, String> hosts() {
    Map<String, String> hosts = new TreeMap<>();
    for (PeerPoller poller : pollers.values()) {
      ClientUrl address = poller.answered();
      if (address != null) {
        hosts.put(poller.target().member().name(), address.host());
      }
    }
    return hosts;
  }

  @Override
  public void close() {
    follow(List.of());
  }
}
