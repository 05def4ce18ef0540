package io.etcdprobe.logs.log;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.stall.Throttling;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.explain.Assessment;
import io.etcdprobe.core.explain.Claim;
import io.etcdprobe.core.explain.CpuLimit;
import io.etcdprobe.core.explain.Explanation;
import io.etcdprobe.core.explain.Explanation.Working;
import io.etcdprobe.core.explain.Incident;
import io.etcdprobe.core.explain.LookbackPeriod;
import io.etcdprobe.core.explain.Observations;
import io.etcdprobe.core.explain.OwnHarm;
import io.etcdprobe.core.explain.ShortDelays;
import io.etcdprobe.core.explain.event.Event;
import io.etcdprobe.core.explain.event.EventStore;
import io.etcdprobe.core.explain.event.EventType;
import io.etcdprobe.core.explain.event.TimeRange;
import io.etcdprobe.core.explain.evidence.MemberCoverage;
import io.etcdprobe.core.explain.evidence.MemberDirectory;
import io.etcdprobe.core.explain.evidence.ProcessTotals;
import io.etcdprobe.core.explain.evidence.SourceFacts;
import io.etcdprobe.core.explain.evidence.SourceFacts.Kind;
import io.etcdprobe.core.explain.evidence.SourceSummary;
import io.etcdprobe.core.explain.scoring.ControlPlaneImpact;
import io.etcdprobe.core.explain.scoring.IncidentFinder;
import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.timeline.Restart;
import io.etcdprobe.core.timeline.Timeline;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.logs.catalog.MessageCatalog;
import io.etcdprobe.logs.log.MetricsSources.Scraped;
import io.etcdprobe.logs.metrics.PrometheusServer;
import io.etcdprobe.watch.client.parse.SourceException;
import io.etcdprobe.watch.compress.Archives;
import io.etcdprobe.watch.compress.Decompression;
import io.etcdprobe.watch.history.HistoryFiles;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessMode;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.commons.io.input.CloseShieldInputStream;
import org.apache.commons.io.input.ProxyInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads any mix of saved logs and metrics from files and directories, and explains the incidents in
 * them. Not thread-safe.
 */
public final class EvidenceReader {

  /**
   * The maximum number of files to read from a directory tree. An OpenShift must-gather bundle from
   * a large cluster has tens of thousands of files.
   */
  static final int MAX_FILES = 200_000;

  private static final int MAX_DIRECTORY_DEPTH = 40;

  private static final String TRUNCATED = "cannot be read completely: ";

  private static final String COLLECT = "Collect it from a node that runs etcd";

  private static final String RESULT = "is an etcd-probe result, not a log or metrics";

  /** Limits the nesting depth, because an archive may contain itself. */
  private static final int MAX_ARCHIVE_DEPTH = 4;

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
  private final LongConsumer progress;
  private final EventStore events = new EventStore();
  private final LogReader logs;
  private final List<SourceFacts> sources = new ArrayList<>();
  private final MetricsSources metrics = new MetricsSources();
  private final HistorySources histories = new HistorySources();
  private final List<MemberPeriod> reported = new ArrayList<>();

  /** The directories and archives that have no etcd log. */
  private final Set<SourceFacts> withoutEtcd = new HashSet<>();

  /** The names of the logs that are truncated. */
  private final Set<String> truncatedLogs = new HashSet<>();

  /** The names of the logs that have a failed health check or an unrecognized error. */
  private final Set<String> withErrors = new HashSet<>();

  /** The time of the errors, for the logs whose only errors are failed health checks. */
  private final Map<String, TimeRange> failedChecks = new HashMap<>();

  /** The first file with an etcd client error that was found in a directory or archive. */
  private @Nullable SourceFacts client;

  /** The ID of the member that wrote the logs that name none; empty if unknown. */
  private String writer = "";

  private boolean incomplete;

  /** The present, if the sources reach up to it. */
  private @Nullable Instant now;

  private @Nullable Throttling throttling;

  /**
   * The number of files that were skipped because they contain no etcd data. Only files inside
   * directories and archives are counted.
   */
  private int skipped;

  /**
   * The number of files that were skipped because they could not be read. {@link #firstUnread}
   * holds the name of the first one and the reason.
   */
  private int unread;

  private String firstUnread = "";

  /** The archive nesting depth of the current file. */
  private int archives;

  private boolean inDirectory;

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
    this.progress = progress;
    this.logs = new LogReader(events, given.zone(), given.fromNanos(), given.toNanos());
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
    List<Listing> listings = new ArrayList<>();
    for (Path path : paths) {
      listings.add(Listing.of(path));
    }
    long files = listings.stream().mapToLong(each -> each.files.size()).sum();
    if (listings.stream()
            .flatMap(each -> each.files.stream())
            .map(InputFile::name)
            .distinct()
            .count()
        < files) {
      listings.replaceAll(Listing::withDirectoryInNames);
    }
    for (Listing listing : listings) {
      inDirectory = listing.directory;
      if (inDirectory) {
        directory(listing);
      } else {
        add(file(listing.files.getFirst()));
      }
    }
  }

  /**
   * A file to read.
   *
   * @param name the name to show to the user
   */
  private record InputFile(Path path, String name) {}

  /**
   * The files at a path that the user gave.
   *
   * @param linksOut the number of symbolic links that point outside the directory
   */
  private record Listing(Path path, boolean directory, List<InputFile> files, long linksOut) {

    private static Listing of(Path path) throws IOException {
      if (!Files.isDirectory(path)) {
        path.getFileSystem().provider().checkAccess(path, AccessMode.READ);
        return new Listing(path, false, List.of(new InputFile(path, path.toString())), 0);
      }
      Path root = path.toRealPath();
      List<Path> entries = new ArrayList<>();
      collect(root, MAX_DIRECTORY_DEPTH, entries);
      Collections.sort(entries);
      if (entries.size() > MAX_FILES) {
        throw new UnsupportedInputException(
            path + " has more than " + MAX_FILES + " files. Pass the directory with etcd's logs.");
      }
      return new Listing(
          path,
          true,
          entries.stream()
              .filter(each -> Files.isRegularFile(each, NOFOLLOW_LINKS) || inaccessible(each))
              .map(each -> new InputFile(each, root.relativize(each).toString()))
              .toList(),
          entries.stream().filter(each -> leadsOut(each, root)).count());
    }

    /** Adds a tree's files. A subdirectory that cannot be listed counts as an unreadable file. */
    private static void collect(Path directory, int depth, List<Path> entries) throws IOException {
      try (DirectoryStream<Path> children = Files.newDirectoryStream(directory)) {
        for (Path child : children) {
          if (entries.size() > MAX_FILES) {
            return;
          } else if (!Files.isDirectory(child, NOFOLLOW_LINKS) || inaccessible(child)) {
            entries.add(child);
          } else if (depth > 1) {
            collect(child, depth - 1, entries);
          }
        }
      } catch (DirectoryIteratorException failed) {
        throw failed.getCause();
      }
    }

    private static boolean inaccessible(Path entry) {
      return !Files.isSymbolicLink(entry) && !Files.isReadable(entry);
    }

    /**
     * Returns a copy in which each file name starts with the directory's path, so that files with
     * the same name in different directories can be told apart.
     */
    private Listing withDirectoryInNames() {
      List<InputFile> named =
          files.stream()
              .map(each -> new InputFile(each.path(), path.resolve(each.name()).toString()))
              .toList();
      return directory ? new Listing(path, true, named, linksOut) : this;
    }
  }

  private void directory(Listing listing) {
    Path path = listing.path;
    long out = listing.linksOut;
    if (out > 0) {
      sources.add(
          missed(
              path.toString(),
              "has "
                  + (out == 1 ? "a link that leads" : out + " links that lead")
                  + " outside it (not followed). Pass link targets separately"));
    }
    int before = skipped;
    int listed = sources.size();
    for (InputFile file : listing.files) {
      SourceFacts facts;
      try {
        facts = file(file);
      } catch (IOException unreadable) {
        facts = missed(file.name(), "cannot be read");
      }
      addNested(facts);
    }
    if (skipped > before) {
      add(others(path.toString(), skipped - before, listed));
    }
  }

  /**
   * Records one file from a directory or archive. Most files usually contain no etcd data. Those
   * files are counted but not listed.
   */
  private void addNested(@Nullable SourceFacts facts) {
    if (facts == null) {
      return;
    }
    if (facts.useful()) {
      sources.add(facts);
    } else if (facts.kind() == Kind.HISTORY) {
      // One note is enough for all files of a newer version.
      if (sources.stream().noneMatch(each -> Objects.equals(each.problem(), facts.problem()))) {
        sources.add(facts);
      }
    } else {
      skipped++;
      String problem = facts.problem();
      if (problem != null
          && !withoutEtcd.contains(facts)
          && (facts.kind() == Kind.OTHER || truncatedLogs.contains(facts.name()))
          && unread++ == 0) {
        firstUnread = facts.name() + " " + problem;
      }
      client = client == null && facts.client() != null ? facts : client;
    }
  }

  /**
   * Returns one summary for all the files without etcd data in a directory or archive.
   *
   * @param listed the size of {@link #sources} before this directory or archive was read
   */
  private SourceFacts others(String where, int files, int listed) {
    if (sources.size() == listed && unread == 0) {
      SourceFacts empty =
          SourceFacts.unread(
              where,
              "has no etcd log in its "
                  + (files == 1 ? "only file" : files + " files")
                  + ". "
                  + COLLECT);
      withoutEtcd.add(empty);
      return empty;
    }
    return SourceFacts.unread(
        where + ": " + files + (files == 1 ? " other file" : " other files"), null);
  }

  /**
   * Adds the result for a path that the user gave. If some files under the path could not be read,
   * the result says how many, and names the first such file.
   */
  private void add(@Nullable SourceFacts facts) {
    if (facts == null) {
      return;
    }
    String problem =
        "of which %d %s not read: %s".formatted(unread, unread == 1 ? "was" : "were", firstUnread);
    boolean all = unread == 0 || facts.problem() != null;
    sources.add(all ? facts : SourceFacts.unread(facts.name(), problem));
    unread = 0;
  }

  /**
   * Reads the files in an archive. Each file with etcd data is added to {@link #sources}, and the
   * others are skipped.
   *
   * @return a summary of the skipped files, or null if none was skipped. If the archive cannot be
   *     read, the result describes the error instead.
   */
  private @Nullable SourceFacts archive(
      FileType type, BufferedInputStream in, String name, String path) {
    if (archives == MAX_ARCHIVE_DEPTH) {
      return missed(name, "is nested too deeply in other archives. Unpack it first");
    }
    int before = skipped;
    int listed = sources.size();
    archives++;
    try {
      BiConsumer<String, InputStream> files =
          (file, content) -> addNested(content(content, file, path + '/' + file));
      if (type == FileType.ZIP) {
        Archives.readZip(in, files);
      } else {
        Archives.readTar(in, files);
      }
    } catch (IOException cut) {
      return missed(name, TRUNCATED + Decompression.reason(cut));
    } finally {
      archives--;
    }
    return skipped == before && sources.size() > listed
        ? null
        : others(name, skipped - before, listed);
  }

  /**
   * Returns whether the path is a symbolic link that points outside the directory. A link that
   * points inside needs no handling, because its target is read anyway.
   */
  private static boolean leadsOut(Path each, Path folder) {
    try {
      return Files.isSymbolicLink(each) && !each.toRealPath().startsWith(folder);
    } catch (IOException nowhere) {
      return false;
    }
  }

  private @Nullable SourceFacts file(InputFile file) throws IOException {
    try (InputStream raw = Files.newInputStream(file.path())) {
      return content(counted(raw), file.name(), file.path().toString());
    }
  }

  private InputStream counted(InputStream raw) {
    return new ProxyInputStream(raw) {
      @Override
      protected void afterRead(int count) {
        progress.accept(Math.max(0, count));
      }
    };
  }

  /**
   * Reads a stream to its end and leaves it open.
   *
   * @param name the name to show to the user
   * @throws UnsupportedInputException if the stream is an export of a log store, or has several
   *     metrics pages
   */
  public void read(InputStream raw, String name) {
    inDirectory = false;
    add(content(counted(raw), name, name));
  }

  private @Nullable SourceFacts content(InputStream raw, String name, String path) {
    BundleEntry entry = BundleEntry.of(path);
    // A file that the user names is read like any other.
    if (entry != null && isNested() && !entry.isReadOnNode()) {
      // The counters would change the answer that explain gives on the node.
      String member = entry.metricsOf();
      return member == null
              || sources.stream().anyMatch(each -> each.useful() && each.kind() == Kind.LOG)
          ? null
          : page(raw, member, path);
    }
    String fileName = path.substring(path.lastIndexOf('/') + 1);
    String traced = HistoryFiles.traceId(fileName);
    if (traced != null && !isNested()) {
      return SourceFacts.unread(name, "is a trace. Pass its directory, or use watch --replay");
    }
    if (traced != null) {
      if (archives == 0) {
        histories.trace(traced, path);
      }
      return null;
    }
    BufferedInputStream in;
    String head;
    try {
      // Allow less memory for a file inside an archive, because the archive's own decoder needs
      // memory too.
      int xzKib = archives > 0 ? Decompression.XZ_DEFAULT_KIB : Decompression.XZ_BEST_KIB;
      in = Decompression.toUtf8(Decompression.open(CloseShieldInputStream.wrap(raw), xzKib));
      head = FileType.head(in);
    } catch (IOException broken) {
      return missed(
          name, (broken instanceof EOFException ? TRUNCATED : "") + Decompression.reason(broken));
    }
    FileType content = HistoryFiles.holdsRecords(fileName) ? FileType.HISTORY : FileType.of(head);
    return switch (content) {
      case METRICS -> page(in, name, path);
      case QUERY -> refuse(name, MetricsSources.SEVERAL_SCRAPES);
      case HISTORY -> recorded(histories.read(in, name));
      case LINES -> log(in, head, name, path);
      case TAR, ZIP -> archive(content, in, name, path);
      case PACKED -> missed(name, "has an unsupported compression format. Unpack it first");
      case RESULT -> SourceFacts.unread(name, RESULT);
    };
  }

  /** A record that was not read may hold an incident, so the result cannot be OK. */
  private SourceFacts recorded(SourceFacts facts) {
    incomplete |= facts.problem() != null;
    return facts;
  }

  private SourceFacts page(InputStream in, String name, String path) {
    SourceFacts facts = metrics.page(in, name, path);
    return facts == null ? refuse(name, MetricsSources.SEVERAL_SCRAPES) : facts;
  }

  private SourceFacts log(InputStream in, String head, String name, String path) {
    // The etcd data is still complete if only a manifest or another program's log is damaged.
    boolean needed = LogName.of(path).program() != Program.OTHER;
    String export = needed ? Exports.advice(head) : null;
    if (export != null) {
      return refuse(name, export);
    }
    EventLines saved = histories.eventLines();
    LogReader.Reading log = logs.start(head, name, path, saved);
    String problem = null;
    try {
      log.read(in);
      if ((log.understood() > 0 || !isNested()) && log.hasBrokenLines()) {
        problem = "has lines that are wrapped or cut off. Pass the original log";
      }
    } catch (IOException cut) {
      truncatedLogs.add(name);
      problem = TRUNCATED + Decompression.reason(cut);
    }
    problem = saved.problem() == null ? problem : saved.problem();
    if (!saved.isEmpty() && log.understood() == 0 && log.unread() == null) {
      long lines = log.facts(null).lines();
      return recorded(new SourceFacts(name, Kind.HISTORY, lines, saved.understood(), problem));
    }
    if (log.isProbeOutput() && saved.isEmpty()) {
      return SourceFacts.unread(name, RESULT);
    }
    String lost = log.unread();
    if (problem == null && lost != null && log.understood() == 0) {
      // A file without a complete line may just be cut off.
      return head.contains("\n") ? refuse(name, lost) : missed(name, lost);
    }
    incomplete |= lost != null || (needed && problem != null);
    if (log.hasUnexplainedError()) {
      withErrors.add(name);
      Optional.ofNullable(log.onlyFailedChecks()).ifPresent(time -> failedChecks.put(name, time));
    }
    return log.facts(problem);
  }

  /**
   * Refuses a file that has etcd data in an unsupported form. If the file is in a directory or
   * archive, the other files are still analyzed, but the result cannot be OK.
   *
   * @throws UnsupportedInputException if the user named the file
   */
  private SourceFacts refuse(String name, String advice) {
    if (!isNested()) {
      throw new UnsupportedInputException(name + " " + advice);
    }
    return missed(name, advice);
  }

  /** Describes input that was not read. It may hold an incident, so the result cannot be OK. */
  private SourceFacts missed(String name, String problem) {
    incomplete = true;
    return SourceFacts.unread(name, problem);
  }

  private boolean isNested() {
    return inDirectory || archives > 0;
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
    if (client != null && sources.stream().noneMatch(SourceFacts::useful)) {
      sources.add(client);
    }
    histories.names().entrySet().stream()
        .filter(each -> logs.peers().mentions(each.getKey()))
        .forEach(each -> logs.peers().known(each.getKey(), each.getValue()));
    MemberLogs assigned = logs.finish();
    if (sources.stream().anyMatch(SourceFacts::useful)) {
      // Don't warn about a directory without an etcd log when another source has useful data.
      sources.replaceAll(
          each -> withoutEtcd.contains(each) ? SourceFacts.unread(each.name(), null) : each);
    }
    sources.addAll(assigned.notes());
    long untimed = logs.controlPlane().untimed();
    if (untimed >= LookbackPeriod.RECURRING && sources.stream().anyMatch(SourceFacts::useful)) {
      sources.add(
          missed(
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
    withErrors.removeIf(name -> followsRemoval(failedChecks.get(name), found.planned()));
    if (!withErrors.isEmpty()) {
      // The result shows only the first error, so that error must be an important one. Keep the
      // error only if its log has a failed health check or an unrecognized error.
      sources.replaceAll(each -> withErrors.contains(each.name()) ? each : each.withoutError());
    }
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
    if (incomplete) {
      return Working.INCOMPLETE;
    }
    if (!withErrors.isEmpty()) {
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
  private static boolean followsRemoval(@Nullable TimeRange errors, List<Event> planned) {
    return errors != null
        && planned.stream()
            .filter(each -> each.is(EventType.LEFT))
            .map(each -> each.time().from())
            .anyMatch(left ->
                errors.from().isAfter(left) && errors.to().isBefore(left.plus(Timeline.GAP)));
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
