package io.etcdprobe.core.watch.rule.process;

import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.common.storage.Headroom;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Remedies;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.Growth;
import io.etcdprobe.core.watch.fact.Supplies;
import io.etcdprobe.core.watch.rule.Rule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.Level;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reports what is nearly used up, or will be at its present rate. {@code QuotaRule} does so for the
 * quota.
 */
public final class HeadroomRule implements Rule {

  /** A forecast uses readings that are at least this far apart. */
  private static final long SPACING_NANOS = 9 * Lookback.SECOND;

  /** The same while a volume is nearly full. */
  private static final long TIGHT_SPACING_NANOS = Lookback.SECOND / 2;

  /**
   * After a start or a rise in load, etcd's memory, its connections and the kernel's tables grow
   * for minutes and then level off. So a forecast of them reaches only this far.
   */
  private static final double PROCESS_HORIZON_SECONDS = 900;

  /** A forecast within this time is a warning, however much is free. */
  private static final double SOON_SECONDS = 900;

  /** A member has one finding for each cause, which must be about what runs out first. */
  private static final Comparator<Suspicion> URGENCY =
      Ranked.by(Suspicion::severity)
          .thenComparing(each -> Measure.TABLE_FULL.isIn(each.evidence()))
          .thenComparing(Suspicion::measured)
          .thenComparing(each -> Measure.SECONDS_UNTIL_FULL.isIn(each.evidence()))
          .thenComparingDouble(each -> -Measure.SECONDS_UNTIL_FULL.of(each.evidence()));

  private record Reading(long nanos, Headroom room) implements Level {
    @Override
    public double used() {
      return room.used();
    }
  }

  @Override
  public List<Suspicion> suspect(Facts facts) {
    long now = facts.window().nowNanos();
    List<Suspicion> found = new ArrayList<>();
    for (MemberWindow member : facts.window().members()) {
      Stream<Suspicion> filling =
          Stream.concat(
                  series(
                      Stream.concat(member.local().trend().stream(), member.local().host().stream())
                          .toList(),
                      Supplies::of,
                      now),
                  series(member.metrics(), Supplies::of, now))
              .flatMap(series -> judge(member, series).stream());
      Stream.concat(new FullTables(member, facts.window()).find(), filling)
          .collect(
              Collectors.toMap(
                  Suspicion::cause, each -> each, BinaryOperator.maxBy(URGENCY), TreeMap::new))
          .forEach((_, worst) -> found.add(worst));
    }
    return found;
  }

  /** Returns the readings of each supply that the member has now, oldest first. */
  private static <T> Stream<List<Reading>> series(
      List<ReadResult<T>> results, Function<T, List<Headroom>> supplies, long now) {
    T latest = Lookback.fresh(results, now);
    if (latest == null) {
      return Stream.empty();
    }
    List<Headroom> present = supplies.apply(latest);
    long spacing = present.stream().anyMatch(Headroom::tight) ? TIGHT_SPACING_NANOS : SPACING_NANOS;
    List<Reading> all = new ArrayList<>();
    for (ReadResult<T> result : results.reversed()) {
      T answer = result.answer();
      if (answer != null && (all.isEmpty() || all.getLast().nanos - result.endNanos() >= spacing)) {
        supplies.apply(answer).forEach(room -> all.add(new Reading(result.endNanos(), room)));
      }
    }
    return present.stream()
        .map(room ->
            all.reversed().stream()
                .filter(
                    each -> each.room.kind() == room.kind() && each.room.name().equals(room.name()))
                .toList());
  }

  private static Optional<Suspicion> judge(MemberWindow member, List<Reading> series) {
    Headroom room = series.getLast().room;
    boolean levelsOff =
        room.kind() == Headroom.Kind.MEMORY
            || room.kind() == Headroom.Kind.DESCRIPTORS
            || isTable(room);
    Optional<Growth> growth =
        Growth.of(series, room.free())
            .or(() -> room.tight() ? Growth.brief(series, room.free()) : Optional.empty())
            .filter(each ->
                room.free() > 0 && (!levelsOff || each.secondsLeft() < PROCESS_HORIZON_SECONDS));
    return Stream.concat(
            Stream.of(Severity.WARNING, Severity.CRITICAL)
                .filter(each -> each.status() == room.status()),
            growth.map(each -> severity(each, room)).stream())
        .max(Ranked.order())
        .map(severity ->
            describe(member, room, severity)
                .after(severity == Severity.CRITICAL && !levelsOff ? 0 : Thresholds.LASTING_NANOS))
        .map(level -> growth.map(each -> withForecast(level, room, each)).orElse(level));
  }

  /**
   * A burst of writes looks like steady growth for minutes. So while most of the room is free, a
   * distant forecast is only a note. Lasting growth still warns after half of its time.
   */
  private static Severity severity(Growth growth, Headroom room) {
    if (isTable(room)) {
      return room.kind() == Headroom.Kind.TABLE ? Severity.WARNING : Severity.INFO;
    }
    if (growth.imminent()) {
      return Severity.CRITICAL;
    }
    return room.free() > room.used() && growth.secondsLeft() >= SOON_SECONDS
        ? Severity.INFO
        : Severity.WARNING;
  }

  private static boolean isTable(Headroom room) {
    return room.kind() == Headroom.Kind.TABLE || room.kind() == Headroom.Kind.OVERCOUNTED_TABLE;
  }

  private static Suspicion describe(MemberWindow member, Headroom room, Severity severity) {
    Suspicion found =
        switch (room.kind()) {
          case SPACE, DATABASE_SPACE ->
              Suspicion.of(member, Cause.DISK_FULL, severity)
                  .evidence(Measure.VOLUME_FREE_BYTES, room.free(), "statvfs")
                  .evidence("volume_size_bytes", room.limit(), "statvfs");
          case INODES ->
              Suspicion.of(member, Cause.DISK_FULL, severity)
                  .evidence(Measure.VOLUME_FREE_INODES, room.free(), "statvfs");
          case POOL_DATA, POOL_METADATA ->
              Suspicion.of(member, Cause.POOL_FULL, severity)
                  .evidence("pool_free_bytes", room.free(), "dmsetup")
                  .evidence("pool_size_bytes", room.limit(), "dmsetup");
          case MEMORY ->
              Suspicion.of(member, Cause.MEMORY_LIMIT, severity)
                  .evidence("memory_held_bytes", room.used(), "memory.stat")
                  .evidence("memory_limit_bytes", room.limit(), "memory.stat");
          case DESCRIPTORS ->
              Suspicion.of(member, Cause.OPEN_FILES, severity)
                  .evidence("open_descriptors", room.used(), EtcdMetric.DESCRIPTORS)
                  .evidence("descriptor_limit", room.limit(), EtcdMetric.DESCRIPTOR_LIMIT);
          case TABLE, OVERCOUNTED_TABLE ->
              Suspicion.of(member, Cause.KERNEL_TABLE, severity)
                  .evidence("table_used", room.used(), "/proc")
                  .evidence("table_limit", room.limit(), "/proc");
        };
    Suspicion described =
        found
            .text(room.text())
            .advice(
                room.steps().isEmpty() ? found.advice() : Remedies.on(member.name(), room.steps()));
    // A table that still has room explains no other problem.
    return isTable(room) ? described : described.asMeasured();
  }

  private static Suspicion withForecast(Suspicion level, Headroom room, Growth growth) {
    String source = level.evidence().getFirst().source();
    Suspicion found =
        level
            .text(
                "%s. It %s (%s per minute)"
                    .formatted(level.text(), growth.text(), room.amount(60 * growth.perSecond())))
            .evidence(Measure.SECONDS_UNTIL_FULL, growth.secondsLeft(), source)
            .evidence(Measure.TREND_SECONDS, growth.overNanos() / 1e9, source);
    return switch (room.kind()) {
      case SPACE, DATABASE_SPACE, POOL_DATA ->
          found.evidence(Measure.FILL_BYTES_PER_SECOND, growth.perSecond(), source);
      case INODES, POOL_METADATA, MEMORY, DESCRIPTORS, TABLE, OVERCOUNTED_TABLE -> found;
    };
  }
}
