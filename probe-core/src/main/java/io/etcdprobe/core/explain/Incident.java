package io.etcdprobe.core.explain;

import static com.fasterxml.jackson.annotation.JsonProperty.Access.READ_ONLY;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.explain.event.Event;
import io.etcdprobe.core.explain.event.EventType;
import io.etcdprobe.core.explain.event.TimeRange;
import io.etcdprobe.core.explain.evidence.ClientRequests;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Harm;
import io.etcdprobe.core.finding.Headline;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.history.RecordedIncident;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A period in which the control plane had problems.
 *
 * @param time the time range of the incident
 * @param kind whether the leadership was at risk
 * @param elections the number of leaders elected during the incident
 * @param suspects the members that may have caused the incident, most likely first
 * @param missing additional input that would make the cause more certain
 * @param outage the longest period without a leader; null if no log shows such a period
 * @param course the timeline, which lists the events in time order. If there were too many events,
 *     it lists only the most relevant
 * @param leftOut the number of events omitted from the timeline
 * @param clients the clients that sent a significant share of the slow requests, by count or by
 *     bytes. The client with the most bytes comes first
 * @param recorded what a sidecar's history has about the incident; null if it is not the source
 * @param trace the file that {@code watch --replay} can show; null if there is none
 * @param harm the worst that clients lost according to any source; null if none shows a loss
 */
@JsonPropertyOrder({"culprit", "experience", "impact"})
public record Incident(
    TimeRange time,
    Kind kind,
    int elections,
    List<Suspect> suspects,
    List<MissingInput> missing,
    @Nullable LeaderOutage outage,
    @JsonProperty("events") List<Event> course,
    @JsonProperty("omitted_events") int leftOut,
    List<ClientRequests> clients,
    @Nullable RecordedIncident recorded,
    @Nullable String trace,
    @Nullable Harm harm) {

  /**
   * Orders incidents from worst to mildest. An ongoing loss of quorum comes first. Data loss comes
   * next, because lost data needs a repair.
   *
   * <p>If members were only slow, an incident with a known cause comes before a longer incident
   * without a known cause. The length of such an incident says little, because even a long
   * fdatasync is a single log line.
   */
  public static final Comparator<Incident> WORST_FIRST =
      Comparator.comparing(Incident::critical)
          .thenComparing(incident -> incident.recorded == null || !incident.recorded.mayBePlanned())
          .thenComparing(Incident::stillWithoutQuorum)
          .thenComparing(Incident::dataLost)
          .thenComparing(Incident::stoppedWrites)
          .thenComparing(Incident::kind)
          .thenComparing(Incident::quorumLost)
          .thenComparingInt(Incident::elections)
          .thenComparing(incident -> incident.kind == Kind.SLOW && incident.culprit().isPresent())
          .thenComparing(
              incident -> incident.recorded == null || incident.recorded.main().stalled())
          .thenComparingDouble(incident -> incident.time.nanos())
          .reversed();

  /** Whether an incident put the leadership at risk. The milder kind comes first. */
  public enum Kind implements Keyed {
    /** Members were slow or absent, but the leader did not change. */
    SLOW,
    /** The leadership was lost or at risk. */
    LEADERSHIP
  }

  /** Copies the lists, and raises the harm to what the events show. */
  public Incident {
    harm =
        Harm.worst(Stream.concat(Stream.ofNullable(harm), IncidentImpact.harm(course, outage)))
            .orElse(null);
    suspects = List.copyOf(suspects);
    missing = List.copyOf(missing);
    course = List.copyOf(course);
    clients = List.copyOf(clients);
  }

  /** Creates an incident from logs and metrics. */
  public Incident(
      TimeRange time,
      Kind kind,
      int elections,
      List<Suspect> suspects,
      List<MissingInput> missing,
      @Nullable LeaderOutage outage,
      List<Event> course,
      int leftOut,
      List<ClientRequests> clients) {
    this(
        time, kind, elections, suspects, missing, outage, course, leftOut, clients, null, null,
        null);
  }

  /** Returns a copy with the clients that sent the slow requests. */
  public Incident withClients(List<ClientRequests> named) {
    return new Incident(
        time, kind, elections, suspects, missing, outage, course, leftOut, named, recorded, trace,
        harm);
  }

  /** Returns a copy with the harm that another source saw, if that is worse. */
  public Incident withHarm(Stream<Harm> seen) {
    Harm worst = Harm.worst(Stream.concat(Stream.ofNullable(harm), seen)).orElse(null);
    return new Incident(
        time, kind, elections, suspects, missing, outage, course, leftOut, clients, recorded, trace,
        worst);
  }

  /** Returns the times at which the trouble showed. Only slowness has gaps within the incident. */
  public Stream<TimeRange> signs() {
    List<TimeRange> harmful =
        course.stream()
            .filter(event -> event.type().harm() != null)
            .map(event -> new TimeRange(event.begunNanos(), event.toNanos()))
            .toList();
    return recorded == null
            && harm != null
            && harm.kind() == Harm.Kind.SLOW_REQUESTS
            && !harmful.isEmpty()
        ? harmful.stream()
        : Stream.concat(Stream.of(timeWithStalls()), harmful.stream());
  }

  /** Returns whether the incident has a cause, or harm that planned work does not account for. */
  boolean decided() {
    return culprit().isPresent() || (harm != null && !onlyLeaderChange() && !crashOrRestart());
  }

  private boolean stoppedWrites() {
    return harm != null && harm.kind().outage();
  }

  /** Returns a copy with another timeline. */
  public Incident withCourse(List<Event> events) {
    return new Incident(
        time, kind, elections, suspects, missing, outage, events, leftOut, clients, recorded, trace,
        harm);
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
    if (suspects.isEmpty()) {
      return Optional.empty();
    }
    Suspect first = suspects.getFirst();
    return Optional.ofNullable(first.confidence())
        .map(confidence ->
            new Culprit(
                first.member(),
                first.cause(),
                confidence,
                alternative(first),
                recorded == null ? null : recorded.main().finding().reason(),
                first.evidence()));
  }

  /**
   * Returns the time range of the incident, widened to include the full length of its slow
   * fdatasync calls. An election ends within seconds, but the stall that triggered the election may
   * last longer, and more may follow. Without a culprit, other stalls are incidents of their own.
   */
  public TimeRange timeWithStalls() {
    if (recorded != null) {
      return time;
    }
    String member = culprit().map(Culprit::member).orElse(Finding.CLUSTER);
    return course.stream()
        .filter(event -> event.is(EventType.SLOW_FDATASYNC) && !event.origin().metrics())
        .filter(event -> member.equals(Finding.CLUSTER) || event.member().equals(member))
        .map(event -> new TimeRange(event.begunNanos(), event.toNanos()))
        .filter(stall -> culprit().isPresent() || stall.overlaps(time.fromNanos(), time.toNanos()))
        .reduce(time, TimeRange::and);
  }

  /**
   * Returns a second likely cause for the member that is the top suspect. It is returned only if
   * both causes have low confidence. Otherwise, or if there is no second cause, returns null.
   */
  private @Nullable Cause alternative(Suspect first) {
    if (first.confidence() != Confidence.LOW) {
      return null;
    }
    return suspects.stream()
        .skip(1)
        .filter(other -> other.member().equals(first.member()))
        .filter(other -> other.confidence() == Confidence.LOW)
        .map(Suspect::cause)
        .findFirst()
        .orElse(null);
  }

  /**
   * Returns whether the incident is critical. It is critical in any of these cases: writes stopped,
   * the leadership was at risk, a controller lost its lease, or a restore lowered etcd's revision.
   * It is also critical if the member that caused it lost its data or exited with a fatal error, or
   * if a sidecar recorded a critical disruption, or a critical state that has not ended.
   */
  public boolean critical() {
    return kind == Kind.LEADERSHIP
        || stoppedWrites()
        || course.stream().anyMatch(event -> event.is(EventType.LEASE_LOST))
        || (recorded != null
            && (recorded.main().disrupted() || (!recorded.ended() && culprit().isPresent()))
            && recorded.main().finding().severity() == Severity.CRITICAL)
        || revisionWentBack()
        || dataLost()
        || culprit().map(Culprit::evidence).orElse(List.of()).stream()
            .anyMatch(event -> event.is(EventType.DIED));
  }

  /** Returns whether the leader changed without a known cause or effect, as in a transfer. */
  public boolean onlyLeaderChange() {
    return elections > 0
        && recorded == null
        && culprit().isEmpty()
        && impact().isEmpty()
        && !stoppedWrites();
  }

  /** Returns whether a history shows that a member was down, and nothing shows if it crashed. */
  public boolean crashOrRestart() {
    return recorded != null && recorded.mayBePlanned() && culprit().isEmpty();
  }

  /** Returns whether all that is known is that the quorum may have been lost. */
  public boolean quorumInDoubt() {
    return missing.stream().anyMatch(input -> input.kind() == MissingInput.Kind.WITNESS_LOG);
  }

  /** Returns whether the cluster was restored from a snapshot without a revision bump. */
  boolean revisionWentBack() {
    return suspects.stream().anyMatch(suspect -> suspect.cause() == Cause.REVISION_WENT_BACK);
  }

  /** Returns whether the cause is that all members were down or lost their data together. */
  public boolean allDown() {
    return culprit()
        .map(Culprit::cause)
        .filter(cause -> cause == Cause.DOWN_TOGETHER || cause == Cause.RECREATED)
        .isPresent();
  }

  private boolean stillWithoutQuorum() {
    return kind == Kind.LEADERSHIP && outage != null && outage.quorumLost() && !outage.ended();
  }

  private boolean dataLost() {
    return culprit()
        .map(Culprit::cause)
        .filter(cause -> cause == Cause.DATA_LOST || cause == Cause.RECREATED)
        .isPresent();
  }

  /** Returns whether too few members were left to elect a leader. */
  private boolean quorumLost() {
    return outage != null && outage.quorumLost();
  }

  /**
   * Returns the typical reasons why a leader stops responding. They are returned only if it is
   * unknown which member caused the incident, and there is no data from that leader.
   */
  @JsonProperty(access = READ_ONLY)
  public Optional<String> experience() {
    return culprit().isEmpty() && outage != null && outage.silent()
        ? Optional.of(LeaderOutage.EXPERIENCE)
        : Optional.empty();
  }

  /**
   * The member that caused an incident.
   *
   * @param member the member's name
   * @param cause the most likely cause
   * @param confidence the strength of the evidence: low, medium or high
   * @param alternative a second cause that fits about as well; null if there is none
   * @param reason what etcd waited for; null unless a sidecar measured it
   * @param evidence the events that support the most likely cause
   */
  @JsonPropertyOrder("advice")
  public record Culprit(
      String member,
      Cause cause,
      Confidence confidence,
      @Nullable Cause alternative,
      @Nullable StallReason reason,
      List<Event> evidence) {

    /** Returns the steps that fix the cause. */
    @JsonProperty(access = READ_ONLY)
    public List<Step> advice() {
      List<Step> first =
          evidence.stream()
              .flatMap(event ->
                  event
                      .error()
                      .filter(error -> error.explains(cause))
                      .map(error -> error.advice(member, event.quote()))
                      .stream())
              .findFirst()
              .orElse(cause.advice(member));
      if (mayBeClient()) {
        String client =
            "%s is a client or a peer; the log does not say which. If it is a client, %s. If it is a peer:"
                .formatted(
                    Step.name(member),
                    cause == Cause.ONE_SIDED_TLS
                        ? "change its endpoint to https://, and leave etcd as it is"
                        : "replace its client certificate, not etcd's");
        return Step.concat(List.of(Step.of(client)), first);
      }
      return alternative == null || alternative.advice(member).equals(first)
          ? first
          : Step.concat(first, alternative.advice(member));
    }

    /**
     * Returns whether the culprit may be a client rather than a member. That is the case if it is
     * known only by its IP address, and the only evidence is that etcd rejected its connections.
     */
    private boolean mayBeClient() {
      return member.matches("[0-9.]+|\\[.*]")
          && (cause == Cause.ONE_SIDED_TLS || cause == Cause.CERTIFICATE)
          && evidence.stream()
              .allMatch(event ->
                  event.peer().equals(member)
                      && (event.is(EventType.DISTRUSTED)
                          || event.quote().contains("verify client")));
    }

    /**
     * Returns whether a suspect matches this culprit. The member must be the same. The suspect's
     * cause must be either the main cause or the alternative cause.
     */
    public boolean is(Suspect suspect) {
      return suspect.member().equals(member)
          && (suspect.cause() == cause || suspect.cause() == alternative);
    }

    /** Describes the cause, and the alternative cause if there is one. */
    public String why() {
      return why(cause, alternative, reason);
    }

    static String why(Cause cause, @Nullable Cause alternative, @Nullable StallReason reason) {
      return Headline.why(cause, reason) + (alternative == null ? "" : " or " + alternative.text());
    }
  }
}
