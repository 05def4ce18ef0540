package io.etcdprobe.core.explain;

import static com.fasterxml.jackson.annotation.JsonProperty.Access.READ_ONLY;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.explain.event.Event;
import io.etcdprobe.core.explain.event.EventType;
import io.etcdprobe.core.explain.event.TimeRange;
import io.etcdprobe.core.explain.evidence.ClientRequests;
import io.etcdprobe.core.finding.Cause;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A time in which the control plane was in trouble.
 *
 * @param time when it was
 * @param kind whether the leadership was at stake
 * @param elections how many members were elected in that time
 * @param suspects members that may have caused it, the likeliest first
 * @param missing what would make the answer surer
 * @param outage the longest time without a leader in it; null if no log shows one
 * @param course what happened, in order of time; the most relevant part if there was too much
 * @param leftOut how many events the course leaves out
 * @param clients those with a notable part of the slow requests or of their bytes, the most bytes
 *     first
 */
@JsonPropertyOrder({"culprit", "experience", "impact"})
public record Incident(
    TimeRange time,
    Kind kind,
    int elections,
    List<Suspect> suspects,
    List<String> missing,
    @Nullable LeaderOutage outage,
    List<Event> course,
    int leftOut,
    List<ClientRequests> clients) {

  /**
   * Orders incidents from the worst to the mildest. The length says little about a slow period (one
   * long fdatasync is a single line), so slow periods with a known cause come before the others.
   * Lost data needs a repair, so only a quorum that is still lost comes before it.
   */
  public static final Comparator<Incident> WORST_FIRST =
      Comparator.comparing(Incident::critical)
          .thenComparing(Incident::stillWithoutQuorum)
          .thenComparing(Incident::dataLost)
          .thenComparing(Incident::kind)
          .thenComparing(Incident::quorumLost)
          .thenComparingInt(Incident::elections)
          .thenComparing(incident -> incident.kind == Kind.SLOW && incident.culprit().isPresent())
          .thenComparingDouble(incident -> incident.time.nanos())
          .reversed();

  /** Whether an incident put the leadership at stake, the milder kind first. */
  public enum Kind implements Keyed {
    /** Members were slow or absent, and the leadership stayed where it was. */
    SLOW,
    /** The leadership was lost or at stake. */
    LEADERSHIP
  }

  /** Takes copies of the lists. */
  public Incident {
    suspects = List.copyOf(suspects);
    missing = List.copyOf(missing);
    course = List.copyOf(course);
    clients = List.copyOf(clients);
  }

  /** The same with the clients of its slow requests. */
  public Incident withClients(List<ClientRequests> named) {
    return new Incident(time, kind, elections, suspects, missing, outage, course, leftOut, named);
  }

  /** Returns a copy with another timeline. */
  public Incident withCourse(List<Event> events) {
    return new Incident(time, kind, elections, suspects, missing, outage, events, leftOut, clients);
  }

  /**
   * The effect on clients in one or two sentences, such as failed API requests and lost leases. It
   * is empty if the sources show no effect.
   */
  @JsonProperty(access = READ_ONLY)
  public String impact() {
    return IncidentImpact.of(this);
  }

  /** The member and the cause, if the evidence is enough to name them. */
  @JsonProperty(access = READ_ONLY)
  public Optional<Culprit> culprit() {
    if (suspects.isEmpty()) {
      return Optional.empty();
    }
    Suspect first = suspects.getFirst();
    return Optional.ofNullable(first.confidence())
        .map(confidence ->
            new Culprit(
                first.member(), first.cause(), confidence, alternative(first), first.evidence()));
  }

  /** Returns the second cause, if two causes on one member both have low confidence. */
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
   * Returns whether the leadership was at stake, a controller lost its lease, the revision went
   * back, or the culprit lost its data or exited with a fatal error.
   */
  public boolean critical() {
    return kind == Kind.LEADERSHIP
        || course.stream().anyMatch(event -> event.is(EventType.LEASE_LOST))
        || revisionWentBack()
        || dataLost()
        || culprit().map(Culprit::evidence).orElse(List.of()).stream()
            .anyMatch(event -> event.is(EventType.DIED));
  }

  /** Returns whether the cluster was restored from a snapshot without a revision bump. */
  boolean revisionWentBack() {
    return suspects.stream().anyMatch(suspect -> suspect.cause() == Cause.REVISION_WENT_BACK);
  }

  private boolean stillWithoutQuorum() {
    return kind == Kind.LEADERSHIP && outage != null && outage.quorumLost() && !outage.ended();
  }

  private boolean dataLost() {
    return culprit().filter(culprit -> culprit.cause() == Cause.DATA_LOST).isPresent();
  }

  /** Returns whether too few members were left to elect a leader. */
  private boolean quorumLost() {
    return outage != null && outage.quorumLost();
  }

  /**
   * What usually causes such an incident, if the sources do not show it: nobody is named, and
   * nothing was read of the leader that fell silent.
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
   * @param member its name
   * @param cause the likeliest cause
   * @param confidence how strong the evidence is: low, medium or high
   * @param alternative a second cause that fits about as well; null if there is none
   * @param evidence what speaks for the likeliest cause
   */
  @JsonPropertyOrder("advice")
  public record Culprit(
      String member,
      Cause cause,
      Confidence confidence,
      @Nullable Cause alternative,
      List<Event> evidence) {

    /** What to do about it, in sentences. */
    @JsonProperty(access = READ_ONLY)
    public String advice() {
      String first =
          evidence.stream()
              .flatMap(event -> event.error().stream())
              .filter(error -> error.explains(cause))
              .findFirst()
              .map(error -> error.advice(member))
              .orElse(cause.advice(member));
      if (mayBeClient()) {
        return "%s is a client or a peer; the log does not say which. If it is a client, %s. If it is a peer: %s"
            .formatted(
                member,
                cause == Cause.ONE_SIDED_TLS
                    ? "change its endpoint to https://, and leave etcd as it is"
                    : "replace its client certificate, not etcd's",
                first);
      }
      return alternative == null || alternative.advice(member).equals(first)
          ? first
          : first + (first.endsWith(".") ? " " : ". ") + alternative.advice(member);
    }

    /** Returns whether the culprit is only an address whose incoming connections etcd rejected. */
    private boolean mayBeClient() {
      return member.matches("[0-9.]+|\\[.*]")
          && (cause == Cause.ONE_SIDED_TLS || cause == Cause.CERTIFICATE)
          && evidence.stream()
              .allMatch(event ->
                  event.peer().equals(member)
                      && (event.is(EventType.DISTRUSTED)
                          || event.quote().contains("verify client")));
    }

    /** Whether a suspect stands for the same explanation. */
    public boolean is(Suspect suspect) {
      return suspect.member().equals(member)
          && (suspect.cause() == cause || suspect.cause() == alternative);
    }

    /** The cause in words, with the one that may as well be true. */
    public String why() {
      return why(cause, alternative);
    }

    static String why(Cause cause, @Nullable Cause alternative) {
      return cause.text() + (alternative == null ? "" : " or " + alternative.text());
    }
  }
}
