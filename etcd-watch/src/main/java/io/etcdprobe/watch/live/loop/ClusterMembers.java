package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.finding.UnwatchedMember;
import io.etcdprobe.core.member.Alarm;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.core.watch.window.Membership;
import io.etcdprobe.core.watch.window.NodeReading;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which endpoints of a cluster are watched, which member is at each, and which members join
 * or leave. This class is not thread-safe.
 */
final class ClusterMembers {

  private final WatchOptions options;
  private final LeaderLog leaders;
  private final Function<URI, MemberSampler> sampling;
  private final Discovery discovery;
  private final MembershipTracker tracker = new MembershipTracker();
  private final Map<URI, MemberSampler> samplers = new LinkedHashMap<>();

  /** The cluster's member list, or null if no member has returned one yet. */
  private @Nullable ReadResult<List<MemberInfo>> list;

  private NodeReading node = NodeReading.NONE;

  /** The member that was at the first endpoint before this process started, or null. */
  private @Nullable MemberInfo remembered;

  /** Whether the first endpoint has its ID and name only from {@link #remembered}. */
  private boolean assumed;

  /**
   * Starts polling the configured endpoints.
   *
   * @param leaders the record of leader changes. It is cleared when an endpoint turns out to belong
   *     to another cluster.
   * @param sampling a function that starts polling an endpoint
   */
  ClusterMembers(WatchOptions options, LeaderLog leaders, Function<URI, MemberSampler> sampling) {
    this.options = options;
    this.leaders = leaders;
    this.sampling = sampling;
    this.discovery = new Discovery(options.endpoints());
    options.endpoints().forEach(this::join);
  }

  private WatchedMember join(URI endpoint) {
    MemberSampler sampler = sampling.apply(endpoint);
    samplers.put(endpoint, sampler);
    return sampler.member;
  }

  /** Takes over the member list, the discovered endpoints and the identity of each member. */
  void continueFrom(ClusterMembers earlier) {
    list = earlier.list;
    assumed = earlier.assumed;
    for (WatchedMember known : earlier.watched()) {
      // The first member may have changed its address.
      URI endpoint = known == earlier.first() ? first().endpoint : known.endpoint;
      if (options.discover() && !samplers.containsKey(endpoint)) {
        join(endpoint);
      }
      Optional.ofNullable(samplers.get(endpoint)).ifPresent(now -> now.member.continueFrom(known));
    }
  }

  /** Sets the member that the first endpoint is named after while nothing else identifies it. */
  void remember(@Nullable MemberInfo member) {
    remembered = member;
  }

  /** Returns the {@link MemberSampler} that polls each watched endpoint. */
  Collection<MemberSampler> samplers() {
    return samplers.values();
  }

  List<WatchedMember> watched() {
    return samplers.values().stream().map(sampler -> sampler.member).toList();
  }

  /**
   * Returns the member at the first endpoint. If a member on this machine is watched, it is always
   * the first.
   */
  WatchedMember first() {
    return samplers.values().iterator().next().member;
  }

  /** Returns the cluster's member list, or an empty list if it is unknown. */
  List<MemberInfo> listed() {
    return list == null || list.answer() == null ? List.of() : list.answer();
  }

  /**
   * Returns the member list if it is known. Otherwise, returns the error from the first endpoint
   * that failed to provide the list. Returns null if there is no list and no error yet.
   */
  @Nullable ReadResult<List<MemberInfo>> list() {
    if (list != null) {
      return list;
    }
    for (WatchedMember member : watched()) {
      ReadResult<List<MemberInfo>> latest = member.members.latest();
      UnwatchedMember other = member.unwatched;
      if (latest != null && other != null) {
        return latest.failed(
            new ReadError(ReadError.Kind.NOT_ETCD, other.name() + ": " + other.reason()));
      }
      if (latest != null && !latest.ok()) {
        return latest;
      }
    }
    return null;
  }

  /**
   * Returns a map from member ID to the member's client. A member is included only if it responded
   * to its latest linearizable read.
   */
  Map<String, MemberSource> responding() {
    Map<String, MemberSource> sources = new LinkedHashMap<>();
    for (MemberSampler sampler : samplers.values()) {
      ReadResult<Long> read = sampler.member.linearizable.latest();
      ReadError error = read == null ? null : read.error();
      if (read != null && (error == null || error.refusal()) && !sampler.member.id.isEmpty()) {
        sources.putIfAbsent(sampler.member.id, sampler.source);
      }
    }
    return sources;
  }

  /**
   * Returns the client for a working member. Prefers a member that responded to its latest
   * linearizable read. If the cluster has no quorum, uses any member that responds. Returns null if
   * no member responds or the member list has not been requested yet.
   */
  @Nullable MemberSource anySource() {
    if (list() == null) {
      return null;
    }
    return Stream.concat(
            responding().values().stream(),
            samplers.values().stream()
                .filter(sampler -> sampler.member.answers() && !sampler.member.foreign())
                .map(sampler -> sampler.source))
        .findFirst()
        .orElse(null);
  }

  /**
   * Returns the client for the watched member with this ID. If the member has several endpoints,
   * one that responds is preferred.
   *
   * @throws java.util.NoSuchElementException if no watched member has this ID
   */
  MemberSource source(String id) {
    return samplers.values().stream()
        .filter(sampler -> sampler.member.id.equals(id))
        .min(Comparator.comparing(sampler -> !sampler.member.answers()))
        .orElseThrow()
        .source;
  }

  /** Returns the watched endpoints, except those of a proxy or load balancer. */
  private Set<URI> direct() {
    return watched().stream()
        .filter(member -> !member.proxied())
        .map(member -> member.endpoint)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /**
   * Identifies the member at each endpoint from the latest responses. Then starts watching members
   * that joined, and stops watching discovered members that left.
   *
   * @param now the monotonic time, in nanoseconds
   * @param local the latest reading of this node's flags, files and peer ports
   */
  void update(long now, NodeReading local) {
    if (assumed) {
      first().id = "";
      first().name = "";
    }
    node = named(local);
    detectProxies();
    ReadResult<List<MemberInfo>> led = latestList(true);
    ReadResult<List<MemberInfo>> latest = led == null ? latestList(false) : led;
    list = latest == null ? list : latest;
    Optional.ofNullable(local.waiting()).ifPresent(own -> learn(own.self(), own.members(), now));
    Optional.ofNullable(local.hung()).ifPresent(own -> learn(own.self(), own.members(), now));
    watched().forEach(this::identify);
    watched().forEach(this::detectRemovedMember);
    if (list != null) {
      follow(now);
      tracker.see(listed(), list.endNanos());
    }
    assumed = assumeRemembered();
  }

  /**
   * Returns whether the first endpoint got the remembered ID and name. Any reading overrules them.
   */
  private boolean assumeRemembered() {
    MemberInfo saved = remembered;
    WatchedMember first = first();
    NodeReading.Stopped files = node.stopped();
    if (saved == null
        || list != null
        || first.unwatched != null
        || !first.id.isEmpty()
        || (files != null && !files.id().isEmpty() && !files.id().equals(saved.id()))) {
      return false;
    }
    first.id = saved.id();
    first.name = saved.name();
    return true;
  }

  /**
   * Gives a stopped member the name that it had while it ran, because its files may lack it. If it
   * was stopped before the watch began, its endpoint gets the name from the files.
   */
  private NodeReading named(NodeReading local) {
    NodeReading.Stopped stopped = local.stopped();
    if (stopped != null
        && samplers.size() == 1
        && first().name.isEmpty()
        && Integer.valueOf(first().endpoint.getPort()).equals(stopped.clientPort())) {
      first().name = stopped.name();
    }
    for (WatchedMember member : watched()) {
      if (stopped != null && member.id.equals(stopped.id()) && !member.name.isEmpty()) {
        return new NodeReading(null, null, stopped.withName(member.name), null, local.ladder());
      }
    }
    return local;
  }

  /** Takes the names and the member list from a peer port, until the client API provides them. */
  private void learn(MemberInfo self, List<MemberInfo> members, long now) {
    list = list == null ? ReadResult.answered(now, now, members) : list;
    for (WatchedMember member : watched()) {
      MemberInfo info =
          member == first() ? self : Discovery.onHost(members, member.endpoint).orElse(null);
      if (info != null && member.id.isEmpty() && member.unwatched == null) {
        member.id = info.id();
        member.name = info.name();
      }
    }
  }

  private void detectProxies() {
    List<WatchedMember> watched = watched();
    String cluster = ProxyDetector.cluster(watched);
    for (WatchedMember member : watched) {
      boolean wasForeign = member.foreign();
      ClusterChanges.followLog(member);
      member.alone = ClusterChanges.isAlone(member, cluster, listed(), watched);
      member.twin = ClusterChanges.isTwin(member, watched);
      member.unwatched = ProxyDetector.of(member, cluster);
      if (member.foreign() && !wasForeign) {
        leaders.reset();
      }
      if (member.unwatched != null) {
        member.id = "";
        member.name = "";
      }
    }
  }

  /**
   * Returns the latest member list regardless of its age, because a cluster that is down still has
   * the same members. A member without a leader may be partitioned and may have missed membership
   * changes. So use a list from such a member only if there is no other list.
   *
   * @param led whether to use only lists from members that had a leader
   */
  private @Nullable ReadResult<List<MemberInfo>> latestList(boolean led) {
    ReadResult<List<MemberInfo>> latest = null;
    for (WatchedMember member : watched()) {
      for (ReadResult<List<MemberInfo>> outcome : member.members.all().reversed()) {
        List<MemberInfo> answer = outcome.answer();
        if (latest != null && outcome.endNanos() - latest.endNanos() <= 0) {
          break;
        }
        if (answer != null
            && !member.foreign()
            && !ProxyDetector.ofProxy(answer)
            && ClusterChanges.isCredible(member, outcome, listed(), watched())
            && (!led || member.hadLeader(outcome.endNanos()))) {
          latest = outcome;
        }
      }
    }
    return latest;
  }

  /**
   * Sets the ID and name of the member at an endpoint. An endpoint that does not respond normally
   * keeps its member's name. The name changes only if that member has left the cluster and the
   * member list shows another member at the endpoint.
   */
  private void identify(WatchedMember member) {
    if (member.unwatched != null) {
      return;
    }
    String id = member.latestId();
    boolean met =
        !id.isEmpty()
            && (member.answers() || listed().stream().anyMatch(info -> info.id().equals(id)));
    MemberInfo found =
        listed().stream()
            .filter(info -> met ? info.id().equals(id) : Discovery.serves(info, member.endpoint))
            .findFirst()
            .orElse(null);
    MetricsReading page = member.metrics.last();
    if (found != null) {
      member.id = found.id();
      member.name = found.name().isEmpty() ? member.name : found.name();
    } else if (!id.isEmpty()) {
      member.id = id;
    } else if (page != null && member.id.isEmpty()) {
      // Without credentials for the client port, only the metrics have the ID.
      member.id = page.memberId();
    }
  }

  /**
   * Detects that a configured endpoint stopped responding because its member left the cluster. Such
   * a member must not be reported as down.
   */
  private void detectRemovedMember(WatchedMember member) {
    URI endpoint = member.endpoint;
    if (!listed().isEmpty()
        && options.endpoints().contains(endpoint)
        && (!member.id.isEmpty() || isOutdated(member))
        && !member.answers()
        && listed().stream()
            .noneMatch(info -> info.id().equals(member.id) || Discovery.serves(info, endpoint))) {
      member.unwatched =
          new UnwatchedMember(
              member.name.isEmpty() ? endpoint.toString() : member.name,
              member.id,
              false,
              UnwatchedMember.Kind.LEFT,
              "it left the cluster, and nothing responds at "
                  + endpoint
                  + ". Remove this endpoint");
    }
  }

  /** Returns whether a failing endpoint may come from the old member list of a stopped member. */
  private boolean isOutdated(WatchedMember member) {
    NodeReading.Stopped local = node.stopped();
    return local != null
        && member.raft.fails()
        && (member != first() || listed().stream().noneMatch(info -> info.id().equals(local.id())));
  }

  private void follow(long now) {
    if (!options.discover() || listed().isEmpty()) {
      return;
    }
    for (WatchedMember member : watched()) {
      if (member.proxied()) {
        discovery.avoid(member.endpoint, now);
      }
    }
    Discovery.Changes changes = discovery.changes(listed(), direct(), ids(), now);
    for (URI endpoint : changes.leave()) {
      MemberSampler left = samplers.remove(endpoint);
      if (left != null) {
        left.close();
      }
    }
    // A member that seems new may already be watched at an address that it does not advertise. So
    // add new members only after each watched endpoint is identified or has completed a status
    // request.
    if (watched().stream()
        .allMatch(member ->
            !member.id.isEmpty() || member.unwatched != null || member.status.latest() != null)) {
      for (URI endpoint : changes.join()) {
        // A refused connection can be reported before the next update, so it needs its name now.
        identify(join(endpoint));
      }
    }
  }

  /** Returns a map from endpoint to member ID. Endpoints whose member ID is unknown are omitted. */
  private Map<URI, String> ids() {
    return watched().stream()
        .filter(member -> !member.id.isEmpty())
        .collect(Collectors.toMap(member -> member.endpoint, member -> member.id));
  }

  /** Returns the watched members. A member that is reachable at two addresses is included once. */
  Collection<WatchedMember> met() {
    Map<String, WatchedMember> met = new LinkedHashMap<>();
    for (WatchedMember member : watched()) {
      if (member.unwatched == null) {
        met.merge(
            member.id.isEmpty() ? member.endpoint.toString() : member.id,
            member,
            (first, other) -> first.answers() || !other.answers() ? first : other);
      }
    }
    return met.values();
  }

  /**
   * Returns the size and composition of the cluster, as far as they are known.
   *
   * @param local whether the first endpoint belongs to this node's member, which must stay in its
   *     cluster
   */
  Membership membership(List<MemberWindow> members, boolean local, long now) {
    List<Membership.Moved> moved = new ArrayList<>();
    List<String> separate = new ArrayList<>();
    boolean serving = met().stream().anyMatch(member -> member.linearizable.answers());
    for (WatchedMember member : watched()) {
      boolean pinned = local && member == first();
      // A remote member no longer matters once it is both stopped and removed.
      boolean matters =
          pinned
              || member.answers()
              || listed().stream().anyMatch(info -> Discovery.serves(info, member.endpoint));
      ClusterChanges.update(member, pinned, serving)
          .filter(move -> matters)
          .ifPresentOrElse(moved::add, () -> separate(member).ifPresent(separate::add));
    }
    return tracker.membership(listed(), members, now).with(moved, separate, listed(), node);
  }

  /**
   * Returns the name of an endpoint that runs in another cluster. A discovered endpoint counts only
   * if it has the expected name, because an advertised address can lead elsewhere from here.
   */
  private Optional<String> separate(WatchedMember member) {
    if (!member.foreign()
        || !member.answers()
        || member.members.latest() == null
        || met().stream().noneMatch(WatchedMember::answers)) {
      return Optional.empty();
    }
    List<MemberInfo> itsList = Objects.requireNonNullElse(member.members.last(), List.of());
    Optional<String> name =
        itsList.stream()
            .filter(info -> info.id().equals(member.latestId()))
            .map(MemberInfo::displayName)
            .filter(own -> met().stream().noneMatch(other -> other.name.equals(own)))
            .findFirst();
    return options.endpoints().contains(member.endpoint)
        ? name.or(() -> Optional.of(member.endpoint.getAuthority()))
        : name.filter(own -> listed().stream().anyMatch(info -> info.name().equals(own)));
  }

  /**
   * Returns the alarms from the latest response. Returns an empty list if that response is too old,
   * or if a later successful write shows that the alarms were disarmed.
   */
  List<Alarm> alarms(long now) {
    ReadResult<List<Alarm>> latest = null;
    for (WatchedMember member : watched()) {
      ReadResult<List<Alarm>> outcome = member.alarms.latest();
      if (outcome != null
          && !member.foreign()
          && outcome.ok()
          && now - outcome.endNanos() < options.rareValidityNanos()
          && (latest == null || outcome.endNanos() - latest.endNanos() > 0)) {
        latest = outcome;
      }
    }
    return latest == null || latest.answer() == null || wroteAfter(latest.endNanos())
        ? List.of()
        : latest.answer();
  }

  /**
   * Returns whether a test write succeeded after the given time. If so, no alarm is active, because
   * an alarm blocks writes.
   */
  private boolean wroteAfter(long nanos) {
    return watched().stream()
        .filter(member -> !member.foreign())
        .map(member -> member.puts.latest())
        .anyMatch(put -> put != null && put.ok() && put.startNanos() - nanos > 0);
  }

  /**
   * Returns the endpoints and members that are not monitored. An endpoint is included if it does
   * not lead to a member of this cluster. A member is included if it is in the member list but is
   * not polled.
   */
  List<UnwatchedMember> unwatched() {
    List<UnwatchedMember> unwatched = new ArrayList<>();
    for (WatchedMember member : watched()) {
      if (member.unwatched != null) {
        unwatched.add(member.unwatched);
      }
    }
    unwatched.addAll(discovery.unwatched(listed(), direct(), ids(), options.discover()));
    return unwatched;
  }
}
