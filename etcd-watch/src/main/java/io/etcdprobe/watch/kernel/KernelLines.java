package io.etcdprobe.watch.kernel;

import io.etcdprobe.core.common.storage.LayerSteps;
import io.etcdprobe.core.kernel.KernelLog;
import io.etcdprobe.core.kernel.KernelMessage;
import io.etcdprobe.core.kernel.KernelMessage.Kind;
import io.etcdprobe.watch.kernel.KernelTable.Match;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Lines of the kernel's log, with the names that tell which of them are about etcd. A recording
 * stores this, so a replay looks the lines up again.
 *
 * @param lines the lines, oldest first
 * @param devices the names of the devices under etcd's data, and of their controllers
 * @param interfaces the interface to the peers, and those that it is built on; empty if unknown
 * @param remote whether etcd's storage is on the network
 * @param problem why lines may be missing; null if none are
 */
public record KernelLines(
    List<Line> lines,
    List<String> devices,
    List<String> interfaces,
    boolean remote,
    @Nullable String problem) {

  /** The names of the processes that etcd runs in. */
  private static final List<String> PROCESSES = List.of("etcd", "k3s-server");

  /**
   * A line that the kernel itself wrote.
   *
   * @param error whether its level is that of an error, or worse
   */
  public record Line(Instant time, boolean error, String text) {}

  /** Returns a copy without the lines that cannot concern etcd, and with a limited number. */
  KernelLines trimmed(int most) {
    List<Line> kept = lines.stream().filter(each -> message(each).isPresent()).toList();
    return new KernelLines(
        kept.subList(Math.max(0, kept.size() - most), kept.size()),
        devices,
        interfaces,
        remote,
        problem);
  }

  /** Returns whether etcd's file system stopped, and was not mounted again. */
  public boolean stopped() {
    return lines.reversed().stream()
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
                  last.time(), last.kind(), last.text(), earlier.count() + 1, last.meaning(), last.fix()));
    }
    return new KernelLog(
        member,
        types.values().stream().sorted(Comparator.comparing(KernelMessage::kind)).toList(),
        problem);
  }

  private Optional<KernelMessage> message(Line line) {
    List<Match> matches = KernelTable.find(line.text, line.error);
    if (matches.isEmpty()) {
      return Optional.of(new KernelMessage(line.time, Kind.UNKNOWN, line.text, 1, "", ""))
          .filter(_ -> line.error);
    }
    if (interfaces.isEmpty() && matches.getFirst().type().equals("interface")) {
      // The link may or may not be etcd's.
      return Optional.of(
          new KernelMessage(line.time, Kind.EVIDENCE, line.text, 1, matches.getFirst().meaning(), ""));
    }
    return matches.stream()
        .filter(this::isOurs)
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

  private boolean isOurs(Match match) {
    return switch (match.type()) {
      case "device" -> devices.contains(match.subject());
      case "interface" -> interfaces.contains(match.subject());
      case "process" -> PROCESSES.contains(match.subject());
      default -> true;
    };
  }
}
