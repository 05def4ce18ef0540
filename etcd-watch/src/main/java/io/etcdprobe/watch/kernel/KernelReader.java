package io.etcdprobe.watch.kernel;

import io.etcdprobe.core.common.storage.StorageStack;
import io.etcdprobe.core.common.timing.NanoClock;
import io.etcdprobe.core.kernel.KernelLog;
import io.etcdprobe.fsync.host.facts.StackReader;
import io.etcdprobe.fsync.posix.KernelRing;
import io.etcdprobe.watch.kernel.KernelLines.Line;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the kernel's log within limits of time and memory.
 *
 * @param uptime the clock that the records' timestamps are on
 */
public record KernelReader(Source source, NanoClock uptime, InstantSource clock, Path sys) {

  /** Reads this machine. */
  public static final KernelReader SYSTEM =
      new KernelReader(
          consumer -> KernelRing.read(Path.of("/dev/kmsg"), consumer),
          KernelRing::nowNanos,
          InstantSource.system(),
          Path.of("/sys"));

  private static final Duration LIMIT = Duration.ofSeconds(1);

  /** How many lines are looked up in the table, and how many of those are kept. */
  private static final int SEARCHED = 5000;

  private static final int KEPT = 200;

  private static final int LONGEST_LINE = 300;

  /** The most interfaces that are built on each other, such as a bridge on a VLAN on a bond. */
  private static final int DEPTH = 8;

  /** Matches the priority, the time and the text (ABI/testing/dev-kmsg). */
  private static final Pattern RECORD =
      Pattern.compile("(\\d{1,4}),\\d+,(\\d{1,15}),[^;]*; *([^\n]*)");

  /** Since Linux 5.0, this line comes before that of a kill (dump_oom_summary in mm/oom_kill.c). */
  private static final Pattern VICTIM =
      Pattern.compile("oom-kill:.*,task_memcg=(.*),task=.*,pid=(\\d+),uid=\\d+");

  /** The priorities from here on have a facility, so a process wrote them. */
  private static final int FIRST_OF_USERS = 8;

  /** Passes records in the format of /dev/kmsg to a consumer, for as long as it returns true. */
  @FunctionalInterface
  public interface Source {
    void read(Predicate<String> consumer) throws IOException;
  }

  /**
   * Returns the lines that can concern etcd, or null if we may not read the log.
   *
   * @param from when the problem began. Lines before {@link KernelLog#LEAD} are left out
   * @param stacks the layers under etcd's data
   * @param network the interface to the peers; null if unknown
   * @param owner what the member runs in ({@link CgroupOwner}); null if unknown
   */
  public @Nullable KernelLines read(
      Instant from, List<StorageStack> stacks, @Nullable String network, @Nullable String owner) {
    Scan scan = new Scan(from);
    try {
      source.read(scan::take);
    } catch (IOException denied) {
      return null;
    }
    if (scan.records == 0) {
      return null;
    }
    StackReader devices = StackReader.layoutOnly(sys);
    return new KernelLines(
            List.copyOf(scan.lines),
            stacks.stream()
                .flatMap(each -> each.layers().stream())
                .flatMap(each -> devices.namesInLog(each).stream())
                .distinct()
                .sorted()
                .toList(),
            network == null ? List.of() : withLower(network, DEPTH).toList(),
            stacks.stream().anyMatch(each -> each.remote().isPresent()),
            owner,
            scan.problem)
        .trimmed(KEPT);
  }

  private Stream<String> withLower(String name, int depth) {
    boolean plain = depth > 0 && name.matches("[\\w.@-]+");
    String[] files = plain ? sys.resolve("class/net").resolve(name).toFile().list() : null;
    return Stream.concat(
        Stream.of(name),
        Stream.ofNullable(files)
            .flatMap(Stream::of)
            .filter(each -> each.startsWith("lower_"))
            .sorted()
            .flatMap(each -> withLower(each.substring("lower_".length()), depth - 1)));
  }

  private final class Scan {
    private final long start = uptime.nanoTime();
    private final Instant now = clock.instant();
    private final Deque<Line> lines = new ArrayDeque<>();
    private final Instant from;
    private long records;
    private @Nullable String problem;
    private @Nullable MatchResult victim;

    Scan(Instant from) {
      this.from = from;
    }

    boolean take(String record) {
      Matcher parts = RECORD.matcher(record);
      if (!parts.lookingAt()) {
        return false;
      }
      // A log of the usual size is read to its end, even on a node that lacks CPU time.
      if (records > 0 && records % SEARCHED == 0 && uptime.nanoTime() - start > LIMIT.toNanos()) {
        problem = KernelLines.UNFINISHED;
        return false;
      }
      Instant time = now.minusNanos(Math.max(0, start - 1000 * Long.parseLong(parts.group(2))));
      if (records++ == 0 && time.isAfter(from)) {
        problem = "its log begins after the start of the problem";
      }
      int priority = Integer.parseInt(parts.group(1));
      if (priority < FIRST_OF_USERS && !time.plus(KernelLog.LEAD).isBefore(from)) {
        String text = parts.group(3);
        Matcher summary = VICTIM.matcher(text);
        victim = summary.matches() ? summary : victim;
        lines.add(
            new Line(
                time,
                priority <= KernelTable.ERROR,
                text.substring(0, Math.min(text.length(), LONGEST_LINE)),
                victim != null && text.contains("Killed process " + victim.group(2) + " (")
                    ? victim.group(1)
                    : null));
        if (lines.size() > SEARCHED) {
          lines.removeFirst();
          problem = "only the last " + SEARCHED + " lines of its log were searched";
        }
      }
      return true;
    }
  }
}
