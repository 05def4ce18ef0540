package io.etcdprobe.core.risk;

import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.timing.ElectionLaw;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.disk.forecast.TimingAdvice;
import io.etcdprobe.core.disk.forecast.TimingAdvisor;
import io.etcdprobe.core.risk.MemberRisk.Concern;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Ranks the members of a cluster. This is the whole policy, and the numbers are our own choice.
 *
 * <p><b>What counts.</b> A stall is a wait of any cause that is longer than the heartbeat interval.
 * Followers count like the leader. A restart or a received snapshot, and the minute after it, is
 * left out. So is the time before a member was replaced, or before the user changed something. If a
 * member's stalls or its fdatasync have {@linkplain Changes changed}, the time since then counts.
 *
 * <p><b>What keeps coming.</b> Stalls recur if there were at least two, at most eight days apart on
 * average, and it has been quiet for no more than three times the longest gap between them, or
 * three minutes. Each length is judged together with the longer ones.
 *
 * <p><b>WARNING.</b> A member is at risk if one of these holds:
 *
 * <ol>
 *   <li>Stalls of half the election timeout or more recur, and it has a peer.
 *   <li>At least ten recurring stalls take 0.1% of the time.
 *   <li>Its fdatasync has doubled at a similar load, for six hours, to at least 2ms and twice that
 *       of its fastest peer.
 *   <li>For three quarters of its last day, and at least ten minutes, its mean fdatasync was 10ms,
 *       or 5ms and five times that of its fastest peer.
 * </ol>
 *
 * <p><b>OK</b> needs an hour of data, which must reach into the last 15 minutes. If the long stalls
 * of point 1 recurred before the user's change, they must also have had time to return.
 *
 * <p><b>The order.</b> Members at risk come first, then those whose fix is unconfirmed, and those
 * without data last. Then these decide:
 *
 * <ol>
 *   <li>The elections that its recurring stalls would cause if it led ({@link ElectionLaw}), from
 *       one a year. The weight of a stall halves with each quarter of the watched time.
 *   <li>Its usual fdatasync, if that is at least 1.5 times its fastest peer's.
 *   <li>The share of the time in recurring stalls.
 *   <li>Its longest stall that has not come back.
 *   <li>Its usual fdatasync.
 * </ol>
 */
public final class RiskPolicy {

  /** The part of the election timeout from which a stall is a near miss. */
  public static final double NEAR_MISS = 0.5;

  /** The least time for an OK. */
  public static final Duration ENOUGH = Duration.ofHours(1);

  /** The age from which a member's data gives no OK. */
  public static final Duration STALE = Duration.ofMinutes(15);

  static final Duration CATCHING_UP = Duration.ofMinutes(1);
  static final Duration RAREST = Duration.ofDays(8);
  static final int QUIET_GAPS = 3;
  static final double HALF_LIFE = 0.25;

  private static final int FREQUENT = 10;
  private static final double FREQUENT_SHARE = 0.001;
  private static final Duration LASTING_DECLINE = Duration.ofHours(6);
  private static final double HARMLESS_NANOS = 2e6;
  private static final double SLOW_NANOS = 10e6;
  private static final Duration LASTING = Duration.ofMinutes(10);
  private static final double ONE_A_YEAR = 1 / 365.0;

  /** How many times slower than its fastest peer a member must be for that to matter. */
  public static final double SLOWER = 1.5;

  private record Judged(MemberOutlook data, MemberRisk risk, Duration unconfirmed) {

    double elections() {
      MemberRisk.Recurring stalls = risk.stalls();
      return stalls == null || stalls.electionsPerDay() < ONE_A_YEAR ? 0 : stalls.electionsPerDay();
    }

    double slowness() {
      Double times = risk.timesSlower();
      return times == null || times < SLOWER ? 0 : times;
    }

    long pastNanos() {
      MemberRisk.Past past = risk.past();
      return past == null ? 0 : past.longestNanos();
    }
  }

  private static final Comparator<Judged> ORDER =
      Comparator.comparing((Judged each) -> each.risk.status() == Status.WARNING)
          .thenComparing(each -> each.risk.latest() != null)
          .thenComparing(each -> each.unconfirmed.isPositive())
          .thenComparingDouble(Judged::elections)
          .thenComparingDouble(Judged::slowness)
          .thenComparingDouble(each -> each.data.pattern().share())
          .thenComparingLong(Judged::pastNanos)
          .thenComparingDouble(each -> each.data.fsyncNanos(0.5))
          .reversed()
          .thenComparing(each -> each.risk.name());

  private final Measurements measured;
  private final ElectionTiming timing;
  private final List<MemberOutlook> members;
  private final Instant from;
  private final Instant latest;

  private RiskPolicy(Measurements measured, @Nullable Instant changedAt) {
    this.measured = measured;
    timing = measured.timing().timing();
    List<MemberOutlook> all =
        measured.members().stream().map(each -> new MemberOutlook(each, changedAt)).toList();
    List<Slot> slots = all.stream().flatMap(each -> each.slots().stream()).toList();
    from = slots.stream().map(Slot::from).min(Comparator.naturalOrder()).orElse(measured.time());
    latest = slots.stream().map(Slot::to).max(Comparator.naturalOrder()).orElse(measured.time());
    // A member without current data has left, if the others are a whole cluster.
    List<MemberOutlook> current = all.stream().filter(this::isCurrent).toList();
    members = current.size() >= Math.max(1, measured.voters()) ? current : all;
  }

  /**
   * Ranks the members.
   *
   * @param changedAt when the user changed something, or null
   */
  public static RiskReport rank(Measurements measured, @Nullable Instant changedAt, Tool tool) {
    RiskReport report = new RiskPolicy(measured, changedAt).report(tool);
    return report.withNext(RiskSteps.of(report));
  }

  private boolean isCurrent(MemberOutlook member) {
    return !member.slots().isEmpty() && member.slots().getLast().to().plus(ENOUGH).isAfter(latest);
  }

  private RiskReport report(Tool tool) {
    List<Judged> ranked = members.stream().map(this::judge).sorted(ORDER).toList();
    List<MemberRisk> risks = ranked.stream().map(Judged::risk).toList();
    boolean warns = risks.stream().anyMatch(each -> each.status() == Status.WARNING);
    boolean known =
        risks.size() >= Math.max(1, measured.voters())
            && risks.stream().allMatch(each -> each.status() != Status.UNKNOWN);
    Duration needs =
        ranked.stream()
            // Waiting fills an empty history, but does not make a member's counters readable.
            .filter(each ->
                isCurrent(each.data)
                    || (from.equals(latest) && measured.source() != Measurements.Source.COUNTERS))
            .flatMap(each -> Stream.of(ENOUGH.minus(each.risk.watched()), each.unconfirmed))
            .max(Comparator.naturalOrder())
            .orElse(Duration.ZERO);
    return new RiskReport(
        tool,
        measured.time(),
        warns ? Status.WARNING : known ? Status.OK : Status.UNKNOWN,
        measured.source(),
        from.equals(latest) ? null : from,
        risks,
        sharedStorage(ranked),
        !warns && needs.isPositive() ? needs : null,
        measured.timing(),
        advice(risks, known),
        LoadOutlook.of(measured, ranked.stream().map(Judged::data).toList()),
        List.of());
  }

  private Judged judge(MemberOutlook member) {
    Double times =
        members.stream()
            .filter(peer -> !peer.equals(member) && isCurrent(peer) && isCurrent(member))
            .map(peer -> member.fsyncNanos(0.5) / peer.fsyncNanos(0.5))
            .max(Comparator.naturalOrder())
            .orElse(null);
    MemberRisk.Recurring stalls = member.pattern().recurring(timing, measured.voters());
    Concern concern = isCurrent(member) ? concern(member, stalls, times == null ? 1 : times) : null;
    Duration unconfirmed =
        concern == null && measured.voters() > 1
            ? member.unconfirmed(NEAR_MISS * timing.election().toNanos())
            : Duration.ZERO;
    boolean enough =
        unconfirmed.isZero()
            && member.watched().compareTo(ENOUGH) >= 0
            && member.slots().getLast().to().plus(STALE).isAfter(measured.time());
    return new Judged(
        member,
        new MemberRisk(
            member.name(),
            concern != null ? Status.WARNING : enough ? Status.OK : Status.UNKNOWN,
            concern,
            member.watched(),
            member.slots().isEmpty() ? null : member.slots().getLast().to(),
            member.meanNanos(),
            member.p99Nanos(),
            times,
            stalls,
            member.pattern().past(member.slots()),
            member.trend(concern),
            member.change(),
            member.chart(from, latest)),
        unconfirmed);
  }

  private @Nullable Concern concern(
      MemberOutlook member, MemberRisk.@Nullable Recurring stalls, double timesSlower) {
    StallPattern pattern = member.pattern();
    if (stalls != null
        && measured.voters() > 1
        && pattern.recursFrom(NEAR_MISS * timing.election().toNanos())) {
      return Concern.LONG_STALLS;
    }
    if (stalls != null && stalls.count() >= FREQUENT && pattern.share() >= FREQUENT_SHARE) {
      return Concern.FREQUENT_STALLS;
    }
    double lasting = member.watched().compareTo(LASTING) < 0 ? 0 : member.fsyncNanos(0.25);
    if (lasting >= HARMLESS_NANOS && timesSlower >= 2 && member.hasDoubledFor(LASTING_DECLINE)) {
      return Concern.SLOWER_DISK;
    }
    return lasting >= SLOW_NANOS || (lasting >= SLOW_NANOS / 2 && timesSlower >= 5)
        ? Concern.SLOW_DISK
        : null;
  }

  /** Returns whether all disks are slow, or all stall in most of the first member's bad slots. */
  private static boolean sharedStorage(List<Judged> ranked) {
    if (ranked.size() < 2) {
      return false;
    }
    List<Slot> bad = ranked.getFirst().data.pattern().diskSlots();
    double most = ranked.stream().mapToDouble(each -> each.data.pattern().share()).max().orElse(0);
    return ranked.stream().allMatch(each -> each.risk.concern() == Concern.SLOW_DISK)
        || ranked.stream()
            .map(each -> each.data.pattern())
            .allMatch(each ->
                each.share() > most / 10 && 2 * overlaps(bad, each.diskSlots()) > bad.size());
  }

  /** Counts the slots that overlap one of some others. Both lists are in order. */
  private static int overlaps(List<Slot> slots, List<Slot> others) {
    int count = 0;
    int next = 0;
    for (Slot slot : slots) {
      while (next < others.size() && !others.get(next).to().isAfter(slot.from())) {
        next++;
      }
      count += next < others.size() && others.get(next).from().isBefore(slot.to()) ? 1 : 0;
    }
    return count;
  }

  private @Nullable TimingAdvice advice(List<MemberRisk> risks, boolean known) {
    List<MemberRisk> near =
        risks.stream().filter(each -> each.concern() == Concern.LONG_STALLS).toList();
    if (near.isEmpty()) {
      return known
          ? new TimingAdvice(timing, false, "no stalls of half its length keep coming")
          : null;
    }
    return TimingAdvisor.forLongest(
        near.stream()
            .flatMap(each -> Stream.ofNullable(each.stalls()))
            .mapToLong(MemberRisk.Recurring::longestNanos)
            .max()
            .orElseThrow(),
        near.getFirst().watched().toNanos(),
        timing,
        measured.voters());
  }
}
