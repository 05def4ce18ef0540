package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.finding.UnwatchedMember;
import io.etcdprobe.core.watch.member.Alarm;
import io.etcdprobe.core.watch.member.MemberInfo;
import io.etcdprobe.core.watch.member.ReadError;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.core.watch.window.Membership;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The members of a cluster: which endpoints are watched, the member at each, and those that join or
 * leave. Not thread-safe.
 */
final class ClusterMembers {

  private final WatchOptions options;
  private final LeaderLog leaders;
  private final Function<URI, MemberSampler> sampling;
  private final Discovery discovery;
  private final MembershipTracker tracker = new MembershipTracker();
  private final Map<URI, MemberSampler> samplers = new LinkedHashMap<>();

  /** The cluster's own list; null if no member ever gave one. */
  private @Nullable ReadResult<List<MemberInfo>> list;

  /**
   * @param leaders is cleared when it may have seen another cluster's leaders
   * @param sampling starts polling an endpoint
   */
  ClusterMembers(WatchOptions options, LeaderLog leaders, Function<URI, MemberSampler> sampling) {
    this.options = options;
    this.leaders = leaders;
    this.sampling = sampling;
    this.discovery = new Discovery(options.endpoints());
    options.endpoints().forEach(this::join);
  }

  private void join(URI endpoint) {
    samplers.put(endpoint, sampling.apply(endpoint));
  }

  /** The samplers of all watched endpoints. */
  Collection<MemberSampler> samplers() {
    return samplers.values();
  }

  private List<WatchedMember> watched() {
    return samplers.values().stream().map(sampler -> sampler.member).toList();
  }

  /** The member at the first endpoint, which is the local one if any is. */
  WatchedMember first() {
    return samplers.values().iterator().next().member;
  }

  /** The cluster's own member list; empty if unknown. */
  List<MemberInfo> listed() {
    return list == null || list.answer() == null ? List.of() : list.answer();
  }

  /** Returns the member list, or else the first failure to read it; null if there is neither. */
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

  /** Returns the sources of the members that responded to their latest linearizable read, by ID. */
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
   * Returns the source of a member that is up to date, or without a quorum of any that responds;
   * null if none does, or while the member list has not been requested.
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
   * Returns the source of a watched member, preferably at an endpoint that responds.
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
   * Recognises the member at each endpoint by the latest answers. Then it watches members that
   * joined, and stops watching those that it found itself and that left.
   *
   * @param now of the monotonic clock, nanoseconds
   */
  void update(long now) {
    recogniseProxies();
    ReadResult<List<MemberInfo>> led = latestList(true);
    ReadResult<List<MemberInfo>> latest = led == null ? latestList(false) : led;
    list = latest == null ? list : latest;
    watched().forEach(this::identify);
    watched().forEach(this::recogniseLeft);
    if (list != null) {
      follow(now);
      tracker.see(listed(), list.endNanos());
    }
  }

  private void recogniseProxies() {
    List<WatchedMember> watched = watched();
    String cluster = ProxyDetector.cluster(watched);
    for (WatchedMember member : watched) {
      boolean wasForeign = member.foreign();
      member.unwatched = ProxyDetector.of(member, cluster);
      if (member.foreign() && !wasForeign) {
        leaders.beginAnew();
      }
      if (member.unwatched != null) {
        member.id = "";
        member.name = "";
      }
    }
  }

  /**
   * The latest member list of the cluster, however old: one that is down is as large as before. A
   * member that is cut off does not receive changes of the membership, so its list counts only if
   * there is no other.
   *
   * @param led whether to use only lists of members that had a leader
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
            && (!led || member.hadLeader(outcome.endNanos()))) {
          latest = outcome;
        }
      }
    }
    return latest;
  }

  /**
   * Names a member. One that no longer answers keeps its name. If it left the cluster and the list
   * has its endpoint for another one, that one has replaced it.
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
    if (found != null) {
      member.id = found.id();
      member.name = found.name().isEmpty() ? member.name : found.name();
    } else if (!id.isEmpty()) {
      member.id = id;
    }
  }

  /**
   * Recognises a given endpoint at which nobody answers since its member left the cluster. That is
   * not a member that is down.
   */
  private void recogniseLeft(WatchedMember member) {
    URI endpoint = member.endpoint;
    if (!listed().isEmpty()
        && options.endpoints().contains(endpoint)
        && !member.id.isEmpty()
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
    // Before its status was asked for, a member may already be watched at an endpoint that is not
    // among its own URLs.
    if (watched().stream()
        .allMatch(member ->
            !member.id.isEmpty() || member.unwatched != null || member.status.latest() != null)) {
      changes.join().forEach(this::join);
    }
  }

  /** The identifiers of the members found, by endpoint. */
  private Map<URI, String> ids() {
    return watched().stream()
        .filter(member -> !member.id.isEmpty())
        .collect(Collectors.toMap(member -> member.endpoint, member -> member.id));
  }

  /** The watched members. One that was met at two addresses counts once. */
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

  /** The size of the cluster, as far as known. */
  Membership membership(List<MemberWindow> members, long now) {
    return tracker.membership(listed(), members, now);
  }

  /** The latest alarms of the cluster; empty if they are too old, or were disarmed since. */
  List<Alarm> alarms(long now) {
    ReadResult<List<Alarm>> latest = null;
    for (WatchedMember member : watched()) {
      ReadResult<List<Alarm>> outcome = member.alarms.latest();
      if (outcome != null
          && !member.foreign()
          && outcome.ok()
          && now - outcome.endNanos() < options.rareHoldsNanos()
          && (latest == null || outcome.endNanos() - latest.endNanos() > 0)) {
        latest = outcome;
      }
    }
    return latest == null || latest.answer() == null || wroteAfter(latest.endNanos())
        ? List.of()
        : latest.answer();
  }

  /** Returns whether a test write succeeded after this time. An alarm would have blocked it. */
  private boolean wroteAfter(long nanos) {
    return watched().stream()
        .filter(member -> !member.foreign())
        .map(member -> member.puts.latest())
        .anyMatch(put -> put != null && put.ok() && put.startNanos() - nanos > 0);
  }

  /** Endpoints that are not a member's, and listed members that are not watched. */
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
