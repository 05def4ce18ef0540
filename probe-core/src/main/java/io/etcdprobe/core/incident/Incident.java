package io.etcdprobe.core.incident;

import static com.fasterxml.jackson.annotation.JsonProperty.Access.READ_ONLY;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Headline;
import io.etcdprobe.core.finding.IncidentId;
import io.etcdprobe.core.finding.ProcessExit;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.incident.evidence.ClientRequests;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.timeline.Restart;
import io.etcdprobe.core.timeline.Timeline;
import io.etcdprobe.core.watch.history.RecordedFinding;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A period in which the control plane had problems, according to all sources.
 *
 * @param time the time range of the incident. Its harm may have had gaps
 * @param phase whether it goes on, has just ended, or is over
 * @param kind whether the leadership was at risk
 * @param elections the number of leaders elected during the incident
 * @param suspects the members that may have caused the incident, most likely first
 * @param missing additional input that would make the cause more certain
 * @param lostLeader the leader that another member lost; null if no log names one
 * @param events the timeline, which lists the events in time order. If there were too many events,
 *     it lists only the most relevant
 * @param leftOut the number of events omitted from the timeline
 * @param clients the clients that sent a significant share of the slow requests, by count or by
 *     bytes. The client with the most bytes comes first
 * @param recorded what a sidecar measured; null if none saw the incident
 * @param harms the episodes in which clients lost something, oldest first
 * @param alreadyOut the members that other incidents had taken out of service before its outage
 *     began, sorted
 */
@JsonPropertyOrder({"id", "status", "member", "cause", "harm", "culprit", "experience", "impact"})
public record Incident(
    TimeRange time,
    Phase phase,
    Kind kind,
    int elections,
    List<Suspect> suspects,
    List<MissingInput> missing,
    @Nullable String lostLeader,
    List<Event> events,
    @JsonProperty("omitted_events") int leftOut,
    List<ClientRequests> clients,
    @Nullable Measured recorded,
    List<Harm> harms,
    List<String> alreadyOut) {

  /**
   * Orders incidents with the leading one first, for every command, page and alert (decision 0095).
   *
   * <ol>
   *   <li>What goes on comes first, and then what still deserves a warning, the most recent first.
   *   <li>Then comes the worse status, and at the same status lost data, which needs a repair.
   *   <li>An outage leads failed writes, and those lead slow ones, whatever their causes.
   *   <li>Of two that go on, a member's problem leads the cluster's, which is usually its effect.
   *       CPU steal and the setup are last, because they can last for weeks without harm. Frequent
   *       elections are next to last, because their count lasts for 15 minutes. Then a measured
   *       reason leads, because it says what to do, and otherwise the older one.
   *   <li>Of two that have ended, an election leads, then a known cause, and then the longer one.
   * </ol>
   */
  public static final Comparator<Incident> ORDER = IncidentOrder.LEADING_FIRST;

  /** Requests that fail for this much of a minute make an incident critical, and cause a page. */
  public static final Duration FAILING = Duration.ofSeconds(15);

  /** An incident that has gone on for this long is only as severe as its open findings. */
  public static final Duration CHRONIC = Duration.ofMinutes(10);

  /**
   * The usual reasons why a leader stops responding, as reported by operators and etcd's
   * maintainers (etcd FAQ, "What does the etcd warning 'failed to send out heartbeat on time'
   * mean?").
   */
  private static final String EXPERIENCE =
      "The usual causes are the leader's disk, then its CPU, then the network. The sources do not"
          + " confirm any of them.";

  /** How recent an incident is, from the oldest to the present. */
  public enum Phase implements Keyed, Ranked<Phase> {
    /** The sources were saved at an unknown time. */
    UNKNOWN(0),
    /** It ended over an hour ago. */
    OVER(1),

    /** It ended in the last hour. */
    RECENT(2),

    /**
     * It ended in the last minutes, or it is the latest since an equally severe outage that did.
     */
    JUST_ENDED(3),

    /** It goes on at the end of the sources. */
    ONGOING(4);

    private final int rank;

    Phase(int rank) {
      this.rank = rank;
    }

    @Override
    public int rank() {
      return rank;
    }
  }

  /**
   * What a sidecar measured of an incident.
   *
   * @param records the IDs of the history's records, oldest first
   * @param findings the findings, those with the strongest evidence first
   * @param explains whether the first finding gives the incident's cause
   * @param open the findings that are open and need action, as they are now, in the same order
   * @param ended whether the sidecar saw it end
   * @param absent whether a member was only down for a while, as after a crash or a planned restart
   * @param restart that time if it did no other harm; otherwise null
   * @param risk whether it did no harm, or only slowed requests that a larger fault accounts for
   */
  public record Measured(
      List<String> records,
      List<RecordedFinding> findings,
      boolean explains,
      @JsonIgnore @JsonSetter(nulls = Nulls.AS_EMPTY) List<Finding> open,
      boolean ended,
      boolean absent,
      @Nullable Restart restart,
      boolean risk) {}

  /** Whether an incident put the leadership at risk. The milder kind comes first. */
  public enum Kind implements Keyed, Ranked<Kind> {
    /** Members were slow or absent, but the leader did not change. */
    SLOW(0),
    /** The leadership was lost or at risk. */
    LEADERSHIP(1);

    private final int rank;

    Kind(int rank) {
      this.rank = rank;
    }

    @Override
    public int rank() {
      return rank;
    }
  }

  /** Copies the lists. */
  public Incident {
    suspects = List.copyOf(suspects);
    missing = List.copyOf(missing);
    events = List.copyOf(events);
    clients = List.copyOf(clients);
    harms = List.copyOf(harms);
    alreadyOut = List.copyOf(alreadyOut);
  }

  /**
   * Returns the status. It is unknown if planned work may account for all that is known, and ok for
   * a stall that was too short to matter.
   */
  @JsonProperty(access = READ_ONLY)
  public Status status() {
    return Verdict.of(this);
  }

  /**
   * Returns the status that the incident gives a cluster that works again. It is at most warning,
   * and ok for planned work and for a state that someone has fixed.
   */
  @JsonProperty(access = READ_ONLY)
  public Status statusAfterward() {
    return Verdict.afterward(this);
  }

  /** Returns its name in alerts and on the status page. It is null unless a sidecar saw it. */
  @JsonProperty(access = READ_ONLY)
  public @Nullable String id() {
    return recorded == null ? null : IncidentId.of(time.from(), member());
  }

  /** Returns whether it is only a risk, because it did no harm of its own. */
  public boolean risk() {
    return recorded != null && recorded.risk();
  }

  /** Returns whether it has not ended. */
  public boolean ongoing() {
    return phase == Phase.ONGOING;
  }

  /**
   * Returns the findings that are open and need action, those with the strongest evidence first.
   */
  public List<Finding> open() {
    return recorded == null ? List.of() : recorded.open();
  }

  /**
   * Returns the member that caused it. Without a culprit, it is the member that was down, or the
   * only one through which requests failed, or else {@code cluster}.
   */
  @JsonProperty(access = READ_ONLY)
  public String member() {
    if (crashOrRestart()) {
      return suspects.getFirst().member();
    }
    List<String> failed = new Harms(harms).members(Harm.Kind.FAILED_REQUESTS);
    return culprit()
        .map(Culprit::member)
        .orElse(failed.size() == 1 && !stoppedWrites() ? failed.getFirst() : Finding.CLUSTER);
  }

  /** Returns the best-supported cause, or null if it is unknown. */
  @JsonProperty(access = READ_ONLY)
  public @Nullable Cause cause() {
    return culprit().map(Culprit::cause).orElse(null);
  }

  /** Returns a copy in another phase. */
  Incident in(Phase other) {
    return new Incident(
        time,
        other,
        kind,
        elections,
        suspects,
        missing,
        lostLeader,
        events,
        leftOut,
        clients,
        recorded,
        harms,
        alreadyOut);
  }

  /**
   * Returns the main loss of the clients: an outage, else lasting harm, else the worst. It is null
   * if no source shows a loss.
   */
  @JsonProperty(access = READ_ONLY)
  public @Nullable Harm harm() {
    return new Harms(harms).main(recorded != null);
  }

  /** Returns what a sidecar found, those with the strongest evidence first. */
  public List<RecordedFinding> findings() {
    return recorded == null ? List.of() : recorded.findings();
  }

  /** Returns the sidecar's finding that gives the cause, unless a log has a better one. */
  public Optional<RecordedFinding> main() {
    return findings().stream().findFirst().filter(_ -> recorded != null && recorded.explains());
  }

  /** Returns how a member's process ended, if the sidecar on its node has seen that. */
  private Optional<ProcessExit> exit(String member) {
    return findings().stream()
        .filter(each -> each.finding().member().equals(member))
        .sorted(Comparator.comparing(RecordedFinding::to))
        .flatMap(each -> each.exit().stream())
        .reduce(ProcessExit::then);
  }

  /** Describes the culprit's cause, as precisely as a sidecar did at the time. */
  public String why(Culprit culprit) {
    Optional<ProcessExit> exit = exit(culprit.member());
    if (exit.isPresent()
        && (culprit.cause() == Cause.MEMBER_DOWN || culprit.cause() == Cause.STOPPED)
        && culprit.alternative() == null) {
      return exit.get().text();
    }
    if (culprit.cause() == Cause.STOPPED) {
      return Cause.MEMBER_DOWN.text() + ", " + culprit.why();
    }
    return main()
        .map(RecordedFinding::finding)
        .filter(each -> each.cause() == culprit.cause() && each.member().equals(culprit.member()))
        .filter(_ -> culprit.reason() == null && culprit.alternative() == null)
        // The incident may know more about the quorum than the finding did.
        .filter(each -> !each.isolated() || stillIsolated(each.member()))
        .map(Headline::detailed)
        .orElseGet(culprit::why);
  }

  /**
   * Returns whether a member reaches no quorum now, and no other sidecar shows that it is the one
   * at fault.
   */
  private boolean stillIsolated(String member) {
    return recorded != null
        && (ongoing() || !recorded.ended())
        && findings().stream()
            .map(RecordedFinding::finding)
            .filter(each -> each.member().equals(member))
            .allMatch(Finding::isolated);
  }

  /** Returns the finding with the longest stall of the member that is blamed, if it had one. */
  public Optional<RecordedFinding> longestStall() {
    String member = main().map(each -> each.finding().member()).orElse("");
    return findings().stream()
        .filter(each -> each.stalled() && each.finding().member().equals(member))
        .max(Comparator.comparingLong(each -> each.finding().stallNanos()));
  }

  /** Returns whether a finding has a member's stall of at least this many nanoseconds. */
  public boolean hasStall(String member, long nanos) {
    return findings().stream()
        .map(RecordedFinding::finding)
        .anyMatch(each -> each.member().equals(member) && each.stallNanos() >= nanos);
  }

  /** Returns whether this incident began after another one had ended. */
  public boolean follows(Incident other) {
    return time.fromNanos() > other.time.toNanos();
  }

  /** Returns whether its member stalled, paused or lagged, in a way that can come back. */
  public boolean unsteady() {
    Cause cause = cause();
    return !harms.isEmpty()
        && cause != null
        && cause != Cause.DEFRAGMENTATION
        && (cause.affectsAllMembers() || cause == Cause.NETWORK_PARTITION);
  }

  /** Returns whether this would lead another incident if both were equally old. */
  public boolean worseThan(Incident other) {
    return ORDER.compare(in(Phase.OVER), other.in(Phase.OVER)) < 0;
  }

  /** Returns whether both have the same member and cause, and both or none was an outage. */
  public boolean repeats(Incident other) {
    return hasCauseOf(other) && stoppedWrites() == other.stoppedWrites();
  }

  /** Returns whether both have the same member and cause, and no different measured reasons. */
  public boolean hasCauseOf(Incident other) {
    return member().equals(other.member())
        && cause() == other.cause()
        && Stream.of(this, other)
                .flatMap(each -> each.culprit().map(Culprit::reason).stream())
                .map(StallReason::kind)
                .filter(reason -> !reason.ofDisk())
                .distinct()
                .count()
            < 2;
  }

  /** Returns whether another member caused this incident during the given one. */
  public boolean isSecondFaultIn(Incident other) {
    return time.overlaps(other.time.fromNanos(), other.time.toNanos())
        && culprit()
            .map(Culprit::member)
            .filter(member -> !member.equals(Finding.CLUSTER))
            .filter(
                member -> other.culprit().stream().noneMatch(each -> each.member().equals(member)))
            .isPresent();
  }

  /**
   * Returns the fault of each member that a lost quorum was missing, in the order in which they
   * began. A guess is left out. The list is empty unless the last began clearly after the first.
   */
  public List<Culprit> successiveFaults() {
    List<Culprit> faults =
        noQuorum().stream()
            .flatMap(outage -> outage.members().stream())
            .flatMap(member -> faultOf(member).stream())
            .filter(each -> each.confidence() != Confidence.LOW && !each.evidence().isEmpty())
            .sorted(Comparator.comparingLong(Incident::beganNanos))
            .toList();
    return faults.size() > 1
            && beganNanos(faults.getLast()) - beganNanos(faults.getFirst()) > Sign.NEAR_NANOS
        ? faults
        : List.of();
  }

  private Optional<Culprit> faultOf(String member) {
    List<Suspect> own = suspects.stream().filter(each -> each.member().equals(member)).toList();
    StallReason reason =
        findings().stream()
            .map(RecordedFinding::finding)
            .filter(each -> each.member().equals(member))
            .findFirst()
            .filter(each -> !own.isEmpty() && each.cause() == own.getFirst().cause())
            .map(Finding::reason)
            .orElse(null);
    return Culprit.of(own, reason);
  }

  private static long beganNanos(Culprit fault) {
    return fault.evidence().stream().mapToLong(Event::begunNanos).min().orElseThrow();
  }

  /** Returns the harm if it is a lost quorum. */
  public Optional<Harm> noQuorum() {
    return Optional.ofNullable(harm()).filter(each -> each.is(Harm.Kind.NO_QUORUM));
  }

  /**
   * Returns how long the quorum may have been lost, if that is longer than the sources prove. A
   * survivor then had no leader before the missing members were known to be down.
   */
  public Optional<Duration> longestPossibleOutage() {
    return noQuorum()
        .flatMap(lost -> {
          Instant from = new Harms(harms).leaderlessSince(lost, lost.from());
          return from.plus(Timeline.GAP).isBefore(lost.from())
              ? Optional.of(Duration.between(from, lost.to()))
              : Optional.empty();
        });
  }

  /**
   * Describes the main harm, which must exist, with each member's name as the function gives it.
   */
  public String harmText(UnaryOperator<String> names) {
    Harm harm = Objects.requireNonNull(harm());
    return new Harm(
            harm.kind(), harm.members().stream().map(names).toList(), harm.from(), harm.to())
        .text(longestPossibleOutage().orElse(null));
  }

  /**
   * Returns the times in which the incident had an effect. Slow requests in a log count one by one,
   * and any other incident counts as a whole.
   */
  public Stream<TimeRange> signs() {
    List<TimeRange> harmful =
        events.stream()
            .filter(event -> event.type().harm() != null)
            .map(event -> new TimeRange(event.begunNanos(), event.toNanos()))
            .toList();
    Harm harm = harm();
    return recorded == null
            && harm != null
            && harm.kind() == Harm.Kind.SLOW_REQUESTS
            && !harmful.isEmpty()
        ? harmful.stream()
        : Stream.concat(Stream.of(timeWithStalls()), harmful.stream());
  }

  /** Returns whether the incident has a cause, or harm that planned work does not account for. */
  boolean decided() {
    return !crashOrRestart()
        && (culprit().isPresent()
            || findings().stream().anyMatch(RecordedFinding::disrupted)
            || (!harms.isEmpty() && !onlyLeaderChange()));
  }

  /** Returns whether no client could write for some time. */
  public boolean stoppedWrites() {
    return harms.stream().anyMatch(each -> each.kind().outage());
  }

  /**
   * Describes the effect on clients, such as failed API requests and lost leases, in one or two
   * sentences. The text is empty if the logs and metrics show no effect.
   */
  @JsonProperty(access = READ_ONLY)
  public String impact() {
    return IncidentImpact.of(this);
  }

  /**
   * Returns the member that caused the incident and the cause, if there is enough evidence to
   * identify them.
   */
  @JsonProperty(access = READ_ONLY)
  public Optional<Culprit> culprit() {
    return Culprit.of(suspects, main().map(each -> each.finding().reason()).orElse(null));
  }

  /**
   * Returns the time range of the incident, widened to include the full length of its slow
   * fdatasync calls. An election ends within seconds, but the stall that triggered the election may
   * last longer, and more may follow. Without a culprit, other stalls are incidents of their own.
   */
  public TimeRange timeWithStalls() {
    return findings().isEmpty() ? withStalls(time, events, culprit()) : time;
  }

  static TimeRange withStalls(TimeRange time, List<Event> events, Optional<Culprit> culprit) {
    String member = culprit.map(Culprit::member).orElse(Finding.CLUSTER);
    return events.stream()
        .filter(event -> event.is(EventType.SLOW_FDATASYNC) && !event.origin().metrics())
        .filter(event -> member.equals(Finding.CLUSTER) || event.member().equals(member))
        .map(event -> new TimeRange(event.begunNanos(), event.toNanos()))
        .filter(stall -> culprit.isPresent() || stall.overlaps(time.fromNanos(), time.toNanos()))
        .reduce(time, TimeRange::and);
  }

  /** Returns whether the leader changed without a known cause or effect, as in a transfer. */
  public boolean onlyLeaderChange() {
    return elections > 0
        && findings().isEmpty()
        && culprit().isEmpty()
        && impact().isEmpty()
        && !stoppedWrites();
  }

  /** Returns whether a history shows that a member was down, and nothing shows if it crashed. */
  public boolean crashOrRestart() {
    return recorded != null && recorded.absent();
  }

  /** Returns whether a member restarted without other harm, and nothing shows if it crashed. */
  public boolean onlyRestart() {
    return recorded != null && recorded.restart() != null;
  }

  /** Returns whether all that is known is that the quorum may have been lost. */
  public boolean quorumInDoubt() {
    return missing.stream().anyMatch(input -> input.kind() == MissingInput.Kind.WITNESS_LOG);
  }

  /** Returns whether the cluster was restored from a snapshot without a revision bump. */
  boolean revisionWentBack() {
    return suspects.stream().anyMatch(suspect -> suspect.cause() == Cause.REVISION_WENT_BACK);
  }

  boolean dataLost() {
    return culprit()
        .map(Culprit::cause)
        .filter(cause -> cause == Cause.DATA_LOST || cause == Cause.RECREATED)
        .isPresent();
  }

  /**
   * Returns the typical reasons why a leader stops responding. They are returned only if it is
   * unknown which member caused the incident, and there is no data from that leader.
   */
  @JsonProperty(access = READ_ONLY)
  public Optional<String> experience() {
    return culprit().isEmpty()
            && lostLeader != null
            && events.stream().noneMatch(event -> event.member().equals(lostLeader))
        ? Optional.of(EXPERIENCE)
        : Optional.empty();
  }
}
