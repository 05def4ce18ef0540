package io.etcdprobe.core.watch.judge;

import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.availability.ClusterAvailability.HoldReading;
import io.etcdprobe.core.availability.ClusterAvailability.KubernetesState;
import io.etcdprobe.core.availability.MemberAvailability;
import io.etcdprobe.core.availability.MemberAvailability.Impairment;
import io.etcdprobe.core.availability.MemberAvailability.Links;
import io.etcdprobe.core.availability.MemberAvailability.Service;
import io.etcdprobe.core.availability.ServingState;
import io.etcdprobe.core.availability.StopHold;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Impairments;
import io.etcdprobe.core.member.ApiServerKeys;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.EtcdVersion;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.PeerCertificate;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.member.StatusReading;
import io.etcdprobe.core.member.V2Store;
import io.etcdprobe.core.member.VersionedOptions;
import io.etcdprobe.core.watch.fact.Comeback;
import io.etcdprobe.core.watch.fact.Divergence;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.LinkHeartbeats;
import io.etcdprobe.core.watch.fact.RaisedAlarms;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Inspection;
import io.etcdprobe.core.watch.window.KubernetesReadings;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the facts for deciding whether a member can be stopped safely. It derives them from the
 * data that the probe has read from the cluster.
 */
public final class AvailabilityFacts {

  /** A database that uses this fraction of its quota needs a larger quota. */
  private static final double NEARLY_FULL = 0.9;

  private final Facts facts;
  private final ClusterWindow window;
  private final List<Finding> findings;
  private final Inspection inspection;
  private final Probation probation;

  /** The serving state of each member, in the order of the member list. */
  private final Map<MemberInfo, Service> services = new LinkedHashMap<>();

  private AvailabilityFacts(
      Facts facts, List<Finding> findings, Inspection inspection, Probation probation) {
    this.facts = facts;
    this.window = facts.window();
    this.findings = findings;
    this.inspection = inspection;
    this.probation = probation;
  }

  /**
   * Returns the cluster's availability, based on the data that the probe has read from the members.
   *
   * @param list the result of reading the cluster's member list; null before the first result
   * @param findings the current findings, worst first
   * @param probation the delays so far, to which the new ones are added
   */
  public static ClusterAvailability of(
      Facts facts,
      @Nullable ReadResult<List<MemberInfo>> list,
      List<Finding> findings,
      Inspection inspection,
      Probation probation) {
    AvailabilityFacts builder = new AvailabilityFacts(facts, findings, inspection, probation);
    List<MemberInfo> listed = list == null ? null : list.answer();
    for (MemberInfo info :
        listed != null
            ? listed
            : facts.window().members().stream().map(AvailabilityFacts::unlisted).toList()) {
      builder.services.put(info, ServingCheck.of(info, builder.watched(info), facts));
    }
    ReadError error = list == null ? null : list.error();
    return new ClusterAvailability(
        listed != null
            ? null
            : "the member list could not be read" + (error == null ? "" : ": " + error.text()),
        builder.services.entrySet().stream()
            .map(each -> builder.member(each.getKey(), each.getValue()))
            .toList(),
        builder.alarmsSeen(),
        List.copyOf(RaisedAlarms.of(facts.window()).keySet()),
        builder.clusterVersion(),
        inspection.hashing(),
        builder.hold(),
        builder.kubernetes(),
        probation.doubt(
            facts,
            facts
                .window()
                .leader()
                .flatMap(leader -> Impairments.of(leader.name(), findings))
                .filter(Impairment::severe)
                .isPresent()),
        probation.watched(facts));
  }

  private @Nullable MemberWindow watched(MemberInfo info) {
    return window.members().stream()
        .filter(member ->
            info.id().isEmpty()
                ? info.clientUrls().contains(member.endpoint())
                : member.id().equals(info.id()))
        .findFirst()
        .orElse(null);
  }

  private static MemberInfo unlisted(MemberWindow member) {
    return new MemberInfo(
        member.id(), member.name(), List.of(member.endpoint()), List.of(), member.learner());
  }

  /**
   * Returns whether the probe can tell if an alarm is active. It needs either a status response,
   * which lists the alarms, or a successful write, which proves that no alarm is active.
   */
  private boolean alarmsSeen() {
    return window.members().stream()
        .anyMatch(member ->
            Lookback.last(member.status()) != null
                || Lookback.fresh(member.canary().puts(), window.nowNanos()) != null);
  }

  /**
   * Returns the highest cluster version that any member reports, because members learn a new
   * version one after another.
   */
  private @Nullable String clusterVersion() {
    return window.members().stream()
        .map(AvailabilityFacts::clusterVersion)
        .filter(version -> !version.isEmpty())
        .max(EtcdVersion.TEXT_ORDER)
        .orElse(null);
  }

  /**
   * Returns the cluster version from the member's metrics. If the metrics don't have it, returns
   * the downgrade target from the member's status. Returns an empty string if neither is available.
   */
  private static String clusterVersion(MemberWindow member) {
    MetricsReading page = member.metrics().isEmpty() ? null : member.metrics().getLast().answer();
    StatusReading status = Lookback.last(member.status());
    return page != null
        ? page.clusterVersion()
        : status != null ? EtcdVersion.seriesOf(status.downgradeTo()) : "";
  }

  private @Nullable HoldReading hold() {
    ReadResult<Optional<StopHold>> read = inspection.hold();
    if (read == null) {
      return null;
    }
    Optional<StopHold> held = read.answer();
    ReadError error = read.error();
    return new HoldReading(
        window.instantAt(read.startNanos()),
        held == null ? null : held.filter(each -> !Comeback.ended(each, window)).orElse(null),
        error == null ? null : error.text());
  }

  private @Nullable KubernetesState kubernetes() {
    KubernetesReadings readings = window.kubernetes();
    ReadResult<ApiServerKeys> latest = readings == null ? null : readings.latest();
    ReadError error = readings == null ? null : readings.error();
    boolean pending = latest == null && (error == null || error.ofMember());
    if (!pending && !facts.servesKubernetes()) {
      return null;
    }
    Map<String, Instant> started = new HashMap<>();
    window
        .members()
        .forEach(member -> started(member).ifPresent(at -> started.put(member.id(), at)));
    return new KubernetesState(
        latest == null ? null : window.instantAt(latest.startNanos()),
        error == null ? null : error.text(),
        facts.apiServers().all(),
        started);
  }

  /**
   * Returns the member's start time. The uptime is computed from the member's own clock, which may
   * differ from the probe's.
   */
  private Optional<Instant> started(MemberWindow member) {
    ReadResult<MetricsReading> latest =
        member.metrics().isEmpty() ? null : member.metrics().getLast();
    MetricsReading page = latest == null ? null : latest.answer();
    Long seconds = page == null ? null : page.serverSeconds();
    if (latest == null || page == null || seconds == null) {
      return Optional.empty();
    }
    double uptime = seconds - page.value(EtcdMetric.PROCESS_START);
    return Double.isNaN(uptime)
        ? Optional.empty()
        : Optional.of(window.instantAt(latest.endNanos() - (long) (uptime * Lookback.SECOND)));
  }

  private MemberAvailability member(MemberInfo info, Service service) {
    MemberWindow member = watched(info);
    StatusReading status = member == null ? null : Lookback.last(member.status());
    ReadResult<PeerCertificate> certificate = inspection.certificates().get(info.id());
    ReadError unread = certificate == null ? null : certificate.error();
    ReadResult<V2Store> v2Store = inspection.v2Stores().get(info.id());
    ReadResult<VersionedOptions> options = inspection.options().get(info.id());
    return new MemberAvailability(
        member == null ? info.displayName() : member.name(),
        info.id().isEmpty() ? null : info.id(),
        Stream.concat(
                Stream.concat(info.clientUrls().stream(), info.peerUrls().stream()),
                Stream.ofNullable(member).map(MemberWindow::endpoint))
            .distinct()
            .toList(),
        info.learner(),
        !info.id().isEmpty() && window.leaderId().equals(info.id()),
        service,
        impairment(info, member),
        member == null ? null : links(member),
        member == null ? List.of() : differsFrom(member),
        member != null && quotaTooSmall(member),
        info.securePeerUrl() != null,
        certificate == null ? null : certificate.answer(),
        unread == null ? null : unread.text(),
        v2Store == null ? null : v2Store.answer(),
        options == null ? null : options.answer(),
        member == null || member.version().isEmpty() ? null : member.version(),
        status == null || status.storageVersion().isEmpty() ? null : status.storageVersion(),
        member == null ? null : inUse(member, status),
        FreeSpaceFacts.of(member, window.nowNanos()));
  }

  private @Nullable Impairment impairment(MemberInfo info, @Nullable MemberWindow member) {
    Impairment delayed =
        probation.see(
            info.id(), member, member == null ? null : started(member).orElse(null), facts);
    return delayed != null || member == null
        ? delayed
        : Impairments.of(member.name(), findings).orElse(null);
  }

  private @Nullable Links links(MemberWindow member) {
    List<String> down = new ArrayList<>();
    int expected = 0;
    for (Map.Entry<MemberInfo, Service> each : services.entrySet()) {
      String peer = each.getKey().id();
      if (peer.equals(member.id())) {
        continue;
      }
      if (LinkHeartbeats.disconnected(member, peer)
          || LinkHeartbeats.silent(facts.of(member), peer)) {
        down.add(peer);
      } else if (each.getValue().state() != ServingState.DOWN) {
        expected++;
      }
    }
    LinkHeartbeats heard = LinkHeartbeats.of(member, expected);
    int peers = services.size() - 1;
    if (heard == null) {
      return down.isEmpty() ? null : new Links(0, peers, down, window.now());
    }
    return new Links(
        heard.atLeast(),
        Math.min(peers, heard.atMost()),
        down,
        window.instantAt(heard.sinceNanos()));
  }

  private List<String> differsFrom(MemberWindow member) {
    return Divergence.of(member, window).stream().map(MemberWindow::id).toList();
  }

  private boolean quotaTooSmall(MemberWindow member) {
    MetricsReading own = Lookback.last(member.metrics());
    return own != null
        && (own.value(EtcdMetric.DB_SIZE) >= NEARLY_FULL * own.quotaBytes()
            || window.members().stream()
                .flatMap(other -> Stream.ofNullable(Lookback.last(other.metrics())))
                .anyMatch(other -> other.quotaBytes() > own.quotaBytes()));
  }

  private static @Nullable Long inUse(MemberWindow member, @Nullable StatusReading status) {
    MetricsReading metrics = Lookback.last(member.metrics());
    double bytes = metrics == null ? Double.NaN : metrics.value(EtcdMetric.DB_IN_USE);
    return bytes > 0
        ? (Long) (long) bytes
        : status != null && status.dbInUseBytes() > 0 ? (Long) status.dbInUseBytes() : null;
  }
}
