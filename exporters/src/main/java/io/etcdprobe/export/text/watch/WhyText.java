package io.etcdprobe.export.text.watch;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.watch.fact.Defragmentation;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.MemberFacts;
import io.etcdprobe.core.watch.fact.PathState;
import io.etcdprobe.core.watch.fact.Pause;
import io.etcdprobe.core.watch.fact.WalSyncs;
import io.etcdprobe.core.watch.judge.Evaluation;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.export.text.Page;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Explains for {@code watch --why} what led to the current findings. It lists the observed facts,
 * the detection rules that matched, and the outcome of each rule.
 */
public final class WhyText {

  /**
   * The content of the previous explanation. Its numbers are removed, because they change all the
   * time.
   */
  private List<String> shown = List.of();

  /**
   * Returns the lines that explain what led to the findings. Returns an empty list if only numbers
   * have changed since the last call.
   */
  public List<String> ifChanged(Evaluation evaluation) {
    List<String> outline = new ArrayList<>();
    for (Evaluation.Fired fired : evaluation.fired()) {
      outline.add(heading(fired) + outcome(fired, evaluation));
    }
    facts(evaluation.facts()).forEach(line -> outline.add(line.replaceAll("\\(.*?\\)", "")));
    boolean same = outline.equals(shown);
    shown = outline;
    return same ? List.of() : lines(evaluation);
  }

  /**
   * Returns the lines that explain what led to the findings. The first line has the time in UTC.
   */
  public static List<String> lines(Evaluation evaluation) {
    List<String> lines = new ArrayList<>();
    lines.add(evaluation.facts().window().now().truncatedTo(ChronoUnit.SECONDS) + " why:");
    facts(evaluation.facts()).forEach(fact -> lines.add("  fact  " + fact));
    for (Evaluation.Fired fired : evaluation.fired()) {
      lines.add("  rule  " + heading(fired));
      lines.add("        " + fired.suspicion().text());
      if (!fired.suspicion().evidence().isEmpty()) {
        lines.add(
            "        "
                + fired.suspicion().evidence().stream()
                    .map(WhyText::evidence)
                    .collect(Collectors.joining(" ")));
      }
      lines.add("        -> " + outcome(fired, evaluation));
    }
    if (evaluation.fired().isEmpty()) {
      lines.add("  no rule fired");
    }
    return lines.stream().map(Page::printable).toList();
  }

  private static String heading(Evaluation.Fired fired) {
    return fired.rule() + ": " + name(fired.suspicion());
  }

  private static String name(Suspicion suspicion) {
    return suspicion.member() + " " + suspicion.cause().key() + " " + suspicion.severity().key();
  }

  private static String evidence(Evidence evidence) {
    double value = evidence.value();
    return evidence.key()
        + "="
        + (value == Math.rint(value)
            ? Long.toString((long) value)
            : String.format(Locale.ROOT, "%.3g", value));
  }

  private static String outcome(Evaluation.Fired fired, Evaluation evaluation) {
    Evaluation.Explained explained = fired.explained();
    if (explained != null) {
      return "an effect of "
          + (explained.recent() ? "the recent finding " : "")
          + name(explained.by());
    }
    Suspicion suspicion = fired.suspicion();
    return evaluation.findings().stream()
        .filter(found ->
            found.member().equals(suspicion.member()) && found.cause() == suspicion.cause())
        .map(found -> "reported as " + found.severity().key())
        .findFirst()
        .orElse("pending until it has lasted " + ValueText.nanos(suspicion.afterNanos()));
  }

  /**
   * Returns the lines that list the observed facts. The first line describes the quorum and the
   * leader. A second line follows if etcd-probe itself was delayed. After that, each member that
   * shows anything unusual gets a line.
   */
  private static List<String> facts(Facts facts) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "cluster: "
            + facts.quorum().text()
            + facts
                .window()
                .leader()
                .map(leader -> ", " + leader.name() + " leads")
                .orElse(", no leader responds"));
    long late = facts.probe().longestRecentNanos();
    if (late > 0) {
      lines.add("probe: etcd-probe itself was late (" + ValueText.nanos(late) + ")");
    }
    for (MemberFacts member : facts.members()) {
      List<String> unusual = unusual(member, facts.window());
      if (!unusual.isEmpty()) {
        lines.add(member.member().name() + ": " + String.join(", ", unusual));
      }
    }
    return lines;
  }

  private static List<String> unusual(MemberFacts member, ClusterWindow cluster) {
    List<Pause> pauses = member.recentPauses(cluster.nowNanos());
    Map<String, Boolean> facts = new LinkedHashMap<>();
    facts.put("unreachable", member.unreachable() != null);
    facts.put("rejects the probe", member.misconfigured());
    facts.put("unresponsive", member.unresponsive());
    facts.put(member.cutOff() ? "cut off" : "has no leader", member.leaderless());
    facts.put("its host stopped acknowledging", member.cutPending());
    facts.put(member.exited() ? "exited recently" : "starting", member.starting());
    facts.put("loading a snapshot", member.loadingSnapshot());
    facts.put(
        "defragmenting", member.defragmentations().stream().anyMatch(Defragmentation::underWay));
    facts.put(
        "paused ("
            + pauses.stream()
                .map(pause -> ValueText.nanos(pause.aboutNanos()))
                .collect(Collectors.joining(", "))
            + ")",
        !pauses.isEmpty());
    facts.put(
        "responds late (" + ValueText.nanos(member.lateness().medianNanos()) + ")",
        member.lateness().always());
    facts.put("never syncs", member.unsafe());
    facts.put(
        "slow fsync (" + ValueText.seconds(member.longestFsyncSeconds()) + ")",
        member.longestFsyncSeconds() > WalSyncs.SLOW_SECONDS);
    facts.put("waits for its disk, as the probe's write does", member.blockedOnDisk());
    for (PathState path : member.paths()) {
      facts.put(
          "link to " + cluster.displayName(path.path().peer()) + " is " + path.fault(),
          path.fault() != PathState.Fault.NONE);
    }
    return facts.entrySet().stream().filter(Map.Entry::getValue).map(Map.Entry::getKey).toList();
  }
}
