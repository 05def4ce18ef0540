package io.etcdprobe.core.risk;

import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Contributor;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.watch.history.Fsyncs;
import io.etcdprobe.core.watch.history.PauseCount;
import io.etcdprobe.core.watch.history.RecordedFinding;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What one member did in a short time, in which it neither restarted nor caught up.
 *
 * @param fsyncs its WAL fdatasync calls
 * @param stalls its stalls of any cause
 * @param load the cluster's writes or fdatasync calls per second
 * @param explained a finding that has the process or the reason behind a stall; null if none has
 * @param dated the time in which findings show its stalls; null if none does
 */
public record Slot(
    Instant from,
    Instant to,
    Fsyncs fsyncs,
    List<Stalls> stalls,
    double load,
    @Nullable Finding explained,
    @Nullable Dated dated) {

  /**
   * The time from the first finding about a slot's stalls to the end of the last.
   *
   * @param nanos the shortest stall that one of them reports, in nanoseconds
   */
  public record Dated(Instant from, Instant to, long nanos) {}

  private static final Set<WaitReason> OF_DEVICE =
      Set.of(WaitReason.DISK, WaitReason.DEVICE, WaitReason.BUSY_DEVICE);

  /** Copies the list. */
  public Slot {
    stalls = List.copyOf(stalls);
  }

  double seconds() {
    return Duration.between(from, to).toMillis() / 1e3;
  }

  double stalledSeconds() {
    return stalls.isEmpty() ? 0 : stalls.stream().mapToDouble(Stalls::seconds).sum();
  }

  long longestStallNanos() {
    return stalls.stream().mapToLong(Stalls::nanos).max().orElse(0);
  }

  Slot with(Stalls more) {
    List<Stalls> all = Stream.concat(stalls.stream(), Stream.of(more)).toList();
    return new Slot(from, to, fsyncs, all, load, explained, dated);
  }

  /**
   * Returns a copy with stalls that a finding shows. An fdatasync during such a stall takes as long
   * as the stall, so the calls that are no longer count as those stalls, and not again.
   */
  Slot withFound(Stalls found) {
    Map<Boolean, List<Stalls>> same =
        stalls.stream()
            .collect(
                Collectors.partitioningBy(each ->
                    each.kind() == Stalls.Kind.DISK && each.nanos() <= 1.5 * found.nanos()));
    List<Stalls> inflated = same.getOrDefault(true, List.of());
    List<Stalls> all = new ArrayList<>(same.getOrDefault(false, List.of()));
    inflated.forEach(each -> all.add(new Stalls(found.kind(), each.nanos(), each.count())));
    long counted =
        inflated.stream()
            .filter(each -> each.nanos() >= found.nanos() / 2)
            .mapToLong(Stalls::count)
            .sum();
    if (found.count() > counted) {
      all.add(new Stalls(found.kind(), found.nanos(), found.count() - counted));
    }
    return new Slot(from, to, fsyncs, all, load, explained, dated);
  }

  /** Returns a copy with the pauses that its findings have not shown. Those show the longest. */
  Slot withPauses(PauseCount pauses) {
    long found =
        stalls.stream()
            .filter(each -> each.kind() != Stalls.Kind.DISK)
            .mapToLong(Stalls::count)
            .sum();
    Slot longest = found > 0 ? this : with(new Stalls(Stalls.Kind.PAUSE, pauses.longestNanos(), 1));
    long others = pauses.count() - Math.max(1, found);
    if (others <= 0) {
      return longest;
    }
    double rest = pauses.count() * (double) pauses.meanNanos() - pauses.longestNanos();
    long nanos = Math.max(1, Math.round(rest / (pauses.count() - 1)));
    return longest.with(new Stalls(Stalls.Kind.PAUSE, nanos, others));
  }

  /** Returns a copy with the time of a finding, and with its explanation unless it has one. */
  Slot explainedBy(RecordedFinding found, long nanos) {
    Finding finding = found.finding();
    boolean explains = finding.reason() != null || !finding.contributors().isEmpty();
    Dated both =
        dated == null
            ? new Dated(found.from(), found.to(), nanos)
            : new Dated(
                Collections.min(List.of(dated.from, found.from())),
                Collections.max(List.of(dated.to, found.to())),
                Math.min(dated.nanos, nanos));
    Finding first = explained == null && explains ? finding : explained;
    return new Slot(from, to, fsyncs, stalls, load, first, both);
  }

  /**
   * Returns the seconds from the slot's start until the first and the last of some of its stalls.
   * Findings date them, unless they are too short for one, or are pauses, which often have none.
   */
  double[] during(Stalls some) {
    if (dated == null || some.nanos() < dated.nanos / 2 || some.kind() == Stalls.Kind.PAUSE) {
      return new double[] {0, seconds()};
    }
    return Stream.of(dated.from, dated.to)
        .mapToDouble(
            time -> Math.clamp(Duration.between(from, time).toMillis() / 1e3, 0, seconds()))
        .toArray();
  }

  /** Returns the process or pod behind a stall. */
  Optional<String> culprit() {
    return Optional.ofNullable(explained)
        .flatMap(each -> each.contributors().stream().findFirst())
        .filter(Contributor::identified)
        .map(each -> each.name(Step::name));
  }

  /** Returns the measured reason for a stall, unless that is only the disk itself. */
  Optional<String> reason() {
    return Optional.ofNullable(explained)
        .map(Finding::reason)
        .filter(each -> !OF_DEVICE.contains(each.kind()))
        .map(each -> each.text("etcd"));
  }

  /** Returns the time that some slots cover, in seconds. */
  static double seconds(List<Slot> slots) {
    return slots.stream().mapToDouble(Slot::seconds).sum();
  }

  /** Returns the slots that begin at or after a time, or all if it is null. */
  static List<Slot> since(List<Slot> slots, @Nullable Instant time) {
    return time == null ? slots : slots.stream().filter(each -> !each.from.isBefore(time)).toList();
  }

  /** Returns the slots that have ended at a time. */
  static List<Slot> until(List<Slot> slots, Instant time) {
    return slots.stream().filter(each -> !each.to.isAfter(time)).toList();
  }
}
