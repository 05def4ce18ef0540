package io.etcdprobe.watch.history;

import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.HistoryInterval;
import io.etcdprobe.core.watch.history.HistoryRecord;
import io.etcdprobe.core.watch.history.Roster;
import io.etcdprobe.core.watch.window.WatchReadings;
import io.etcdprobe.fsync.host.ForeignFiles;
import io.etcdprobe.fsync.host.UnreadableFiles;
import io.etcdprobe.watch.trace.TraceEncoder;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the files of a history, and keeps them within 50 MB. It locks the directory, and touches
 * only files with the names that it uses itself. It never deletes or replaces a record that it
 * cannot read. Every method can block. Not thread-safe.
 */
final class HistoryWriter implements Closeable {

  /** A week, and the part of a day before it. */
  private static final int DAYS = 8;

  /** The size of all traces and all unreadable files together. */
  static final long TRACES_BYTES = 28_000_000;

  /** The size at which a trace ends. */
  private static final long TRACE_BYTES = 1_000_000;

  private static final FileAttribute<?> PRIVATE_FILE =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
  private static final FileAttribute<?> PRIVATE_DIRECTORY =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

  private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

  private record Trace(String id, FileChannel file, OutputStream gzip, TraceEncoder encoder) {}

  private final HistoryFiles files;
  private final FileChannel lock;

  /** The files that a newer version wrote, so that they are not read again after each write. */
  private final Set<Path> newer = new HashSet<>();

  private @Nullable Trace trace;
  private @Nullable SidecarSocket socket;

  /**
   * Creates and locks the directory.
   *
   * @throws IOException if it is not writable, is in use, or is inside etcd's data directory
   */
  HistoryWriter(HistoryFiles files) throws IOException {
    this.files = files;
    refuseDataDirectory(files.directory());
    ForeignFiles.requireOwn(files.directory());
    try {
      Files.createDirectories(files.directory(), PRIVATE_DIRECTORY);
    } catch (FileAlreadyExistsException other) {
      throw new IOException(other.getFile() + " is not a directory", other);
    }
    // In a directory such as /tmp, someone else may have created it first.
    ForeignFiles.requireOwn(files.directory());
    lock = open(lockFile(), StandardOpenOption.CREATE);
    try {
      if (lock.tryLock() == null) {
        throw new OverlappingFileLockException();
      }
    } catch (IOException | OverlappingFileLockException taken) {
      lock.close();
      throw taken instanceof IOException failed
          ? failed
          : new IOException("another sidecar uses it", taken);
    }
  }

  /** Responds to the commands on this node for as long as the directory is locked. */
  void serve(Supplier<byte[]> response) {
    try {
      socket = socket != null ? socket : new SidecarSocket(files.directory(), response);
    } catch (IOException unsupported) {
      // The disk is full, or has no sockets. The commands then measure by themselves.
    }
  }

  /** How the previous sidecar in the directory ended. */
  enum Previous {
    /** There was none, or it was stopped and the node has kept running. */
    STOPPED,
    /** It crashed or was killed, and the node has kept running. */
    CRASHED,
    /** It was stopped, and the node has booted since. */
    REBOOTED,
    /** It was not stopped, and the node has booted since. */
    RESET
  }

  /** Returns when a sidecar last started or stopped in this directory, or null if none has. */
  @Nullable Instant markedAt() throws IOException {
    try {
      return Files.getLastModifiedTime(files.boot(), LinkOption.NOFOLLOW_LINKS).toInstant();
    } catch (NoSuchFileException first) {
      return null;
    }
  }

  /** Marks this sidecar as running, and returns how the previous one ended. */
  Previous markRunning() throws IOException {
    setAsideIfUnreadable(files.boot());
    ByteBuffer boot = ByteBuffer.wrap(Files.readAllBytes(BOOT_ID));
    ByteBuffer earlier = ByteBuffer.allocate(boot.remaining() + 1);
    try (FileChannel mark = open(files.boot(), StandardOpenOption.CREATE)) {
      mark.read(earlier, 0);
      mark.write(boot.duplicate(), 0);
      mark.truncate(boot.remaining());
    }
    if (earlier.position() < boot.remaining()) {
      return Previous.STOPPED;
    }
    boolean stopped = !earlier.hasRemaining();
    if (earlier.slice(0, boot.remaining()).equals(boot)) {
      return stopped ? Previous.STOPPED : Previous.CRASHED;
    }
    return stopped ? Previous.REBOOTED : Previous.RESET;
  }

  /** Adds a line to the boot ID in the mark, which says that this sidecar was stopped. */
  void markStopped() throws IOException {
    setAsideIfUnreadable(files.boot());
    try (FileChannel mark = open(files.boot(), StandardOpenOption.CREATE)) {
      String boot = Files.readString(BOOT_ID);
      mark.write(StandardCharsets.US_ASCII.encode(boot + "stopped\n"), 0);
    }
  }

  private Path lockFile() {
    return files.directory().resolve("lock");
  }

  /** Returns whether someone has deleted the directory, so that a new writer is needed. */
  boolean deleted() {
    return Files.notExists(lockFile(), LinkOption.NOFOLLOW_LINKS);
  }

  /** A restore and {@code kubeadm join} refuse a data directory that is not empty. */
  static void refuseDataDirectory(Path directory) throws IOException {
    for (Path each = existingPart(directory).toRealPath(); each != null; each = each.getParent()) {
      if (Files.isDirectory(each.resolve("member/snap"))
          || Files.isDirectory(each.resolve("member/wal"))) {
        throw new IOException("it is inside etcd's data directory " + each);
      }
    }
  }

  /** Returns the path itself, or its nearest parent that exists. */
  static Path existingPart(Path path) {
    Path existing = path.toAbsolutePath();
    while (!Files.exists(existing) && existing.getParent() != null) {
      existing = existing.getParent();
    }
    return existing;
  }

  /**
   * Fails if an incident could not be saved. It tries a write only if the file system looks full or
   * read-only, because root may still have reserved blocks.
   */
  void requireSpace() throws IOException {
    if (files.directory().toFile().getUsableSpace() < HistoryFiles.INCIDENT_BYTES
        || !Files.isWritable(files.directory())) {
      try {
        Channels.newOutputStream(lock).write(new byte[(int) HistoryFiles.INCIDENT_BYTES]);
      } finally {
        lock.truncate(0);
      }
    }
  }

  private static FileChannel open(Path file, OpenOption how) throws IOException {
    // With READ, opening a pipe that someone has put here does not block.
    return FileChannel.open(
        file,
        Set.of(how, StandardOpenOption.READ, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS),
        PRIVATE_FILE);
  }

  /** Appends an interval to its day's file, and flushes it to the disk. */
  void write(HistoryInterval interval) throws IOException {
    byte[] line = HistoryFiles.line(new History(interval.to(), List.of(interval), List.of()));
    try (FileChannel file = open(files.latency(interval.from()), StandardOpenOption.CREATE)) {
      long size = file.size();
      if (size + line.length >= HistoryFiles.DAY_BYTES) {
        return;
      }
      ByteBuffer last = ByteBuffer.allocate(1);
      OutputStream out = Channels.newOutputStream(file.position(size));
      if (size > 0 && file.read(last, size - 1) == 1 && last.get(0) != '\n') {
        // A power cut has left part of a line.
        out.write('\n');
      }
      try {
        out.write(line);
      } catch (IOException full) {
        file.truncate(size);
        throw full;
      }
      file.force(false);
      if (size == 0) {
        syncDirectory();
      }
    }
  }

  /** Replaces an incident's file atomically, and flushes it to the disk. */
  void write(HistoryRecord record) throws IOException {
    byte[] line = HistoryFiles.line(new History(record.to(), List.of(), List.of(record)));
    replace(files.incident(record.id()), line);
  }

  /** Replaces the member list atomically, and flushes it to the disk. */
  void write(Roster roster) throws IOException {
    replace(files.roster(), Json.mapper().writeValueAsBytes(roster));
  }

  private void replace(Path target, byte[] line) throws IOException {
    if (line.length > HistoryFiles.INCIDENT_BYTES) {
      return;
    }
    Path fresh = Path.of(target + ".new");
    Files.deleteIfExists(fresh);
    try (FileChannel file = open(fresh, StandardOpenOption.CREATE_NEW)) {
      Channels.newOutputStream(file).write(line);
      file.force(false);
      setAsideIfUnreadable(target);
      Files.move(fresh, target, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(fresh);
    }
    syncDirectory();
  }

  private void setAsideIfUnreadable(Path file) throws IOException {
    if (!files.unreadable(file).equals(SkippedRecords.NONE)) {
      UnreadableFiles.setAside(file);
      newer.remove(file);
    }
  }

  private void syncDirectory() throws IOException {
    try (FileChannel directory = FileChannel.open(files.directory())) {
      directory.force(true);
    }
  }

  /** Appends to an incident's trace, and ends the trace of any other incident. */
  void trace(String incidentId, WatchReadings readings) throws IOException {
    Trace open = trace;
    if (open == null || !open.id.equals(incidentId)) {
      endTrace();
      setAsideIfUnreadable(files.trace(incidentId));
      Files.deleteIfExists(files.trace(incidentId));
      FileChannel file = open(files.trace(incidentId), StandardOpenOption.CREATE_NEW);
      try {
        OutputStream gzip = new GZIPOutputStream(Channels.newOutputStream(file), 8192, true);
        open = new Trace(incidentId, file, gzip, new TraceEncoder());
      } catch (IOException full) {
        file.close();
        Files.deleteIfExists(files.trace(incidentId));
        throw full;
      }
      trace = open;
    }
    if (open.file.position() < TRACE_BYTES) {

      // The lines so far can be replayed even if this process is killed.
      open.encoder.encode(readings, open.gzip);
    }
  }

  void endTrace() throws IOException {
    Trace open = trace;
    trace = null;
    if (open != null) {
      try (FileChannel _ = open.file) {
        open.gzip.close();
      }
    }
  }

  /**
   * Deletes what is no longer needed. It keeps the days that are closest to today instead of
   * deleting old ones, so that a clock that jumps does not erase the history.
   *
   * @param incidents the IDs of the incidents to keep
   */
  void prune(Instant now, Set<String> incidents) throws IOException {
    List<Path> days = new ArrayList<>();
    Map<String, Path> traces = new LinkedHashMap<>();
    for (Path file : files.list().reversed()) {
      Matcher name = HistoryFiles.matcher(HistoryFiles.INCIDENT, file);
      if (!name.matches()) {
        days.add(file);
      } else if (name.group(2).equals("trace.gz")) {
        traces.put(name.group(1), file);
      } else if (!incidents.contains(name.group(1)) || name.group(2).endsWith(".new")) {
        discard(file);
      }
    }
    days.sort(Comparator.comparingLong(file -> daysFrom(now, file)));
    for (Path file : days.subList(Math.min(DAYS, days.size()), days.size())) {
      discard(file);
    }
    pruneTraces(traces, incidents);
  }

  /** Deletes the traces of dropped incidents, and the oldest ones for which there is no space. */
  private void pruneTraces(Map<String, Path> newestFirst, Set<String> incidents)
      throws IOException {
    Set<Path> kept = new HashSet<>(newer);
    ForeignFiles.list(files.directory()).stream()
        .filter(file -> String.valueOf(file.getFileName()).contains(UnreadableFiles.SUFFIX))
        .forEach(kept::add);
    newestFirst.forEach((id, file) -> {
      // The trace may be all that is left of an incident.
      Path record = files.incident(id);
      if (kept.contains(record) || kept.contains(Path.of(record + UnreadableFiles.SUFFIX))) {
        kept.add(file);
      }
    });
    newestFirst.values().removeAll(kept);
    long bytes = kept.stream().mapToLong(file -> file.toFile().length()).sum();
    for (Map.Entry<String, Path> each : newestFirst.entrySet()) {
      boolean wanted = incidents.contains(each.getKey());
      bytes += wanted ? Files.size(each.getValue()) : 0;
      if (!wanted || bytes > TRACES_BYTES) {
        discard(each.getValue());
      }
    }
  }

  /** Deletes a file if it is readable. A newer version's file stays where that version finds it. */
  private void discard(Path file) throws IOException {
    if (newer.contains(file)) {
      return;
    }
    SkippedRecords unreadable = files.unreadable(file);
    if (unreadable.newer() > 0) {
      newer.add(file);
    } else if (unreadable.damaged() > 0) {
      UnreadableFiles.setAside(file);
    } else {
      Files.deleteIfExists(file);
    }
  }

  private static long daysFrom(Instant now, Path file) {
    Matcher name = HistoryFiles.matcher(HistoryFiles.LATENCY, file);
    try {
      LocalDate day = LocalDate.parse(name.matches() ? name.group(1) : "");
      return Math.abs(ChronoUnit.DAYS.between(day, LocalDate.ofInstant(now, ZoneOffset.UTC)));
    } catch (DateTimeException impossible) {
      return Long.MAX_VALUE;
    }
  }

  @Override
  public void close() throws IOException {
    try (FileChannel _ = lock;
        SidecarSocket _ = socket) {
      endTrace();
    }
  }
}
