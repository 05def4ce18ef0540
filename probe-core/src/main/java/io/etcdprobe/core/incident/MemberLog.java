package io.etcdprobe.core.incident;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.OngoingIncident;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.LineOrder;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The recent part of the local member's log, as the rules of {@code explain} understand it.
 *
 * @param member the member's name; empty if unknown
 * @param explanation the incidents; null if the log could not be read
 * @param problem why the log could not be read, or not all of it; null if it could
 * @param lastLine the last line of the log; empty if there is none
 */
public record MemberLog(
    String member, @Nullable Explanation explanation, @Nullable String problem, String lastLine) {

  /** How long a log may go on after the error that ended the process, as it shuts down. */
  private static final long SHUTDOWN_NANOS = Duration.ofSeconds(60).toNanos();

  private static final Set<Cause> OBSTACLES =
      Set.of(
          Cause.OTHER_CLUSTER,
          Cause.CERTIFICATE,
          Cause.CERTIFICATE_EXPIRY,
          Cause.CERTIFICATE_FILE,
          Cause.ONE_SIDED_TLS,
          Cause.NAME_LOOKUP,
          Cause.DATABASE_LOCKED);

  /** How long before the end of a check its log may have been read. */
  private static final long READ_NANOS = Duration.ofSeconds(20).toNanos();

  /** Returns whether a member wrote this log, or one of several that were read together. */
  public boolean isOf(String name) {
    List<MemberCoverage> writers = explanation == null ? List.of() : explanation.members();
    return name.equals(member)
        || (writers.size() > 1 && writers.stream().anyMatch(each -> each.member().equals(name)));
  }

  /** Returns whether the log's own lines name a member as their writer. */
  public boolean wasWrittenBy(String name) {
    return explanation != null
        && explanation.members().stream().anyMatch(each -> each.member().equals(name));
  }

  /** Returns the incidents, oldest first. */
  public List<Incident> incidents() {
    return explanation == null ? List.of() : explanation.incidents();
  }

  /** Returns the time from the first to the last line, if the lines have timestamps. */
  public Optional<TimeRange> time() {
    return Optional.ofNullable(explanation)
        .filter(read -> !read.members().isEmpty())
        .map(Explanation::time)
        .filter(time -> !LineOrder.is(time.toNanos()));
  }

  /** Returns why the member exited, if this is the log of its last process and its end says so. */
  public Optional<Culprit> exit() {
    if (explanation == null) {
      return Optional.empty();
    }
    List<String> writers = explanation.members().stream().map(MemberCoverage::member).toList();
    long end = explanation.time().toNanos();
    return incidents().reversed().stream()
        .flatMap(incident ->
            incident.suspects().stream()
                .filter(suspect -> writers.contains(suspect.member()))
                .flatMap(suspect -> stated(suspect, end)))
        .findFirst()
        .or(() -> lastFatalError(writers, end));
  }

  /** An exit shortly after an election is a part of that incident, but not one of its causes. */
  private Optional<Culprit> lastFatalError(List<String> writers, long end) {
    return incidents().reversed().stream()
        .flatMap(incident -> incident.events().reversed().stream())
        .filter(each -> each.is(EventType.DIED) && writers.contains(each.member()))
        .filter(each -> each.toNanos() >= end - SHUTDOWN_NANOS)
        .flatMap(each ->
            each
                .error()
                .map(error ->
                    new Culprit(
                        each.member(), error.cause(), Confidence.HIGH, null, null, List.of(each)))
                .stream())
        .findFirst();
  }

  /** Returns the error with which the member exited, if it may be about a file's permissions. */
  public Optional<String> deniedAccess() {
    return exit()
        .filter(each ->
            each.cause() == Cause.PERMISSION_DENIED || each.cause() == Cause.CERTIFICATE_FILE)
        .map(each -> each.evidence().getFirst().quote())
        .filter(error -> !error.contains("no such file"));
  }

  /** Returns what ends the member's starts, if the log ends in a restart loop. */
  public Optional<Culprit> restartLoop() {
    long lastStart =
        incidents().stream()
            .flatMap(each -> each.events().stream())
            .filter(each -> each.is(EventType.STARTED))
            .mapToLong(Event::toNanos)
            .reduce(Long.MIN_VALUE, Math::max);
    return incidents().reversed().stream()
        .filter(incident ->
            incident.events().stream()
                .anyMatch(each -> each.is(EventType.FAILED_START) && each.toNanos() >= lastStart))
        .flatMap(each -> each.culprit().stream())
        .filter(each -> each.failedStarts() > 0)
        .findFirst();
  }

  /** Returns what keeps a running member from its peers or its data, if it was logged since. */
  public Optional<Culprit> obstacle(Instant from) {
    return incidents().reversed().stream()
        .flatMap(each -> each.culprit().stream())
        .filter(each -> OBSTACLES.contains(each.cause()))
        .filter(each ->
            each.evidence().stream().anyMatch(event -> instant(event.toNanos()).isAfter(from)))
        .findFirst();
  }

  /**
   * Returns a report in which a peer is not down if this log has just rejected its certificate.
   * Such a peer runs, but perhaps at another address, which only its own node can tell.
   */
  public WatchReport addTo(WatchReport report) {
    BiPredicate<String, @Nullable Cause> runs =
        (peer, cause) -> cause == Cause.MEMBER_DOWN && rejects(peer, report.time());
    return report.withIncidents(
        report.incidents().stream()
            .map(each ->
                runs.test(each.member(), each.cause())
                    ? new OngoingIncident(
                        each.status(), each.member(), Cause.CERTIFICATE, each.since())
                    : each)
            .toList(),
        report.findings().stream()
            .map(each -> runs.test(each.member(), each.cause()) ? rejected(each) : each)
            .toList());
  }

  private static Finding rejected(Finding down) {
    return new Finding(
        down.member(),
        Cause.CERTIFICATE,
        down.severity(),
        down.since(),
        down.text() + ". It still connects, but its certificate is rejected",
        down.impact(),
        down.evidence(),
        List.of(
            Step.check(
                "Compare its addresses and its peer certificate with the member list",
                down.member())),
        null,
        null,
        null);
  }

  /** Returns whether the log has just rejected a peer's certificate, which shows that it runs. */
  public boolean rejects(String peer, Instant now) {
    return incidents().stream()
        .flatMap(each -> each.suspects().stream())
        .filter(each -> each.cause() == Cause.CERTIFICATE && each.member().equals(peer))
        .flatMap(each -> each.evidence().stream())
        .anyMatch(each -> instant(each.toNanos()).plusNanos(READ_NANOS).isAfter(now));
  }

  /** Returns whether the log ends with an error that is not known to be older than a time. */
  public boolean failedSince(Instant from) {
    return exit()
            .filter(
                reason -> reason.cause() != Cause.STOPPED && reason.cause() != Cause.MEMBER_REMOVED)
            .isPresent()
        && time().filter(time -> instant(time.toNanos()).isBefore(from)).isEmpty();
  }

  private static Stream<Culprit> stated(Suspect suspect, long end) {
    List<Event> last =
        suspect.evidence().stream()
            .filter(event -> event.type().stated() || event.is(EventType.STOPPED))
            .filter(event -> event.toNanos() >= end - SHUTDOWN_NANOS)
            .sorted(Comparator.comparing(event -> event.error().isEmpty()))
            .toList();
    Confidence confidence = suspect.confidence();
    return last.isEmpty() || confidence == null
        ? Stream.empty()
        : Stream.of(new Culprit(suspect.member(), suspect.cause(), confidence, null, null, last));
  }

  /** Converts nanoseconds since the epoch. */
  public static Instant instant(long nanos) {
    return Instant.EPOCH.plusNanos(nanos);
  }
}
