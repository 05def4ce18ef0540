package io.etcdprobe.logs.log;

import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.stall.Throttling;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.incident.Assessment;
import io.etcdprobe.core.incident.Claim;
import io.etcdprobe.core.incident.CpuLimit;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.Explanation.Working;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.LookbackPeriod;
import io.etcdprobe.core.incident.Observations;
import io.etcdprobe.core.incident.OwnHarm;
import io.etcdprobe.core.incident.ShortDelays;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventStore;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import io.etcdprobe.core.incident.evidence.MemberDirectory;
import io.etcdprobe.core.incident.evidence.ProcessTotals;
import io.etcdprobe.core.incident.evidence.SourceFacts;
import io.etcdprobe.core.incident.evidence.SourceFacts.Kind;
import io.etcdprobe.core.incident.evidence.SourceSummary;
import io.etcdprobe.core.incident.scoring.ControlPlaneImpact;
import io.etcdprobe.core.incident.scoring.IncidentFinder;
import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.timeline.Restart;
import io.etcdprobe.core.timeline.Timeline;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.logs.catalog.MessageCatalog;
import io.etcdprobe.logs.log.MetricsSources.Scraped;
import io.etcdprobe.logs.metrics.PrometheusServer;
import io.etcdprobe.watch.client.parse.SourceException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads any mix of saved logs and metrics from files and directories, and explains the incidents in
 * them. Not thread-safe.
 */
public final class EvidenceReader {

  /**
   * Input that covers less than 10 minutes may be an excerpt, because users typically copy a few
   * minutes around a problem.
   */
  private static final long EXCERPT_NANOS = 600_000_000_000L;

  /**
   * The settings that the user provided.
   *
   * @param zone the time zone for timestamps that have none
   * @param fromNanos data before this time, in nanoseconds since the epoch, is ignored
   * @param toNanos data after this time is ignored
   * @param timing the cluster's heartbeat interval and election timeout; null to take them from the
   *     sources
   */
  public record Given(ZoneId zone, long fromNanos, long toNanos, @Nullable ElectionTiming timing) {}

  private final Given given;
  private final EventStore events = new EventStore();
  private final LogReader logs;
  private final SourceFiles files;
  private final List<SourceFacts> sources = new ArrayList<>();
  private final MetricsSources metrics = new MetricsSources();
  private final HistorySources histories = new HistorySources();
  private final List<MemberPeriod> reported = new ArrayList<>();

  /** The ID of the member that wrote the logs that name none; empty if unknown. */
  private String writer = "";

  /** The present, if the sources reach up to it. */
  private @Nullable Instant now;

  private @Nullable Throttling throttling;

  /** Creates a reader without progress reporting. */
  public EvidenceReader(Given given) {
    this(given, _ -> {});
  }

  /**
   * Creates a reader that reports its progress.
   *
   * @param progress receives the size of each read from a file or stream, in bytes
   */
  public EvidenceReader(Given given, LongConsumer progress) {
    this.given = given;
    this.logs = new LogReader(events, given.zone(), given.fromNanos(), given.toNanos());
    this.files = new SourceFiles(logs, metrics, histories, sources, progress);
  }

  /**
   * Reads files and directories.
   *
   * <p>A symbolic link that points outside its directory is not followed. Otherwise the directory's
   * owner could use a link to reach files that they are not allowed to read.
   *
   * @throws IOException if a path does not exist or cannot be opened
   * @throws UnsupportedInputException if a file is an export of a log store, or has several metrics
   *     pages, or if a directory has too many files
   */
  public void read(Path... paths) throws IOException {
    files.read(paths);
  }

  /**
   * Reads a stream to its end and leaves it open.
   *
   * @param name the name to show to the user
   * @throws UnsupportedInputException if the stream is an export of a log store, or has several
   *     metrics pages
   */
  public void read(InputStream raw, String name) {
    files.read(raw, name);
  }

  /**
   * Reads the metrics for the requested time range from a Prometheus server.
   *
   * @param selector additional label matchers, such as {@code cluster="prod"}; empty for none
   * @throws SourceException if the server does not return a valid response; the message is one line
   *     for the user
   */
  public void read(PrometheusServer server, String selector) throws SourceException {
    read(server, selector, given.fromNanos(), given.toNanos());
  }

  /** Reads the metrics for a part of the time range, in nanoseconds since the epoch. */
  void read(PrometheusServer server, String selector, long from, long to) throws SourceException {
    sources.add(metrics.server(server, selector, from, to));
  }

  /** Adds what Kubernetes reports about the members. It can only name a restart. */
  public void add(List<MemberPeriod> periods) {
    reported.addAll(periods);
  }

  /** Gives the name of the member at a peer URL, in case no log has it. */
  public void name(String member, String peerUrl) {
    logs.peers().name(member, peerUrl);
  }

  /**
   * Adds a sidecar's history that has already been read.
   *
   * @param traces the trace files that exist, by incident ID
   * @param name the name to show to the user
   */
  public void read(History history, Map<String, Path> traces, String name) {
    histories.add(history);
    traces.forEach((id, file) -> histories.trace(id, file.toString()));
    int records = history.intervals().size() + history.records().size();
    sources.add(new SourceFacts(name, Kind.HISTORY, records, records, null));
  }

  /**
   * Says that all logs come from one member of a known cluster. Call this after reading them.
   *
   * @param id the ID of that member; empty if unknown
   * @param names the names of the cluster's members, by ID
   */
  public void identify(String id, Map<String, String> names) {
    writer = id;
    names.forEach(logs.peers()::known);
  }

  /** Says that a CPU limit has held up the only member whose log is read. */
  public void add(Throttling counted) {
    throttling = counted;
  }

  /** Says that the sources are live, so that what has just happened comes first. */
  public void endsAt(Instant present) {
    now = present;
  }

  /**
   * Analyzes everything that was read. Call this method only once.
   *
   * @throws UnsupportedInputException if the logs are from several clusters
   */
  public Explanation explain(String toolVersion) {
    return explain(toolVersion, true);
  }

  Explanation explain(String toolVersion, boolean causes) {
    files.finish();
    histories.names().entrySet().stream()
        .filter(each -> logs.peers().mentions(each.getKey()))
        .forEach(each -> logs.peers().known(each.getKey(), each.getValue()));
    MemberLogs assigned = logs.finish();
    sources.addAll(assigned.notes());
    long untimed = logs.controlPlane().untimed();
    if (untimed >= LookbackPeriod.RECURRING && sources.stream().anyMatch(SourceFacts::useful)) {
      sources.add(
          files.missed(
              "a client's log", "has " + untimed + " errors about etcd without a readable time"));
    }
    logs.clockDifference()
        .map(LatencyText::span)
        .ifPresent(apart ->
            sources.add(
                SourceFacts.unread(
                    "two logs",
                    "show one vote "
                        + apart
                        + " apart. Unless a member hung, their clocks differ, and the harm and its"
                        + " causes are in doubt")));
    List<SourceSummary> summaries = new ArrayList<>(assigned.summaries());
    summaries.replaceAll(
        each -> each.id().isEmpty() ? each.withMember(writer, each.name(), each.label()) : each);
    ElectionTiming known =
        given.timing() == null
            ? new MemberDirectory(summaries, logs.peers()).timing()
            : given.timing();
    ElectionTiming timing = known == null ? ElectionTiming.DEFAULT : known;
    List<ProcessTotals> totals = new ArrayList<>();
    List<Scraped> scraped = metrics.members();
    for (Scraped each : scraped) {
      SourceSummary summary =
          new ScrapeReader(given, events, timing, totals)
              .read(each.target(), (from, to) -> metrics.scrapesOfOthers(each, from, to));
      if (summary != null) {
        // Add the IDs of replaced members too, because peers refer to them by those IDs.
        each.target().memberIds().stream()
            .filter(id -> !id.equals(summary.id()))
            .map(summary::formerly)
            .forEach(summaries::add);
        summaries.add(summary);
      }
    }
    MemberDirectory directory = new MemberDirectory(summaries, logs.peers());
    UnaryOperator<String> names =
        key -> logs.member(key, log -> assigned.leftOut(log) ? "" : directory.name(log));
    EventStore named = MessageCatalog.classify(events.named(names));
    Set<String> unmeasured = names(scraped, directory, false);
    // A member lacks disk metrics only if no page or scrape job has them.
    unmeasured.removeAll(names(scraped, directory, true));
    List<MemberCoverage> members =
        directory.members().stream()
            .map(each -> unmeasured.contains(each.member()) ? each.withoutDisk() : each)
            .toList();
    Working working = working(summaries);
    boolean excerpt = working != Working.SHOWN && nanos(summaries) < EXCERPT_NANOS;
    List<Event> controlPlane = logs.controlPlane().events(members);
    IncidentFinder.Found found =
        new IncidentFinder(timing, excerpt, causes)
            .judge(
                named,
                MemberCoverage.withUnknown(members, named.events()),
                directory.others(),
                controlPlane);
    Observations judged = found.observations();
    List<Claim> claims =
        judged.claims().stream()
            .map(each -> each.withClients(logs.clients().largest(each.time(), names)))
            .toList();
    files.excuseErrors(time -> followsRemoval(time, found.planned()));
    HistorySources.Selection history =
        histories.select(given.fromNanos(), given.toNanos(), assigned.clusterIds());
    if (history.otherClusters()) {
      sources.add(
          SourceFacts.unread("the history", "has records of another cluster, which were skipped"));
    }
    Observations logged =
        new Observations(
            logs.clockDifference().isPresent() ? judged.worstView() : judged.periods(),
            ControlPlaneImpact.add(claims, controlPlane, members),
            judged.voters());
    Observations counted =
        (throttling == null || now == null || members.size() != 1
                ? logged
                : logged.and(
                    new CpuLimit(members.getFirst().member(), throttling, now).during(logged)))
            .withCounters(totals, LookbackPeriod.DEFAULT.recent());
    Assessment assessment =
        OwnHarm.keep(
            history.history(),
            seen ->
                Assessment.of(
                    counted.and(seen).and(new Observations(reported, List.of(), 0)), now));
    // A record can reach into the time range with only a part of its trouble.
    List<Incident> all =
        assessment.all().stream()
            .filter(each -> !each.risk() || each.ongoing() || assessment.incidents().isEmpty())
            .filter(each ->
                each.recorded() == null || each.time().overlaps(given.fromNanos(), given.toNanos()))
            .toList();
    List<Restart> restarts =
        assessment.planned().stream()
            .filter(each -> !isLogged(each, found.planned()))
            .filter(each ->
                TimeRange.of(each.from(), each.to()).overlaps(given.fromNanos(), given.toNanos()))
            .toList();
    return new Explanation(
        Tool.version(toolVersion),
        sources,
        members.stream().map(each -> each.between(given.fromNanos(), given.toNanos())).toList(),
        directory.others(),
        timing,
        known != null,
        history.covers()
            || logs.showElections()
            || summaries.stream().anyMatch(each -> !each.log()),
        summaries.stream().anyMatch(each -> each.present() && !each.zoned()),
        named.dropped(),
        working == Working.SHOWN || history.covers()
            ? doubt(summaries, named, timing, restarts)
            : working,
        found.planned(),
        restarts,
        totals,
        all.isEmpty() ? ShortDelays.of(named.events()) : null,
        all,
        history.coverage(),
        history.traces(),
        null,
        logged);
  }

  /**
   * Checks whether the cluster can be called healthy. The caller has already found signs that the
   * cluster was working.
   *
   * @return {@link Working#SHOWN} if the input is good enough. Any other value is the reason for
   *     doubt, such as a truncated file.
   */
  private Working doubt(
      List<SourceSummary> summaries,
      EventStore named,
      ElectionTiming timing,
      List<Restart> restarts) {
    if (files.incomplete()) {
      return Working.INCOMPLETE;
    }
    if (files.hasErrors()) {
      return Working.WITH_ERRORS;
    }
    if (restarts.stream().anyMatch(this::mayHideAnOutage)) {
      return Working.NOT_WHILE_DOWN;
    }
    boolean onlyStartup =
        nanos(summaries) < timing.leadershipAtRiskNanos()
            && named.events().stream().anyMatch(event -> event.is(EventType.STARTED));
    return onlyStartup ? Working.ONLY_STARTUP : Working.SHOWN;
  }

  /** Returns whether the logs list a change of the members, which a sidecar has seen too. */
  private static boolean isLogged(Restart change, List<Event> planned) {
    TimeRange time = TimeRange.of(change.from(), change.to());
    return change.kind().ofMembership()
        && planned.stream()
            .filter(each -> each.is(EventType.LEFT, EventType.JOINED))
            .anyMatch(each -> each.time().gapNanos(time) <= Timeline.GAP.toNanos());
  }

  /** Health checks fail during the election that follows the removal of a leader. */
  private static boolean followsRemoval(TimeRange errors, List<Event> planned) {
    return planned.stream()
        .filter(each -> each.is(EventType.LEFT))
        .map(each -> each.time().from())
        .anyMatch(
            left -> errors.from().isAfter(left) && errors.to().isBefore(left.plus(Timeline.GAP)));
  }

  /** A user would take OK to be about a long stop too, unless that is known to be old. */
  private boolean mayHideAnOutage(Restart restart) {
    return !restart.witnessed()
        && restart.to().isAfter(restart.from().plusSeconds(10))
        && (now == null || restart.to().isAfter(now.minus(LookbackPeriod.DEFAULT.recent())));
  }

  /**
   * Returns member names, selected by whether their metrics include fdatasync latency.
   *
   * @param measured true selects the members that have this metric, and false selects the others
   */
  private static Set<String> names(
      List<Scraped> scraped, MemberDirectory directory, boolean measured) {
    return scraped.stream()
        .filter(each -> each.target().hasFdatasyncs() == measured)
        .map(each -> directory.name(each.target().key()))
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** Returns the length of the time range that spans all sources, in nanoseconds. */
  private static double nanos(List<SourceSummary> summaries) {
    return summaries.stream()
        .map(SourceSummary::time)
        .reduce(TimeRange::and)
        .map(TimeRange::nanos)
        .orElse(0.0);
  }

  /**
   * Checks whether the input shows that the cluster was working. The data of one member is enough,
   * but it must cover the requested time range.
   */
  private Working working(List<SourceSummary> summaries) {
    List<SourceSummary> covering =
        summaries.stream()
            .filter(each -> each.present() && each.covers(given.fromNanos(), given.toNanos()))
            .toList();
    if (covering.isEmpty()) {
      return Working.NOT_COVERED;
    }
    return covering.stream().anyMatch(SourceSummary::worked) ? Working.SHOWN : Working.NOT_SHOWN;
  }
}
