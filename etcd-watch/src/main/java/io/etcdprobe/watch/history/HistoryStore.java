package io.etcdprobe.watch.history;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.Assessment;
import io.etcdprobe.core.incident.LiveAssessment;
import io.etcdprobe.core.risk.RunningRanking;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.HistoryInterval;
import io.etcdprobe.core.watch.history.HistoryRecord;
import io.etcdprobe.core.watch.history.HistoryRecorder;
import io.etcdprobe.core.watch.history.PeerView;
import io.etcdprobe.core.watch.history.Roster;
import io.etcdprobe.core.watch.history.WriteTimes;
import io.etcdprobe.core.watch.sidecar.DiskSample;
import io.etcdprobe.core.watch.window.WatchReadings;
import io.etcdprobe.fsync.host.ForeignFiles;
import io.etcdprobe.watch.trace.TraceWriter;
import java.io.IOException;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a sidecar's history in memory and in a directory. Only its own thread touches the disk, so
 * no method waits for a hanging disk. If the directory cannot be written, it says so once, and
 * saves the waiting records when it can. Thread-safe.
 */
public final class HistoryStore implements AutoCloseable {

  /** The evaluations before a finding that its trace starts with. Rules need them to confirm it. */
  private static final int TRACE_LEAD = 12;

  private static final Duration LONGEST_TRACE = Duration.ofMinutes(5);

  /** The most evaluations that wait for the disk. Each has the readings of the last minute. */
  private static final int WAITING_READINGS = 45;

  /** The most intervals that wait for the disk. They cover a day. */
  private static final int WAITING_INTERVALS = 288;

  private static final Duration RETRY = Duration.ofSeconds(10);
  private static final Duration CLOSING = Duration.ofMillis(500);

  /** An evaluation for an incident's trace. Null readings end the trace. */
  private record Traced(String id, @Nullable WatchReadings readings) {}

  private final @Nullable HistoryFiles files;
  private final InstantSource clock;
  private final Consumer<String> notices;
  private final Supplier<byte[]> response;
  private final HistoryRecorder recorder = new HistoryRecorder(new Saver());
  private final RunningRanking ranking = new RunningRanking(recorder::snapshot);
  private final LiveAssessment incidents = new LiveAssessment(recorder);
  private final Queue<HistoryInterval> intervals = new ArrayBlockingQueue<>(WAITING_INTERVALS);
  private final Map<String, HistoryRecord> records = new ConcurrentSkipListMap<>();
  private final Queue<Traced> traced = new ArrayBlockingQueue<>(WAITING_READINGS);
  private final Semaphore work = new Semaphore(0);
  private final Thread thread;
  private volatile boolean closing;
  private volatile boolean afterCrash;
  private volatile @Nullable String failure;

  /** When the store's thread began to save, or null while it waits. */
  private volatile @Nullable Long savingSinceNanos;

  private volatile Map<String, Path> traces = Map.of();

  private final AtomicReference<@Nullable Roster> roster = new AtomicReference<>();

  // Guarded by this.
  private final Deque<WatchReadings> lead = new ArrayDeque<>();
  private final Set<String> everTraced = new HashSet<>();
  private @Nullable String tracing;
  private long traceEndNanos;
  private long nowNanos;

  // Only the store's thread uses these.
  private @Nullable HistoryWriter writer;
  private @Nullable Roster savedRoster;
  private boolean loaded;
  private boolean marked;
  private boolean everMarked;
  private String brokenTrace = "";
  private String openTrace = "";

  /**
   * Starts to load the directory in the background.
   *
   * @param directory the directory, which is created if needed; null to use only memory
   * @param notices receives one line about each problem, on any thread
   * @param response gives the response to each client of the {@link SidecarSocket}
   */
  public HistoryStore(
      @Nullable Path directory,
      InstantSource clock,
      Consumer<String> notices,
      Supplier<byte[]> response) {
    this.response = response;
    this.files = directory == null ? null : new HistoryFiles(directory);
    this.clock = clock;
    this.notices = notices;
    thread = Thread.ofPlatform().daemon().name("history").unstarted(this::run);
    if (files != null) {
      thread.start();
    }
  }

  /** Records a test write of the disk probe. */
  public void add(DiskSample sample) {
    recorder.add(sample);
  }

  /** Records a report and the readings that it was made from. */
  public synchronized void add(WatchReadings readings, WatchReport report) {
    nowNanos = readings.window().nowNanos();
    recorder.add(readings.window(), report);
    if (files == null) {
      return;
    }
    String id = tracing;
    if (id != null) {
      boolean ends = nowNanos - traceEndNanos > 0;
      if (traced.offer(new Traced(id, ends ? null : readings)) && ends) {
        tracing = null;
      }
      work.release();
    }
    lead.addLast(readings);
    if (lead.size() > TRACE_LEAD) {
      lead.removeFirst();
    }
  }

  /** Records a peer's view. See {@link HistoryRecorder#add(String, PeerView)}. */
  public synchronized void add(String memberId, PeerView view) {
    recorder.add(memberId, view);
  }

  /** Notes that a member's sidecar no longer responds. What it has said is kept. */
  public synchronized void lost(String memberId) {
    recorder.lost(memberId);
  }

  /** Keeps a member list for the next start, if it is {@linkplain Roster#usable usable}. */
  public void keep(Roster current) {
    if (current.usable() && !current.equals(roster.getAndSet(current))) {
      work.release();
    }
  }

  /** Returns the member list that was last kept, also by an earlier process, or null. */
  public @Nullable Roster roster() {
    return roster.get();
  }

  /** See {@link HistoryRecorder#assume}. */
  public void assume(Roster saved) {
    recorder.assume(saved);
  }

  /** Returns this sidecar's view for its peers. See {@link HistoryRecorder#view}. */
  public @Nullable PeerView view(Instant after) {
    return recorder.view(after);
  }

  /** Concludes from the history and its latest report. */
  public synchronized Assessment assess(WatchReport report) {
    return incidents.of(report);
  }

  /** Returns the last week, including what has not been saved yet. */
  public History snapshot() {
    return recorder.snapshot(clock.instant());
  }

  /**
   * Returns what a reader of the files may lack: the open record, the current interval, and what
   * waits for the disk. It also has the last minute, which may be saved while the files are read.
   */
  public History unsaved(Instant now) {
    return new History(now, List.copyOf(intervals), List.copyOf(records.values()))
        .updatedBy(recorder.snapshot(now, Duration.ofMinutes(1)));
  }

  /** Returns for how long this process has seen writes succeed and fail. */
  public WriteTimes writeTimes() {
    return recorder.writeTimes();
  }

  /** Returns the ranking of the members by this history. */
  public RunningRanking ranking() {
    return ranking;
  }

  /** Returns the trace files by incident ID, as they were after the last write. */
  public Map<String, Path> traces() {
    return traces;
  }

  /**
   * Returns whether the previous sidecar in this directory crashed or was killed, without a reboot.
   */
  public boolean afterCrash() {
    return afterCrash;
  }

  /** Returns why the history cannot be saved, or null if it can or is only in memory. */
  public @Nullable String problem() {
    Long since = savingSinceNanos;
    return files != null && since != null && System.nanoTime() - since > RETRY.toNanos()
        ? "writing to " + files.directory() + " hangs"
        : failure;
  }

  /**
   * Checks that a sidecar could save its history in a directory, without creating anything.
   *
   * @throws IOException with the reason if it could not
   */
  public static void check(Path directory) throws IOException {
    HistoryWriter.refuseDataDirectory(directory);
    Path existing = HistoryWriter.existingPart(directory);
    if (!Files.isDirectory(existing)) {
      throw new IOException(existing + " is not a directory");
    }
    ForeignFiles.requireOwn(directory);
    existing.getFileSystem().provider().checkAccess(existing, AccessMode.WRITE);
  }

  /** Queues the recorder's records. The recorder calls it while this store is locked. */
  private final class Saver implements HistoryRecorder.Listener {

    @Override
    public void interval(HistoryInterval interval) {
      if (files != null && intervals.offer(interval)) {
        work.release();
      }
    }

    @Override
    public void record(HistoryRecord record) {
      if (files == null) {
        return;
      }
      Set<String> kept = recorder.recordIds();
      records.put(record.id(), record);
      records.keySet().retainAll(kept);
      everTraced.retainAll(kept);
      if (!record.ofPeer()
          && record.findings().stream().anyMatch(each -> each.finding().severity() != Severity.INFO)
          && everTraced.add(record.id())) {
        tracing = record.id();
        traceEndNanos = nowNanos + LONGEST_TRACE.toNanos();
        lead.forEach(readings -> traced.offer(new Traced(record.id(), readings)));
      } else if (record.ended() && record.id().equals(tracing)) {
        traceEndNanos = nowNanos;
      }
      work.release();
    }

    @Override
    public void clockJumped(Duration step) {
      notices.accept(
          "the clock jumped %s by %s. Earlier records keep their times."
              .formatted(step.isNegative() ? "back" : "ahead", LatencyText.span(step.abs())));
    }
  }

  private void run() {
    HistoryFiles target = Objects.requireNonNull(files);
    try {
      while (true) {
        work.drainPermits();
        boolean last = closing;
        savingSinceNanos = System.nanoTime();
        boolean saved = save(target);
        savingSinceNanos = null;
        if (last) {
          break;
        }
        if (saved) {
          // Wakes up without work too, to notice a directory that is full or deleted.
          var _ = work.tryAcquire(RETRY.toNanos(), TimeUnit.NANOSECONDS);
        } else {
          awaitRetry();
        }
      }
    } catch (InterruptedException stopped) {
      // Nothing interrupts this thread, except to stop it.
    }
    closeWriter();
  }

  private void awaitRetry() throws InterruptedException {
    long end = System.nanoTime() + RETRY.toNanos();
    while (!closing && work.tryAcquire(end - System.nanoTime(), TimeUnit.NANOSECONDS)) {
      // A trace needs a working disk from its start.
      dropTraces();
    }
  }

  /** Saves all waiting records, and returns whether that worked. */
  private boolean save(HistoryFiles target) {
    try {
      load(target);
      if (writer != null && writer.deleted()) {
        notices.accept(target.directory() + " was deleted, so its older records are lost");
        closeWriter();
      }
      boolean opened = writer == null;
      HistoryWriter open = writer == null ? new HistoryWriter(target) : writer;
      writer = open;
      if (loaded && failure != null) {
        // On a full disk, the writes below may need the space of the expired files.
        open.prune(clock.instant(), recorder.recordIds());
      }
      open.serve(response);
      mark(open);
      saveRoster(open);
      boolean wrote = saveRecords(open);
      boolean ended = saveTraces(open);
      if (loaded && (opened || failure != null || wrote || ended)) {
        open.prune(clock.instant(), recorder.recordIds());
        traces = target.traces();
      }
      open.requireSpace();
      if (failure != null) {
        failure = null;
        notices.accept("saving to " + target.directory() + " again");
      }
      return true;
    } catch (IOException failed) {
      // The writer stays open, so that check still reaches this sidecar.
      abandonTrace();
      dropTraces();
      boolean first = failure == null;
      failure = "cannot write to " + target.directory() + ": " + TraceWriter.reason(failed);
      if (first) {
        notices.accept(
            failure
                + ". A restart will lose the history. Fix that, or set --history to another"
                + " directory.");
      }
      return false;
    }
  }

  private void mark(HistoryWriter open) throws IOException {
    if (closing) {
      open.markStopped();
    } else if (!marked) {
      Instant markedAt = open.markedAt();
      HistoryWriter.Previous previous = open.markRunning();
      if (previous == HistoryWriter.Previous.REBOOTED || previous == HistoryWriter.Previous.RESET) {
        recorder.booted(previous == HistoryWriter.Previous.REBOOTED ? markedAt : null);
      } else if (previous == HistoryWriter.Previous.CRASHED && !everMarked) {
        afterCrash = true;
        notices.accept("the previous sidecar crashed or was killed, so the history has a gap");
      }
      marked = true;
      everMarked = true;
    }
  }

  private void load(HistoryFiles target) throws IOException {
    if (!loaded && Files.isDirectory(target.directory())) {
      roster.compareAndSet(null, target.readRoster());
      HistoryFiles.Content content = target.read(clock.instant());
      recorder.restore(content.history());
      ranking.renew();
      report(content.skipped(), target.directory());
      report(target.unreadable(target.roster()), target.roster());
      report(target.unreadable(target.boot()), target.boot());
      traces = target.traces();
      loaded = true;
    }
  }

  private void report(SkippedRecords skipped, Path place) {
    String text = skipped.describe("skipped");
    if (text != null) {
      notices.accept(text + " in " + place);
    }
  }

  private void saveRoster(HistoryWriter open) throws IOException {
    Roster current = roster.get();
    if (current != null && !current.equals(savedRoster)) {
      open.write(current);
      savedRoster = current;
    }
  }

  private boolean saveRecords(HistoryWriter open) throws IOException {
    boolean any = !records.isEmpty() || !intervals.isEmpty();
    for (HistoryRecord record : List.copyOf(records.values())) {
      open.write(record);
      records.remove(record.id(), record);
    }
    for (HistoryInterval next = intervals.peek(); next != null; next = intervals.peek()) {
      open.write(next);
      intervals.remove();
    }
    return any;
  }

  private boolean saveTraces(HistoryWriter open) {
    boolean ended = false;
    for (Traced next = traced.poll(); next != null; next = traced.poll()) {
      try {
        if (next.readings == null) {
          open.endTrace();
          ended = true;
        } else if (!next.id.equals(brokenTrace)) {
          openTrace = next.id;
          open.trace(next.id, next.readings);
        }
      } catch (IOException | RuntimeException failed) {
        abandonTrace();
        notices.accept(
            "cannot save the trace of incident "
                + next.id
                + ": "
                + (failed instanceof IOException io ? TraceWriter.reason(io) : failed));
      }
    }
    return ended;
  }

  private void abandonTrace() {
    brokenTrace = openTrace;
    try {
      if (writer != null) {
        writer.endTrace();
      }
    } catch (IOException failed) {
      // The lines before the failure can be replayed.
    }
  }

  private void dropTraces() {
    for (Traced next = traced.poll(); next != null; next = traced.poll()) {
      brokenTrace = next.id;
    }
  }

  private void closeWriter() {
    HistoryWriter open = writer;
    writer = null;
    marked = false;
    savedRoster = null;
    // A new writer would replace what has been written of this trace.
    brokenTrace = openTrace;
    if (open != null) {
      try {
        open.close();
      } catch (IOException failed) {
        // Only the end of a trace is lost, and the part before it can be replayed.
      }
    }
  }

  /** Saves what is open, and waits up to 500ms for the disk. */
  @Override
  public void close() {
    synchronized (this) {
      recorder.interrupt();
    }
    closing = true;
    work.release();
    try {
      thread.join(CLOSING.toMillis());
    } catch (InterruptedException hurried) {
      Thread.currentThread().interrupt();
    }
  }
}
