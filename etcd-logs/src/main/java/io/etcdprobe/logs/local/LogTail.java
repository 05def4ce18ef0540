package io.etcdprobe.logs.local;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.common.text.SecretNames;
import io.etcdprobe.logs.log.EvidenceReader;
import io.etcdprobe.logs.scrub.LogScrubber;
import io.etcdprobe.watch.discovery.LogSource;
import io.etcdprobe.watch.trace.Input;
import io.etcdprobe.watch.trace.Inputs;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The end of a member's log, limited in size and in the time that reading may take. The log often
 * shares a disk with etcd, so reading it can hang just when it matters.
 */
public final class LogTail {

  /** More than the 10 MiB after which the kubelet rotates a log by default. */
  static final int MAX_BYTES = 16 << 20;

  private static final int MAX_LINES = 20_000;
  private static final int BLOCK_BYTES = 256 << 10;
  private static final int MAX_QUOTE = 200;

  /**
   * Matches the first line of an etcd process. That is the command line (since 3.5), the version
   * (3.4), or the error of Go's flag parser, which comes before any logging.
   */
  private static final Pattern FIRST_LINE =
      Pattern.compile(
          "\"msg\":\"Running: |: etcd Version: |flag provided but not defined: |\" for flag"
              + " -");

  private static final Pattern MESSAGE = Pattern.compile("\"msg\":\"([^\"]+)\"");

  /** Matches the date at the start of a line. A machine that boots without a clock logs 1970. */
  private static final Pattern DATE =
      Pattern.compile("\n(?:\\{\"level\":\"\\w+\",\"ts\":\")?(2\\d{3}-\\d\\d-\\d\\d)");

  /** Consecutive blocks of a file or of a program's output. */
  @SuppressWarnings("ArrayRecordComponent") // Blocks are never compared.
  private record Block(String name, byte[] bytes) {}

  /**
   * A log as it is recorded.
   *
   * @param files the scrubbed content, the oldest first
   * @param problem why nothing or only a part could be read; null if all went well
   */
  public record Text(List<File> files, @Nullable String problem) {

    /** The end of one file. */
    public record File(String name, String content) {}
  }

  private static final Input<Text> TEXT = Input.of("log", Text.class);

  /** The oldest block comes first. The reading thread may add more after the time limit. */
  private final Deque<Block> arrived = new ConcurrentLinkedDeque<>();

  private final LogSource source;
  private List<Block> blocks = List.of();
  private volatile @Nullable String failure;
  private volatile @Nullable Process program;
  private volatile boolean cut;
  private @Nullable String problem;

  private LogTail(LogSource source) {
    this.source = source;
  }

  /** Reads as much as the limits allow. A failure is reported by {@link #problem}. */
  public static LogTail read(LogSource source, Duration limit) throws InterruptedException {
    LogTail tail = new LogTail(source);
    Thread reader = Thread.ofPlatform().daemon().name("log-tail").start(tail::fetch);
    try {
      boolean done = reader.join(limit);
      tail.blocks = List.copyOf(tail.arrived);
      tail.problem =
          done ? tail.failure : "timed out after " + LatencyText.of((double) limit.toNanos());
      if (tail.problem != null && source instanceof LogSource.Printed) {
        tail.blocks = List.of(); // It would lack the newest lines.
      }
      return tail;
    } finally {
      Process running = tail.program;
      if (running != null) {
        running.destroyForcibly();
      }
    }
  }

  /**
   * Reads a log for a command that may be recorded. A recorded log is always scrubbed.
   *
   * @param lastProcess whether to keep only the lines of the last process
   * @param scrubbed whether to remove keys, values and credentials
   */
  static LogTail read(
      Inputs inputs, LogSource source, Duration limit, boolean lastProcess, boolean scrubbed)
      throws InterruptedException {
    if (!scrubbed && !inputs.recorded()) {
      return read(source, limit, lastProcess);
    }
    Text text =
        inputs.read(
            TEXT.about((lastProcess ? "of last process in " : "in ") + source.name()),
            () -> read(source, limit, lastProcess).scrubbedText());
    return of(source, text);
  }

  private static LogTail of(LogSource source, Text text) {
    LogTail tail = new LogTail(source);
    tail.problem = text.problem();
    tail.blocks =
        text.files().stream()
            .map(file -> new Block(file.name(), file.content().getBytes(StandardCharsets.UTF_8)))
            .toList();
    return tail;
  }

  /** Reads the lines of all recent processes. They are empty if a recording lacks them. */
  static LogTail readStarts(Inputs inputs, LogSource source, Duration limit)
      throws InterruptedException {
    Text text =
        inputs.readOrNull(
            TEXT.about("of starts in " + source.name()).as(Input.Role.OPTIONAL),
            () -> read(source, limit).keepEnd().scrubbedText());
    return of(source, Objects.requireNonNullElse(text, new Text(List.of(), null)));
  }

  /** Keeps about a megabyte, which has the lines of a dozen starts or more. */
  private LogTail keepEnd() {
    int first = Math.max(0, blocks.size() - 4);
    cut |= first > 0;
    blocks = blocks.subList(first, blocks.size());
    return this;
  }

  private static LogTail read(LogSource source, Duration limit, boolean lastProcess)
      throws InterruptedException {
    LogTail tail = read(source, limit);
    if (lastProcess) {
      tail.keepLastProcess();
    }
    return tail;
  }

  private Text scrubbedText() {
    return new Text(
        scrub().entrySet().stream()
            .map(file ->
                new Text.File(file.getKey(), new String(file.getValue(), StandardCharsets.UTF_8)))
            .toList(),
        problem);
  }

  /** Returns why nothing or only a part could be read, in one line; null if all went well. */
  public @Nullable String problem() {
    String reason = problem == null && isEmpty() ? "it is empty or was rotated" : problem;
    return reason == null ? null : OneLine.of("cannot read " + source.name() + ": " + reason);
  }

  /** Returns whether nothing was read. */
  public boolean isEmpty() {
    return blocks.isEmpty();
  }

  /** Returns whether older lines were left out because of the size limit. */
  public boolean isCut() {
    return cut;
  }

  /**
   * Drops all but the end of the last process's lines. In a series of restarts, an earlier process
   * may have exited for another reason.
   */
  private void keepLastProcess() {
    if (isEmpty()) {
      return;
    }
    String name = blocks.getLast().name;
    String text =
        blocks.stream()
            .skip(Math.max(0, blocks.size() - 2))
            .filter(block -> block.name.equals(name))
            .map(block -> new String(block.bytes, StandardCharsets.ISO_8859_1))
            .collect(Collectors.joining());
    int match = FIRST_LINE.matcher(text).results().mapToInt(MatchResult::start).max().orElse(-1);
    cut = match < 0 && text.length() > BLOCK_BYTES;
    String kept = text.substring(text.lastIndexOf('\n', match) + 1);
    blocks = List.of(new Block(name, kept.getBytes(StandardCharsets.ISO_8859_1)));
  }

  /** Drops the first blocks if they end days before a time, in whichever time zone. */
  void dropBefore(Instant time) {
    String limit = time.minus(Duration.ofDays(2)).toString();
    int first = 0;
    while (first + 2 < blocks.size() && startsBefore(blocks.get(first + 1), limit)) {
      first++;
    }
    cut |= first > 0;
    blocks = blocks.subList(first, blocks.size());
  }

  private static boolean startsBefore(Block block, String limit) {
    Matcher date = DATE.matcher(new String(block.bytes, StandardCharsets.ISO_8859_1));
    return date.find() && date.group(1).compareTo(limit) < 0;
  }

  /** Passes the lines to a reader, one file at a time. */
  public void feed(EvidenceReader reader) {
    files().forEach((name, content) -> reader.read(content, name));
  }

  /**
   * Removes keys, values and credentials from the lines.
   *
   * @return the new content of each file by name, the oldest first
   */
  public SequencedMap<String, byte[]> scrub() {
    SequencedMap<String, byte[]> scrubbed = new LinkedHashMap<>();
    files()
        .forEach((name, content) -> {
          ByteArrayOutputStream out = new ByteArrayOutputStream();
          new BufferedReader(new InputStreamReader(content, StandardCharsets.UTF_8))
              .lines()
              .map(new LogScrubber()::scrub)
              .forEach(line -> out.writeBytes((line + "\n").getBytes(StandardCharsets.UTF_8)));
          scrubbed.put(name, out.toByteArray());
        });
    blocks =
        scrubbed.entrySet().stream()
            .map(file -> new Block(file.getKey(), file.getValue()))
            .toList();
    cut = false;
    return scrubbed;
  }

  private SequencedMap<String, InputStream> files() {
    SequencedMap<String, List<InputStream>> files = new LinkedHashMap<>();
    for (Block block : blocks) {
      int skip = cut && files.isEmpty() ? firstLineEnd(block.bytes) : 0;
      files
          .computeIfAbsent(block.name, _ -> new ArrayList<>())
          .add(new ByteArrayInputStream(block.bytes, skip, block.bytes.length - skip));
    }
    SequencedMap<String, InputStream> joined = new LinkedHashMap<>();
    files.forEach(
        (name, parts) -> joined.put(name, new SequenceInputStream(Collections.enumeration(parts))));
    return joined;
  }

  private static int firstLineEnd(byte[] bytes) {
    for (int i = 0; i < bytes.length; i++) {
      if (bytes[i] == '\n') {
        return i + 1;
      }
    }
    return 0;
  }

  /** Returns the message or the start of the last line, or an empty string if there is none. */
  String lastLine() {
    return isEmpty() ? "" : lastLine(blocks.getLast());
  }

  private static String lastLine(Block block) {
    String text = new String(block.bytes, StandardCharsets.UTF_8).stripTrailing();
    // systemd's report of an exit follows the error.
    String line =
        text.lines()
            .reduce((earlier, later) -> later.contains(" systemd[1]: ") ? earlier : later)
            .orElse("");
    Matcher message = MESSAGE.matcher(line);
    return OneLine.of(
        OneLine.cut(SecretNames.hideInText(message.find() ? message.group(1) : line), MAX_QUOTE));
  }

  private void fetch() {
    try {
      switch (source) {
        case LogSource.Stored stored -> fetch(stored);
        case LogSource.Printed printed -> fetch(printed);
      }
    } catch (AccessDeniedException denied) {
      failure = "permission denied. Run with sudo";
    } catch (NoSuchFileException missing) {
      failure = "it does not exist";
    } catch (IOException | InterruptedException failed) {
      failure = String.valueOf(failed.getMessage());
    }
  }

  private void fetch(LogSource.Stored stored) throws IOException {
    long left = MAX_BYTES;
    for (Path file : stored.files()) {
      if (file.toString().endsWith(".gz")) {
        continue; // Its end cannot be read without reading all of it.
      }
      String name = stored instanceof LogSource.OpenFile ? stored.name() : file.toString();
      try (FileChannel channel = stored.open(file)) {
        for (long end = channel.size(); end > 0; end -= BLOCK_BYTES) {
          cut = true;
          if (left <= 0) {
            return;
          }
          long start = Math.max(0, end - BLOCK_BYTES);
          ByteBuffer block = ByteBuffer.allocate((int) (end - start));
          while (block.hasRemaining()) {
            if (channel.read(block, start + block.position()) < 0) {
              throw new IOException("it was rotated meanwhile");
            }
          }
          arrived.addFirst(new Block(name, block.array()));
          left -= block.capacity();
          cut = start > 0;
        }
      }
    }
  }

  private void fetch(LogSource.Printed printed) throws IOException, InterruptedException {
    List<String> arguments = printed.arguments(MAX_LINES);
    Process started;
    try {
      started = new ProcessBuilder(arguments).redirectErrorStream(true).start();
    } catch (IOException missing) {
      throw new IOException(arguments.getFirst() + " is not installed", missing);
    }
    program = started;
    started.getOutputStream().close();
    try (InputStream out = started.getInputStream()) {
      for (byte[] bytes = out.readNBytes(BLOCK_BYTES);
          bytes.length > 0;
          bytes = out.readNBytes(BLOCK_BYTES)) {
        arrived.addLast(new Block(printed.name(), bytes));
        if (arrived.size() > MAX_BYTES / BLOCK_BYTES) {
          arrived.removeFirst();
          cut = true;
        }
      }
    }
    if (started.waitFor() != 0) {
      throw new IOException(
          arrived.isEmpty()
              ? "exit status " + started.exitValue()
              : printed.reason(lastLine(arrived.getLast())));
    }
  }
}
