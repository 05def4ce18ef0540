package io.etcdprobe.core.watch.rule.setup;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.quorum.Majority;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.Where;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.EtcdVersion;
import io.etcdprobe.core.member.FlagsReading;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.member.StatusReading;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.MemberFacts;
import io.etcdprobe.core.watch.rule.Rule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reports members whose quota, election timing or version differs from the other members.
 *
 * <p>When the member with the smallest quota is full, all writes stop, because the NOSPACE alarm
 * applies to the whole cluster. etcd's tuning guide requires the same timing on all members. A
 * member with an older minor version keeps the cluster version from increasing.
 *
 * <p>During a rolling restart, a difference has only INFO severity. Any change of a setting makes
 * the members differ until all have restarted.
 */
public final class SettingsRule implements Rule {

  /** If no member has restarted for this long, a rolling restart counts as abandoned. */
  private static final Duration ROLLOUT = Duration.ofDays(1);

  /**
   * One setting that has a different value on one member than on the others.
   *
   * @param harmful whether the difference deserves a warning if it lasts
   * @param fix the end of the advice. It follows the words "restart the member with"
   * @param flags the flags that remove the difference; empty if flags alone do not
   */
  private record Difference(
      String member, boolean harmful, String text, String fix, List<String> flags) {

    Difference(String member, boolean harmful, String text, String fix) {
      this(member, harmful, text, fix, List.of());
    }

    static Difference ofFlags(String member, String text, List<String> flags) {
      return new Difference(member, true, text, String.join(" ", flags), flags);
    }
  }

  @Override
  public List<Suspicion> suspect(Facts facts) {
    List<Difference> all = new ArrayList<>();
    quotas(facts.window(), all);
    timings(facts.window(), all);
    versions(facts.window(), all);
    return all.stream()
        .map(Difference::member)
        .distinct()
        .map(name -> all.stream().filter(each -> each.member.equals(name)).toList())
        .map(differences -> suspicion(differences, facts))
        .toList();
  }

  private static Suspicion suspicion(List<Difference> differences, Facts facts) {
    String member = differences.getFirst().member;
    boolean warns = differences.stream().anyMatch(Difference::harmful) && !mayBeRolling(facts);
    return Suspicion.of(member, Cause.SETTINGS_DIFFER, warns ? Severity.WARNING : Severity.INFO)
        .text(differences.stream().map(Difference::text).collect(Collectors.joining(", and ")))
        .advice(advice(member, differences))
        // Wait briefly, because a member has a temporary name until the member list is read.
        .after(Thresholds.LASTING_NANOS);
  }

  private static List<Step> advice(String member, List<Difference> differences) {
    List<String> fixes = differences.stream().map(Difference::fix).toList();
    if (member.equals(Finding.CLUSTER)) {
      return List.of(
          Step.of("Restart the members one at a time with " + WordList.of(fixes) + ".")
              .as(Step.Action.RESTART)
              .on(Where.Role.EACH_MEMBER));
    }
    return List.of(
        differences.stream().noneMatch(each -> each.flags.isEmpty())
            ? Step.changeFlags(
                "Match the other members",
                member,
                differences.stream().flatMap(each -> each.flags.stream()).toList())
            : Step.of("Restart it with " + WordList.of(fixes) + ".")
                .as(Step.Action.RESTART)
                .on(member));
  }

  /**
   * Returns whether a rolling restart may be in progress. That is the case if a member restarted
   * recently, at a different time than the other members. Also returns true if the start times are
   * unknown.
   */
  private static boolean mayBeRolling(Facts facts) {
    DoubleSummaryStatistics starts =
        facts.window().members().stream()
            .map(member -> Lookback.last(member.metrics()))
            .mapToDouble(page -> page == null ? Double.NaN : page.value(EtcdMetric.PROCESS_START))
            .summaryStatistics();
    // Members that start together were configured differently. But different versions come from an
    // upgrade, however soon it follows the start.
    boolean together =
        starts.getMax() - starts.getMin() <= Thresholds.STARTING_NANOS / 1e9
            && group(facts.window(), SettingsRule::version).size() < 2;
    boolean old = facts.window().now().getEpochSecond() - starts.getMax() > ROLLOUT.toSeconds();
    return !(together || old) || facts.members().stream().anyMatch(MemberFacts::starting);
  }

  private static void quotas(ClusterWindow cluster, List<Difference> all) {
    Map<Double, List<String>> quotas = group(cluster, SettingsRule::quota);
    if (quotas.size() < 2) {
      return;
    }
    double largest = Collections.max(quotas.keySet());
    String flag = "--quota-backend-bytes=" + (Double.isFinite(largest) ? (long) largest : -1);
    String others = describe(quotas, largest, SettingsRule::quotaText);
    quotas.forEach((quota, names) -> {
      String text = "its quota of %s differs from %s".formatted(quotaText(quota), others);
      if (quota < largest) {
        names.forEach(name -> all.add(Difference.ofFlags(name, text, List.of(flag))));
      }
    });
  }

  /** Returns the quota in bytes, infinite if it is turned off, or null if it is unknown. */
  private static @Nullable Double quota(MemberWindow member) {
    MetricsReading page = Lookback.last(member.metrics());
    if (page != null && !Double.isNaN(page.value(EtcdMetric.QUOTA))) {
      return page.quotaBytes();
    }
    StatusReading status = Lookback.last(member.status());
    Long bytes = status == null ? null : status.quotaBytes();
    return bytes == null ? null : (Double) bytes.doubleValue();
  }

  private static String quotaText(double bytes) {
    return Double.isFinite(bytes) ? ValueText.bytes(bytes) : "unlimited";
  }

  private static void timings(ClusterWindow cluster, List<Difference> all) {
    Map<ElectionTiming, List<String>> timings = group(cluster, SettingsRule::timing);
    if (timings.size() == 1) {
      unseenTimings(cluster, timings, all);
    }
    if (timings.size() < 2) {
      return;
    }
    ElectionTiming usual =
        timings.keySet().stream()
            .filter(timing ->
                Majority.reached(
                    timings.getOrDefault(timing, List.of()).size(), cluster.members().size()))
            .findFirst()
            .orElse(null);
    if (usual == null) {
      String text =
          timings.keySet().stream()
              .map(timing -> describe(timings, timing, SettingsRule::timingText))
              .collect(
                  Collectors.joining(", ", "heartbeat interval and election timeout differ: ", ""));
      all.add(
          new Difference(
              Finding.CLUSTER, true, text, "the same --heartbeat-interval and --election-timeout"));
      return;
    }
    timings.forEach((timing, names) -> {
      String text =
          "its heartbeat interval and election timeout of %s differ from %s"
              .formatted(timingText(timing), describe(timings, usual, SettingsRule::timingText));
      if (!timing.equals(usual)) {
        names.forEach(name -> all.add(Difference.ofFlags(name, text, usual.flags())));
      }
    });
  }

  /**
   * Adds a difference to {@code all} if only some members have heartbeat or election flags on their
   * command line. The other members probably use the defaults. But this is not certain, because the
   * probe cannot see their environment variables.
   */
  private static void unseenTimings(
      ClusterWindow cluster, Map<ElectionTiming, List<String>> timings, List<Difference> all) {
    ElectionTiming known = timings.keySet().iterator().next();
    List<String> flagged = new ArrayList<>();
    List<String> unflagged = new ArrayList<>();
    for (MemberWindow member : cluster.members()) {
      RaftReading raft = lastBeforeMetrics(member, member.raft());
      if (raft != null && raft.timing() != null) {
        flagged.add(member.name());
      } else if (raft != null && member.live() && timing(member) == null) {
        unflagged.add(member.name());
      }
    }
    if (!known.equals(ElectionTiming.DEFAULT) && !flagged.isEmpty() && !unflagged.isEmpty()) {
      all.add(
          new Difference(
              Finding.CLUSTER,
              false,
              "%s started with %s, but %s without (unless set in the environment or a file)"
                  .formatted(
                      String.join(", ", flagged),
                      String.join(" ", known.flags()),
                      String.join(", ", unflagged)),
              "the same --heartbeat-interval and --election-timeout"));
    }
  }

  /**
   * Returns a member's election timing, or null if unknown. Prefers the command line from {@code
   * /debug/vars}, because it is read in the same way for local and remote members.
   */
  private static @Nullable ElectionTiming timing(MemberWindow member) {
    RaftReading raft = lastBeforeMetrics(member, member.raft());
    FlagsReading start = member.local().start();
    if (raft != null && raft.timing() != null) {
      return raft.timing();
    }
    return start == null ? null : start.timing();
  }

  private static String timingText(ElectionTiming timing) {
    return timing.heartbeat().toMillis() + "ms/" + timing.election().toMillis() + "ms";
  }

  private static void versions(ClusterWindow cluster, List<Difference> all) {
    Map<EtcdVersion, List<String>> versions = group(cluster, SettingsRule::version);
    if (versions.size() < 2) {
      return;
    }
    EtcdVersion newest = Collections.max(versions.keySet());
    String others = describe(versions, newest, EtcdVersion::toString);
    versions.forEach((version, names) -> {
      String text = "its version %s differs from %s".formatted(version, others);
      boolean minor = version.major() != newest.major() || version.minor() != newest.minor();
      if (!version.equals(newest)) {
        names.forEach(name -> all.add(new Difference(name, minor, text, "etcd " + newest)));
      }
    });
  }

  private static @Nullable EtcdVersion version(MemberWindow member) {
    MetricsReading page = Lookback.last(member.metrics());
    StatusReading status = lastBeforeMetrics(member, member.status());
    return EtcdVersion.parse(page == null ? "" : page.serverVersion())
        .or(() -> EtcdVersion.parse(status == null ? "" : status.version()))
        .orElse(null);
  }

  /**
   * Returns the latest response in {@code results}, ignoring responses that are newer than the
   * member's latest metrics. Only the metrics contain the process start time, so only they reveal a
   * restart. A newer response could come from a new process before the probe has noticed the
   * restart.
   */
  private static <T> @Nullable T lastBeforeMetrics(
      MemberWindow member, List<ReadResult<T>> results) {
    ReadResult<MetricsReading> page =
        member.metrics().reversed().stream().filter(ReadResult::ok).findFirst().orElse(null);
    ReadResult<T> last =
        results.reversed().stream()
            .filter(each -> each.ok() && (page == null || page.endNanos() - each.endNanos() >= 0))
            .findFirst()
            .orElse(null);
    return last == null ? null : last.answer();
  }

  /**
   * Groups the member names by the value of a setting. Members with an unknown value are omitted.
   */
  private static <T> Map<T, List<String>> group(
      ClusterWindow cluster, Function<MemberWindow, @Nullable T> setting) {
    Map<T, List<String>> groups = new LinkedHashMap<>();
    for (MemberWindow member : cluster.members()) {
      T value = setting.apply(member);
      if (value != null) {
        groups.computeIfAbsent(value, first -> new ArrayList<>()).add(member.name());
      }
    }
    return groups;
  }

  /** Returns a phrase such as "80 MB on m1, m2". */
  private static <T> String describe(
      Map<T, List<String>> groups, T value, Function<T, String> text) {
    return text.apply(value) + " on " + String.join(", ", groups.getOrDefault(value, List.of()));
  }
}
