package io.etcdprobe.logs.log;

import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.incident.evidence.SourceFacts;
import io.etcdprobe.core.incident.evidence.SourceFacts.Kind;
import io.etcdprobe.logs.log.Listing.InputFile;
import io.etcdprobe.watch.compress.Archives;
import io.etcdprobe.watch.compress.Decompression;
import io.etcdprobe.watch.history.HistoryFiles;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.apache.commons.io.input.CloseShieldInputStream;
import org.apache.commons.io.input.ProxyInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Opens files, directories and archives, gives each file to the reader for its kind, and keeps
 * account of what could not be read. Not thread-safe.
 */
final class SourceFiles {

  private static final String TRUNCATED = "cannot be read completely: ";

  private static final String COLLECT = "Collect it from a node that runs etcd";

  private static final String RESULT = "is an etcd-probe result, not a log or metrics";

  /** Limits the nesting depth, because an archive may contain itself. */
  private static final int MAX_ARCHIVE_DEPTH = 4;

  /** The ratios apply only beyond these sizes. A log that repeats one line reaches about 100. */
  private static final long FREE_BYTES = 2L << 30;

  private static final long FREE_LINES = 2_000_000;
  private static final long MAX_RATIO = 300;
  private static final long MAX_LINES_PER_BYTE = 10;

  private long packedBytes;
  private long unpackedBytes;

  private final LongConsumer progress;
  private final List<SourceFacts> sources;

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

  private boolean incomplete;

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

  private final LogReader logs;
  private final MetricsSources metrics;
  private final HistorySources histories;

  /** Takes the readers, and the list to which each source is added. */
  SourceFiles(
      LogReader logs,
      MetricsSources metrics,
      HistorySources histories,
      List<SourceFacts> sources,
      LongConsumer progress) {
    this.logs = logs;
    this.metrics = metrics;
    this.histories = histories;
    this.sources = sources;
    this.progress = progress;
  }

  void read(Path... paths) throws IOException {
    List<Listing> listings = new ArrayList<>();
    for (Path path : paths) {
      listings.add(Listing.of(path));
    }
    long files = listings.stream().mapToLong(each -> each.files().size()).sum();
    if (listings.stream()
            .flatMap(each -> each.files().stream())
            .map(InputFile::name)
            .distinct()
            .count()
        < files) {
      listings.replaceAll(Listing::withDirectoryInNames);
    }
    for (Listing listing : listings) {
      inDirectory = listing.directory();
      if (inDirectory) {
        directory(listing);
      } else {
        add(file(listing.files().getFirst()));
      }
    }
  }

  void read(InputStream raw, String name) {
    inDirectory = false;
    add(content(counted(raw), name, name));
  }

  /** Completes the list of sources. Call this after the last file. */
  void finish() {
    if (client != null && sources.stream().noneMatch(SourceFacts::useful)) {
      sources.add(client);
    }
    if (sources.stream().anyMatch(SourceFacts::useful)) {
      // Don't warn about a directory without an etcd log when another source has useful data.
      sources.replaceAll(
          each -> withoutEtcd.contains(each) ? SourceFacts.unread(each.name(), null) : each);
    }
  }

  /** Forgets the failed health checks at the times that something else accounts for. */
  void excuseErrors(Predicate<TimeRange> excused) {
    withErrors.removeIf(
        name -> Optional.ofNullable(failedChecks.get(name)).filter(excused).isPresent());
    if (!withErrors.isEmpty()) {
      // The result shows only the first error, so that error must be an important one. Keep the
      // error only if its log has a failed health check or an unrecognized error.
      sources.replaceAll(each -> withErrors.contains(each.name()) ? each : each.withoutError());
    }
  }

  /** Returns whether any input that may hold an incident was not read. */
  boolean incomplete() {
    return incomplete;
  }

  /** Returns whether a log has an error that nothing accounts for. */
  boolean hasErrors() {
    return !withErrors.isEmpty();
  }

  private void directory(Listing listing) {
    Path path = listing.path();
    long out = listing.linksOut();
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
    for (InputFile file : listing.files()) {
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

  private @Nullable SourceFacts file(InputFile file) throws IOException {
    try (InputStream raw = Files.newInputStream(file.path())) {
      return content(counted(raw), file.name(), file.path().toString());
    }
  }

  /** Limits all levels of archives together, because each level multiplies the ratio. */
  private InputStream limited(InputStream unpacked, String name) {
    return new ProxyInputStream(unpacked) {
      @Override
      protected void afterRead(int count) {
        unpackedBytes += Math.max(0, count);
        if ((unpackedBytes > FREE_BYTES && unpackedBytes / MAX_RATIO > packedBytes)
            || (logs.lines() > FREE_LINES && logs.lines() / MAX_LINES_PER_BYTE > packedBytes)) {
          throw new UnsupportedInputException(
              "%s expands to more than %d bytes or %d lines for each byte of input, which no log does. Unpack it, and pass only etcd's logs."
                  .formatted(name, MAX_RATIO, MAX_LINES_PER_BYTE));
        }
      }
    };
  }

  private InputStream counted(InputStream raw) {
    return new ProxyInputStream(raw) {
      @Override
      protected void afterRead(int count) {
        packedBytes += Math.max(0, count);
        progress.accept(Math.max(0, count));
      }
    };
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
    Exports.Form export = needed ? Exports.form(head) : null;
    EventLines saved = histories.eventLines();
    LogReader.Reading log = logs.start(head, name, path, saved);
    String problem = null;
    try {
      log.read(limited(in, name), export);
      if (export == null && (log.understood() > 0 || !isNested()) && log.hasBrokenLines()) {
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
      return export != null || head.contains("\n") ? refuse(name, lost) : missed(name, lost);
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
  SourceFacts missed(String name, String problem) {
    incomplete = true;
    return SourceFacts.unread(name, problem);
  }

  private boolean isNested() {
    return inDirectory || archives > 0;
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
}
