package io.etcdprobe.logs.log;

import io.etcdprobe.core.incident.event.LineOrder;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import io.etcdprobe.core.incident.evidence.MemberDirectory;
import io.etcdprobe.core.incident.evidence.PeerNames;
import io.etcdprobe.core.incident.evidence.SourceFacts;
import io.etcdprobe.core.incident.evidence.SourceSummary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Selects the relevant logs, and finds the member for each log that names none. This happens after
 * all files have been read. The result does not depend on the order of the files.
 */
final class MemberLogs {

  /**
   * The maximum time gap between two numbered files, such as {@code paste2.log} and {@code
   * paste3.log}. After a longer gap, the second file is not treated as a continuation of the first.
   */
  private static final long GAP_NANOS = 300_000_000_000L;

  /**
   * The lines that one writer wrote to one log. The writer is usually an etcd member.
   *
   * @param summary the summary of these lines. Its label is the writer's name, taken from a line
   *     prefix or from the file path. If neither has a name, the label is empty
   * @param labeled whether that label is a name
   * @param cluster what the log shows about the writer's cluster
   * @param running true if etcd wrote one of the lines, or if a line mentions the etcd process
   */
  record Log(
      SourceSummary summary,
      boolean labeled,
      LogName file,
      LogClusters.Facts cluster,
      boolean running) {

    String key() {
      return summary.key();
    }

    /** Returns the file's path, without any suffix that log rotation added. */
    String path() {
      return file.key();
    }

    boolean overlaps(Log other) {
      return summary
          .time()
          .overlaps(other.summary.time().fromNanos(), other.summary.time().toNanos());
    }

    private boolean identified() {
      return !summary.id().isEmpty() || !summary.name().isEmpty();
    }

    private boolean anonymous() {
      return !identified() && summary.label().isEmpty();
    }

    /**
     * Returns the best member name found in this log alone, or an empty string if there is none.
     */
    String name() {
      if (!summary.name().isEmpty()) {
        return summary.name();
      }
      return labeled() ? summary.label() : summary.id();
    }

    private Log withLabel(LogLabel label) {
      return new Log(
          summary.withMember(summary.id(), summary.name(), label.text()),
          label.named(),
          file,
          cluster,
          running);
    }

    private Log partOf(Log other) {
      SourceSummary member = other.summary;
      return new Log(
          summary.withMember(member.id(), member.name(), member.label()),
          other.labeled,
          file,
          other.cluster,
          running);
    }
  }

  private final List<Log> logs;
  private final List<SourceFacts> notes = new ArrayList<>();
  private final Set<String> leftOut = new HashSet<>();

  /**
   * Assigns the logs to members.
   *
   * @throws UnsupportedInputException if the logs are from several clusters
   */
  MemberLogs(List<Log> read, PeerNames peers) {
    logs = new ArrayList<>(read);
    // Files in different directories may have the same name. First, label each such file with its
    // directory name. Then the other files in those directories can get the same label.
    logs.replaceAll(
        log -> sharesFileName(log) ? log.withLabel(LogLabel.of(log.file.directory())) : log);
    logs.replaceAll(
        log -> inDirectoryOfMember(log) ? log.withLabel(LogLabel.of(log.file.directory())) : log);
    LogClusters.requireOne(logs, peers);
    leaveOutWorkers(peers);
    // dmesg names no host. If there is only one member's log, assume that the kernel log is from
    // its node.
    List<Log> kernel = logs.stream().filter(MemberLogs::ofKernel).toList();
    if (logs.size() - kernel.size() == 1) {
      logs.removeAll(kernel);
      joinPieces();
      kernel.forEach(log -> logs.add(log.partOf(logs.getFirst())));
    } else {
      joinPieces();
    }
  }

  /**
   * Returns whether an unlabeled log shares its file name with another, as in {@code a/etcd.log}
   * and {@code b/etcd.log}.
   */
  private boolean sharesFileName(Log log) {
    return log.summary.label().isEmpty()
        && logs.stream()
            .anyMatch(other ->
                other.file.file().equals(log.file.file())
                    && !other.file.directory().equals(log.file.directory()));
  }

  private boolean inDirectoryOfMember(Log log) {
    return log.anonymous() && hasMemberOn(log.file.directory());
  }

  private boolean hasMemberOn(String node) {
    return logs.stream()
        .filter(Log::running)
        .anyMatch(log ->
            MemberDirectory.sameNode(node, log.summary.label())
                || MemberDirectory.sameNode(node, log.summary.name()));
  }

  /**
   * Leaves out the kernel logs of nodes that run no etcd member, such as the worker nodes in a
   * support bundle.
   */
  private void leaveOutWorkers(PeerNames peers) {
    if (logs.stream().anyMatch(Log::running)) {
      logs.stream()
          .filter(log -> !log.running && log.labeled())
          .filter(log -> !hasMemberOn(log.name()) && !peers.hasMemberOn(log.name()))
          .forEach(log -> leftOut.add(log.key()));
      logs.removeIf(log -> leftOut.contains(log.key()));
    }
  }

  /** Returns the cluster IDs that the selected logs state. */
  Set<String> clusterIds() {
    return logs.stream()
        .map(log -> log.cluster.id())
        .filter(id -> !id.isEmpty())
        .collect(Collectors.toSet());
  }

  private static boolean ofKernel(Log log) {
    return log.anonymous() && (log.file.program() == Program.KERNEL || !log.running);
  }

  /**
   * Assigns a member or a label to each log that names no member. A numbered file can continue the
   * previous file: for example, {@code paste3.log} can continue {@code paste2.log}. In that case,
   * the two logs are joined. Otherwise, the log is labeled with its location.
   */
  private void joinPieces() {
    List<Log> sorted =
        logs.stream()
            .sorted(Comparator.<Log>comparingInt(log -> log.key().length()).thenComparing(Log::key))
            .toList();
    Log previous = null;
    for (Log log : sorted) {
      Log named = log;
      if (log.anonymous() && previous != null && continues(log, previous)) {
        named = log.partOf(previous);
        notes.add(
            SourceFacts.unread(
                log.file.file(),
                "names no member, so it was read as a continuation of " + previous.file.file()));
      } else if (log.anonymous()) {
        named = log.withLabel(LogLabel.inFile(place(log)));
      }
      logs.set(logs.indexOf(log), named);
      previous = named;
    }
  }

  private static boolean continues(Log log, Log previous) {
    long begin = log.summary.time().fromNanos();
    long gap = begin - previous.summary.time().toNanos();
    return !LineOrder.is(begin)
        && gap > 0
        && gap <= GAP_NANOS
        && log.key().replaceAll("\\d+", "").equals(previous.key().replaceAll("\\d+", ""))
        && log.file.directory().equals(previous.file.directory());
  }

  private String place(Log log) {
    long same = logs.stream().filter(other -> other.file.file().equals(log.file.file())).count();
    return same > 1 ? log.file.key() : log.file.file();
  }

  /**
   * Returns a summary of each log. A log keeps its label if the label came from the file path or a
   * line prefix.
   *
   * <p>Otherwise, the label is empty if the log contains the member's name or ID. If the log
   * contains neither and there is only one member, the label is {@link MemberCoverage#THIS}.
   */
  List<SourceSummary> summaries() {
    boolean alone =
        logs.stream().map(log -> log.summary.label() + log.summary.id()).distinct().count() == 1;
    return logs.stream()
        .map(log -> {
          if (log.labeled() || !(alone || log.identified())) {
            return log.summary;
          }
          return log.withLabel(
                  log.identified() ? LogLabel.NONE : new LogLabel(MemberCoverage.THIS, false))
              .summary;
        })
        .toList();
  }

  /** Returns one-line notes that tell the user which logs were joined. */
  List<SourceFacts> notes() {
    return List.copyOf(notes);
  }

  /**
   * Returns whether the log with this key is excluded from the analysis, together with its events.
   */
  boolean leftOut(String key) {
    return leftOut.contains(key);
  }
}
