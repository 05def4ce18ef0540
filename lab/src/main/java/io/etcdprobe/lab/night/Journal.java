package io.etcdprobe.lab.night;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** The clock of a night, and the file that gets each observation at once. Thread-safe. */
public final class Journal {

  /** The name of the file in a night's directory. */
  public static final String FILE = "journal.jsonl";

  private static final ObjectMapper JSON = mapper();

  private final Path directory;
  private final long beginNanos = System.nanoTime();
  private final long beginMillis = System.currentTimeMillis();

  /** Begins a night in an empty directory. */
  public Journal(Path directory, int seed) {
    this.directory = directory;
    add(new Entry.Began(seed, beginMillis));
  }

  /** Returns a mapper that reads and writes entries. */
  public static ObjectMapper mapper() {
    ObjectMapper mapper = new ObjectMapper();
    mapper.registerSubtypes(Entry.class.getPermittedSubclasses());
    return mapper;
  }

  /** Parses a JSON object, and returns an empty one for any other text. */
  static JsonNode parse(String text) {
    try {
      JsonNode json = JSON.readTree(text);
      return json.isObject() ? json : JSON.createObjectNode();
    } catch (IOException malformed) {
      return JSON.createObjectNode();
    }
  }

  /** Appends an entry. */
  public synchronized void add(Entry entry) {
    // Unlike a channel, this stream also works in a thread that was interrupted.
    try (OutputStream out = new FileOutputStream(directory.resolve(FILE).toFile(), true)) {
      out.write((JSON.writeValueAsString(entry) + "\n").getBytes(StandardCharsets.UTF_8));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Records that something did not go as planned. */
  public void note(String text) {
    add(new Entry.Note(now(), text));
  }

  /** Returns a subdirectory of the night, which is created if necessary. */
  public Path directory(String name) throws IOException {
    return Files.createDirectories(directory.resolve(name));
  }

  /** Converts a {@link System#nanoTime} value to seconds since the night began. */
  public double seconds(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(nanos - beginNanos) / 1e3;
  }

  public double now() {
    return seconds(System.nanoTime());
  }

  public void sleepUntil(double at) throws InterruptedException {
    Thread.sleep(Math.max(0, Math.round(1000 * (at - now()))));
  }
}
