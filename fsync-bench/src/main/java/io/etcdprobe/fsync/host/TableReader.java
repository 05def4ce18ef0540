package io.etcdprobe.fsync.host;

import io.etcdprobe.core.watch.sidecar.TableReading;
import io.etcdprobe.core.watch.sidecar.TableReading.Kind;
import io.etcdprobe.fsync.host.facts.ProcFs;
import io.etcdprobe.fsync.host.facts.SmallFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads how full the kernel's tables are. This needs no privileges. Not thread-safe. */
public final class TableReader {

  /** How long a reading is reused while all tables have room. */
  private static final long ROOMY_NANOS = 5_000_000_000L;

  /**
   * Enough for the heading and the first row of a file in /proc/net/stat, which has one per CPU.
   */
  private static final int HEAD_BYTES = 512;

  /** systemd turns fs.file-max off by setting it to the largest number. */
  private static final long UNLIMITED = 1L << 40;

  private final ProcFs proc;
  private List<TableReading> last = List.of();
  private @Nullable Long readAt;

  /** Creates a reader. */
  public TableReader(ProcFs proc) {
    this.proc = proc;
  }

  /** Returns the tables that have a limit, and that this network namespace can see. */
  public List<TableReading> read(long nowNanos) {
    if (readAt == null
        || nowNanos - readAt >= ROOMY_NANOS
        || !last.stream().allMatch(TableReading::roomy)) {
      readAt = nowNanos;
      List<TableReading> tables = new ArrayList<>();
      for (Kind kind : Kind.values()) {
        // tcp_mem has three values, of which the last is the limit.
        List<String> setting = words("sys/" + kind.setting().replace('.', '/'));
        long limit = number(setting, setting.size() - 1, 10);
        long used = limit <= 0 || limit >= UNLIMITED ? -1 : used(kind);
        if (used >= 0) {
          TableReading level = new TableReading(kind, used, limit, null);
          tables.add(level.roomy() ? level : new TableReading(kind, used, limit, refusals(kind)));
        }
      }
      last = List.copyOf(tables);
    }
    return last;
  }

  private long used(Kind kind) {
    return switch (kind) {
      case CONNTRACK -> number(words("sys/net/netfilter/nf_conntrack_count"), 0, 10);
      case NEIGHBORS -> after("net/stat/arp_cache", "table_fulls", 16);
      case NEIGHBORS_IPV6 -> after("net/stat/ndisc_cache", "table_fulls", 16);
      case TCP_MEMORY -> after("net/sockstat", "mem", 10);
      case FILES -> number(words("sys/fs/file-nr"), 0, 10);
      // The fourth field has the running threads and all threads, such as 2/1431.
      case PROCESS_IDS ->
          number(
              words("loadavg").stream().map(each -> each.substring(each.indexOf('/') + 1)).toList(),
              3,
              10);
    };
  }

  private @Nullable Long refusals(Kind kind) {
    return switch (kind) {
      case CONNTRACK -> sum("net/stat/nf_conntrack", "drop");
      case NEIGHBORS -> sum("net/stat/arp_cache", "table_fulls");
      case NEIGHBORS_IPV6 -> sum("net/stat/ndisc_cache", "table_fulls");
      case TCP_MEMORY, FILES, PROCESS_IDS -> null;
    };
  }

  /** Adds up a column over all CPUs. */
  private @Nullable Long sum(String file, String heading) {
    List<String> lines = proc.lines(file);
    int column = lines.isEmpty() ? -1 : ProcFs.fields(lines.getFirst()).indexOf(heading);
    if (column < 0) {
      return null;
    }
    return lines.stream()
        .skip(1)
        .mapToLong(line -> Math.max(0, number(ProcFs.fields(line), column, 16)))
        .sum();
  }

  /** Returns the number that follows a word. After a heading, that is the count of entries. */
  private long after(String file, String word, int radix) {
    List<String> words = words(file);
    return words.contains(word) ? number(words, words.indexOf(word) + 1, radix) : -1;
  }

  private List<String> words(String file) {
    return ProcFs.fields(
        Objects.requireNonNullElse(SmallFile.head(proc.root().resolve(file), HEAD_BYTES), ""));
  }

  private static long number(List<String> words, int index, int radix) {
    try {
      return index < 0 || index >= words.size() ? -1 : Long.parseLong(words.get(index), radix);
    } catch (NumberFormatException other) {
      return -1;
    }
  }
}
