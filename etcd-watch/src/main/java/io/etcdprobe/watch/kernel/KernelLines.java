package io.etcdprobe.watch.kernel;

import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.common.storage.LayerSteps;
import io.etcdprobe.core.kernel.KernelLog;
import io.etcdprobe.core.kernel.KernelMessage;
import io.etcdprobe.core.kernel.KernelMessage.Kind;
import io.etcdprobe.watch.kernel.KernelTable.Match;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lines of the kernel's log, with the names that tell which of them are about etcd. A recording
 * stores this, so a replay looks the lines up again.
 *
 * @param lines the lines, oldest first
 * @param devices the names of the devices under etcd's data, and of their controllers; empty if
 *     unknown
 * @param interfaces the interface to the peers, and those that it is built on; empty if unknown
 * @param remote whether etcd's storage is on the network
 * @param owner what the member runs in ({@link CgroupOwner}); null if unknown
 * @param problem why lines may be missing; null if none are
 */
public record KernelLines(
    List<Line> lines,
    List<String> devices,
    List<String> interfaces,
    boolean remote,
    @Nullable String owner,
    @Nullable String problem) {

  /** The problem of a log whose newest lines are missing. */
  static final String UNFINISHED = "its log is too long to read to the end";

  /** The names of the processes that etcd runs in. */
  private static final List<String> PROCESSES = List.of("etcd", "k3s-server");

  /**
   * A line that the kernel itself wrote.
   *
   * @param error whether its level is that of an error, or worse
   * @param cgroup the cgroup of the process that the kernel killed; null if unknown, and for any
   *     other line
   */
  public record Line(Instant time, boolean error, String text, @Nullable String cgroup) {}

  /**
   * Returns a copy without the lines that cannot concern etcd, and with a limited number. A flood
   * of one type does not push out the last line of another.
   */
  KernelLines trimmed(int most) {
    List<Line> kept = new ArrayList<>();
    Set<String> types = new HashSet<>();
    String missing = problem;
    for (Line line : lines.reversed()) {
      KernelMessage message = message(line).orElse(null);
      if (message == null) {
        continue;
      }
      // Unknown lines have no meaning, so they are one type.
      boolean first = types.add(message.meaning());
      if (kept.size() < most || (first && kept.size() < 2 * most)) {
        kept.add(line);
      } else if (missing == null) {
        missing = "it logged too many errors to keep all";
      }
    }
    return new KernelLines(
        List.copyOf(kept.reversed()), devices, interfaces, remote, owner, missing);
  }

  /** Returns whether etcd's file system stopped, and was not mounted again. */
  public boolean stopped() {
    // A new mount may be among the lines that were not read.
    return !UNFINISHED.equals(problem)
        && lines.reversed().stream()
            .flatMap(each -> message(each).stream())
            .map(KernelMessage::kind)
            .filter(kind -> kind == Kind.STOPPED || kind == Kind.MOUNTED)
            .findFirst()
            .equals(Optional.of(Kind.STOPPED));
  }

  /** Returns each line that can concern etcd, oldest first. */
  public List<KernelMessage> messages() {
    return lines.stream()
        .flatMap(each -> message(each).stream())
        .filter(each -> each.kind() != Kind.MOUNTED)
        .toList();
  }

  /**
   * Returns the last line of each type {@linkplain KernelLog#around around} a period. Storage
   * errors don't count if the file system was mounted again before that period.
   */
  public KernelLog around(String member, Instant from, Instant to) {
    Instant mounted =
        lines.reversed().stream()
            .filter(each -> each.time.isBefore(from))
            .filter(each -> message(each).filter(found -> found.kind() == Kind.MOUNTED).isPresent())
            .findFirst()
            .map(Line::time)
            .orElse(Instant.MIN);
    KernelLog current =
        new KernelLog(member, messages(), problem)
            .only(each -> !each.kind().ofStorage() || each.time().isAfter(mounted));
    Map<String, KernelMessage> types = new LinkedHashMap<>();
    for (KernelMessage each : current.around(from, to).messages()) {
      types.merge(
          each.kind() == Kind.UNKNOWN ? each.text().replaceAll("\\d+", "0") : each.meaning(),
          each,
          (earlier, last) ->
              new KernelMessage(
                  last.time(),
                  last.kind(),
                  last.text(),
                  earlier.count() + 1,
                  last.meaning(),
                  last.fix()));
    }
    return new KernelLog(
        member, types.values().stream().sorted(Ranked.by(KernelMessage::kind)).toList(), problem);
  }

  private Optional<KernelMessage> message(Line line) {
    List<Match> matches = KernelTable.find(line.text, line.error);
    if (matches.isEmpty()) {
      return Optional.of(new KernelMessage(line.time, Kind.UNKNOWN, line.text, 1, "", ""))
          .filter(_ -> line.error);
    }
    Match first = matches.getFirst();
    if ((interfaces.isEmpty() && first.type().equals("interface"))
        || (devices.isEmpty() && first.type().equals("device"))) {
      // It may or may not be etcd's.
      return Optional.of(
              new KernelMessage(line.time, Kind.UNKNOWN, line.text, 1, first.meaning(), ""))
          .filter(_ -> first.row().kind() != Kind.MOUNTED);
    }
    return matches.stream()
        .filter(match -> isOurs(match, line))
        .findFirst()
        .filter(match -> match.row().kind() != Kind.HARMLESS)
        .map(match ->
            new KernelMessage(
                line.time,
                match.row().kind(),
                line.text,
                1,
                match.meaning(),
                remote && match.row().ofDisk()
                    ? LayerSteps.CHECK_TARGET.text()
                    : match.row().fix()));
  }

  private boolean isOurs(Match match, Line line) {
    return switch (match.type()) {
      case "device" -> devices.contains(match.subject());
      case "interface" -> interfaces.contains(match.subject());
      case "process" -> PROCESSES.contains(match.subject()) && !ranElsewhere(line);
      default -> true;
    };
  }

  private boolean ranElsewhere(Line line) {
    return owner != null
        && line.cgroup != null
        && CgroupOwner.of(line.cgroup).filter(each -> !each.equals(owner)).isPresent();
  }
}
