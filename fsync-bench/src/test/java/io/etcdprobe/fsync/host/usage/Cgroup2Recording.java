package io.etcdprobe.fsync.host.usage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/**
 * Replays a recording of the files that a pod saw on a cgroup v2 node. The recorded files are
 * written into a directory, one snapshot at a time. The README in lab/cgroup2 describes the node.
 */
public final class Cgroup2Recording implements AutoCloseable {

  /** The device number of the node's only disk. */
  public static final String DISK = "254:0";

  private static final ObjectMapper JSON = new ObjectMapper();

  public final Path proc;
  public final Path sys;
  public final Path hostCgroups;
  final Path logs;
  private final Path root;
  private final Iterator<String> snapshots;
  private final String events;

  /** Writes the first snapshot into the directory. */
  public Cgroup2Recording(Path root) throws IOException {
    this.root = root;
    proc = root.resolve("proc");
    sys = root.resolve("sys");
    hostCgroups = root.resolve("host/sys/fs/cgroup");
    logs = root.resolve("var/log");
    try (InputStream lines = new GZIPInputStream(resource("snapshots.jsonl.gz"));
        InputStream times = resource("events.txt")) {
      snapshots = new String(lines.readAllBytes(), StandardCharsets.UTF_8).lines().iterator();
      events = new String(times.readAllBytes(), StandardCharsets.UTF_8);
    }
    // The recording contains only files, so create the disk's directory and link here.
    Path disk = sys.resolve("class/block/vda");
    Files.createDirectories(disk.resolve("device"));
    Files.createSymbolicLink(Files.createDirectories(sys.resolve("dev/block")).resolve(DISK), disk);
    next();
  }

  private static InputStream resource(String name) {
    return Objects.requireNonNull(Cgroup2Recording.class.getResourceAsStream("cgroup2/" + name));
  }

  /** Returns the time of the current snapshot, in nanoseconds since the node's boot. */
  long now() throws IOException {
    return nanos(Files.readString(proc.resolve("uptime")));
  }

  /** Returns the time of an event in events.txt, in nanoseconds since the node booted. */
  long timeOf(String event) {
    return nanos(
        events.lines().filter(line -> line.endsWith(" " + event)).findFirst().orElseThrow());
  }

  private static long nanos(String line) {
    return Math.round(Double.parseDouble(line.substring(0, line.indexOf(' '))) * 1e9);
  }

  /** Moves to the first snapshot that is at least this many seconds after an event. */
  public void skipTo(String event, int seconds) throws IOException {
    while (now() < timeOf(event) + seconds * 1_000_000_000L) {
      if (!next()) {
        throw new IllegalArgumentException("The recording ends before that time");
      }
    }
  }

  /** Updates the files to the next recorded snapshot. Returns false at the end of the recording. */
  boolean next() throws IOException {
    if (!snapshots.hasNext()) {
      return false;
    }
    for (Map.Entry<String, JsonNode> change : JSON.readTree(snapshots.next()).properties()) {
      String name = change.getKey();
      Path file = root.resolve(name.substring(1));
      if (change.getValue().isNull()) {
        // If cgroup.controllers or /proc/PID/stat is gone, the whole cgroup or process is gone.
        boolean exited = name.endsWith("/cgroup.controllers") || name.matches("/proc/\\d+/stat");
        remove(exited ? file.resolveSibling("") : file);
      } else if (name.contains("/fd/") || name.startsWith("/var/log/containers/")) {
        Files.createDirectories(file.resolveSibling(""));
        Files.deleteIfExists(file);
        Files.createSymbolicLink(file, Path.of(change.getValue().asText()));
      } else {
        // Delete the file first. ext4 flushes a file that is truncated and rewritten, which is
        // slow.
        Files.deleteIfExists(file);
        RecordedMachine.write(file, change.getValue().asText());
      }
    }
    return true;
  }

  /** Removes the symbolic links for open files, because JUnit would warn about them. */
  @Override
  public void close() throws IOException {
    remove(proc);
  }

  private static void remove(Path path) throws IOException {
    if (!Files.isSymbolicLink(path) && Files.isDirectory(path)) {
      try (Stream<Path> tree = Files.walk(path)) {
        for (Path each : tree.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(each);
        }
      }
    }
    Files.deleteIfExists(path);
  }
}
