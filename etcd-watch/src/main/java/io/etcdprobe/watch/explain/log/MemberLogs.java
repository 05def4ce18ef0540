package io.etcdprobe.watch.explain.log;

import io.etcdprobe.core.explain.event.EventStore;
import io.etcdprobe.core.explain.event.EventType;
import io.etcdprobe.core.explain.event.LineOrder;
import io.etcdprobe.core.explain.event.TimeRange;
import io.etcdprobe.core.explain.evidence.MemberCoverage;
import io.etcdprobe.core.explain.evidence.MemberDirectory;
import io.etcdprobe.core.explain.evidence.PeerNames;
import io.etcdprobe.core.explain.evidence.SourceFacts;
import io.etcdprobe.core.explain.evidence.SourceSummary;
import io.etcdprobe.watch.explain.input.LogName;
import io.etcdprobe.watch.explain.input.MemberHeading;
import io.etcdprobe.watch.explain.input.Program;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Selects the relevant logs and assigns unidentified logs to members, after all files have been
 * read. The result does not depend on the order of the files.
 */
final class MemberLogs {

  /**
   * A numbered file continues the previous file only if the gap between them is at most this long.
   */
  private static final long GAP_NANOS = 300_000_000_000L;

  /**
   * The lines of one writer in one log.
   *
   * @param summary the log's summary; its label is empty if neither a prefix nor the path names the
   *     writer
   * @param cluster the cluster ID; empty if no line contains it
   * @param running whether etcd wrote a line, or a line names its process
   * @param events the number of events that the lines produced
   */
  record Log(SourceSummary summary, LogName file, String cluster, boolean running, long events) {

    private String key() {
      return summary.key();
    }

    private boolean identified() {
      return !summary.id().isEmpty() || !summary.name().isEmpty();
    }

    private boolean labeled() {
      return !summary.label().isEmpty() && !summary.label().startsWith(MemberHeading.UNNAMED);
    }

    private boolean anonymous() {
      return !identified() && summary.label().isEmpty();
    }

    /**
     * Returns the best member name found in this log alone, or an empty string if there is none.
     */
    private String name() {
      if (!summary.name().isEmpty()) {
        return summary.name();
      }
      return labeled() ? summary.label() : summary.id();
    }

    private Log withLabel(String label) {
      return new Log(
          summary.withMember(summary.id(), summary.name(), label), file, cluster, running, events);
    }

    private Log partOf(Log other) {
      SourceSummary member = other.summary;
      return new Log(
          summary.withMember(member.id(), member.name(), member.label()),
          file,
          other.cluster,
          running,
          events);
    }
  }

  private final List<Log> logs;
  private final List<SourceFacts> notes = new ArrayList<>();
  private final Set<String> leftOut = new HashSet<>();
  private boolean severalClusters;

  /**
   * Assigns the logs to members.
   *
   * @param peers the known peers, from which members named only by other clusters are removed
   */
  MemberLogs(List<Log> read, PeerNames peers, EventStore events) {
    logs = new ArrayList<>(read);
    // First label files that share a name across directories, so that other files in those
    // directories can use the label.
    logs.replaceAll(log -> sharesFileName(log) ? log.withLabel(log.file.directory()) : log);
    logs.replaceAll(log -> inDirectoryOfMember(log) ? log.withLabel(log.file.directory()) : log);
    keepOneCluster(peers, events);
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

  /** Leaves out the kernel logs of nodes that have no member, such as a bundle's workers. */
  private void leaveOutWorkers(PeerNames peers) {
    if (logs.stream().anyMatch(Log::running)) {
      leaveOut(
          logs.stream()
              .filter(log -> !log.running && log.labeled())
              .filter(log -> !hasMemberOn(log.name()) && !peers.hasMemberOn(log.name()))
              .toList());
    }
  }

  private void leaveOut(List<Log> others) {
    others.forEach(log -> leftOut.add(log.key()));
    logs.removeAll(others);
  }

  /**
   * Keeps only the cluster with the most members. A tie goes to the cluster with the most events.
   */
  private void keepOneCluster(PeerNames peers, EventStore events) {
    Map<String, List<Log>> clusters =
        logs.stream()
            .filter(log -> !log.cluster.isEmpty() && log.summary.present())
            .collect(Collectors.groupingBy(Log::cluster, TreeMap::new, Collectors.toList()));
    // Members that reject each other's cluster ID are meant to be one cluster.
    if (clusters.size() < 2
        || events.events().stream().anyMatch(event -> event.is(EventType.OTHER_CLUSTER))) {
      return;
    }
    List<Log> main =
        Collections.max(
            clusters.values(),
            Comparator.<List<Log>>comparingInt(each -> all(each, log -> log.summary.id()).size())
                .thenComparingLong(each -> each.stream().mapToLong(Log::events).sum()));
    clusters.values().removeIf(cluster -> related(cluster, main));
    clusters.forEach((id, cluster) -> {
      Set<String> members = peers.forget(all(cluster, Log::key), all(main, Log::key));
      List<Log> others =
          logs.stream()
              .filter(log ->
                  log.cluster.isEmpty()
                      ? members.contains(log.summary.id())
                      : log.cluster.equals(id))
              .toList();
      leaveOut(others);
      severalClusters = true;
      notes.add(
          SourceFacts.unread(
              "cluster " + id + " (" + String.join(", ", names(others)) + ")",
              "was left out because the logs are from several clusters. Pass its logs separately"));
    });
  }

  /** Returns whether the logs of another cluster were left out. */
  boolean leftOutCluster() {
    return severalClusters;
  }

  /**
   * Returns whether one cluster replaced the other. This happens because a restore changes the
   * cluster ID.
   */
  private static boolean related(List<Log> one, List<Log> other) {
    TimeRange time = time(other);
    return !Collections.disjoint(all(one, Log::key), all(other, Log::key))
        || (!time(one).overlaps(time.fromNanos(), time.toNanos())
            && !Collections.disjoint(names(one), names(other)));
  }

  private static TimeRange time(List<Log> logs) {
    return logs.stream().map(log -> log.summary.time()).reduce(TimeRange::and).orElseThrow();
  }

  private static Set<String> all(List<Log> logs, Function<Log, String> part) {
    return logs.stream().map(part).collect(Collectors.toSet());
  }

  private static List<String> names(List<Log> logs) {
    return logs.stream()
        .map(Log::name)
        .filter(name -> !name.isEmpty())
        .distinct()
        .sorted()
        .toList();
  }

  private static boolean ofKernel(Log log) {
    return log.anonymous() && (log.file.program() == Program.KERNEL || !log.running);
  }

  /** Labels each unidentified log, or treats it as a continuation of the previous numbered file. */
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
        named = log.withLabel(MemberHeading.UNNAMED + "in " + place(log));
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
   * Returns what each log shows about its member. Only an identified member may lack a label. A
   * single unnamed member is labeled {@link MemberCoverage#THIS}.
   */
  List<SourceSummary> summaries() {
    boolean alone = all(logs, log -> log.summary.label() + log.summary.id()).size() == 1;
    return logs.stream()
        .map(log -> {
          if (log.labeled() || !(alone || log.identified())) {
            return log.summary;
          }
          return log.withLabel(log.identified() ? "" : MemberCoverage.THIS).summary;
        })
        .toList();
  }

  /** Returns one-line notes that tell the user which logs were joined or left out. */
  List<SourceFacts> notes() {
    return List.copyOf(notes);
  }

  /** Returns whether the events with this key are excluded from the analysis. */
  boolean leftOut(String key) {
    return leftOut.contains(key);
  }
}
