package io.etcdprobe.core.watch.rule.database;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.Alarm;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.StatusReading;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.Growth;
import io.etcdprobe.core.watch.fact.QuotaForecast;
import io.etcdprobe.core.watch.fact.RaisedAlarms;
import io.etcdprobe.core.watch.rule.ClusterSteps;
import io.etcdprobe.core.watch.rule.Rule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.space.SpaceAdvice;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reports a nearly full quota, alarms and fragmentation. The thresholds come from etcd's alerts.
 * One alert fires at 95% of the quota. Another fires at 50% fragmentation if at least 100 MB are in
 * use. This rule also gives an earlier warning about the quota.
 */
public final class QuotaRule implements Rule {
  /**
   * How long a status response stays valid. This is about twice the longest interval between status
   * requests.
   */
  private static final long STATUS_HOLDS_NANOS = 65 * Lookback.SECOND;

  /**
   * The delay before database growth is reported. During this delay, the probe uses an etcd watch
   * to find out which keys are written. The delay can be short, because the growth has already been
   * observed for a longer time.
   */
  private static final long GROWS_AFTER_NANOS = 3 * Lookback.SECOND;

  /**
   * The fraction of the quota at which the Prometheus alert etcdDatabaseQuotaLowSpace fires (etcd
   * mixin).
   */
  private static final double FULL = 0.95;

  /**
   * How many bytes of the quota the largest put needs, with the default {@code
   * --max-request-bytes}. A put needs the size of its key and value plus 256 bytes
   * (server/storage/quota.go). For each request, etcd adds the request's size to the size of the
   * database file, including free pages. It raises NOSPACE if the sum reaches the quota.
   */
  private static final double LARGEST_WRITE = 1.5 * 1024 * 1024 + 256;

  /**
   * {@code FRAGMENTED} and {@code WORTH_DEFRAGMENTING} are the thresholds of the alert
   * etcdDatabaseHighFragmentationRatio in the etcd mixin.
   */
  private static final double FRAGMENTED = 0.5;

  private static final double WORTH_DEFRAGMENTING = 100 * 1024 * 1024;

  @Override
  public List<Suspicion> suspect(Facts facts) {
    ClusterWindow cluster = facts.window();
    List<Suspicion> suspicions = new ArrayList<>();
    Map<String, Space> spaces = new LinkedHashMap<>();
    double largest =
        cluster.members().stream()
            .flatMap(member -> Stream.ofNullable(Lookback.last(member.metrics())))
            .mapToDouble(MetricsReading::quotaBytes)
            .filter(Double::isFinite)
            .max()
            .orElse(0);
    for (MemberWindow member : cluster.members()) {
      MetricsReading metrics = Lookback.fresh(member.metrics(), cluster.nowNanos());
      StatusReading status = metrics == null ? recentStatus(member, cluster) : null;
      if (metrics != null) {
        Space space = Space.of(metrics, largest);
        spaces.put(member.id(), space);
        space(
            member,
            space,
            QuotaForecast.of(member.sizes(), space.quota()).orElse(null),
            suspicions);
      } else if (status != null) {
        Space space = Space.of(status, largest);
        spaces.put(member.id(), space);
        space(member, space, null, suspicions);
      }
    }
    // NOSPACE returns as long as any member is full, whichever member raised it.
    Optional<Map.Entry<String, Space>> fullest =
        spaces.entrySet().stream()
            .filter(each -> each.getValue().size() > 0)
            .max(
                Map.Entry.comparingByValue(
                    Comparator.comparingDouble((Space space) -> space.size() / space.quota())
                        .thenComparingDouble(Space::size)));
    List<Evidence> sizes = fullest.map(each -> each.getValue().evidence(null)).orElse(List.of());
    // If its quota is smaller than the others, the step must restart that member and no other.
    Optional<Alarm> ofSmallest =
        fullest
            .filter(each -> each.getValue().quota() < largest)
            .map(each -> new Alarm(each.getKey(), Alarm.NOSPACE));
    RaisedAlarms.of(cluster)
        .forEach((raised, source) -> {
          Alarm alarm = raised.type().equals(Alarm.NOSPACE) ? ofSmallest.orElse(raised) : raised;
          suspicions.add(alarm(alarm, source, sizes, cluster));
        });
    return suspicions;
  }

  /**
   * The size of a database and its quota, in bytes.
   *
   * @param quota infinite if there is no quota or it is unknown
   * @param sizeSource the metric or request that {@code size} came from. Likewise, {@code
   *     inUseSource} and {@code quotaSource} tell where {@code inUse} and {@code quota} came from
   */
  private record Space(
      double size,
      double inUse,
      double quota,
      double largestQuota,
      String sizeSource,
      String inUseSource,
      String quotaSource) {

    /** Returns the evidence from which {@link SpaceAdvice} chooses the steps. */
    List<Evidence> evidence(@Nullable Growth growth) {
      List<Evidence> all = new ArrayList<>();
      all.add(new Evidence(Measure.DB_BYTES, size, sizeSource));
      all.add(new Evidence(Measure.DB_IN_USE_BYTES, inUse, inUseSource));
      all.add(new Evidence(Measure.QUOTA_BYTES, quota, quotaSource));
      if (largestQuota > quota) {
        all.add(new Evidence(Measure.LARGEST_QUOTA_BYTES, largestQuota, EtcdMetric.QUOTA));
      }
      if (growth != null) {
        all.add(new Evidence(Measure.GROWTH_BYTES_PER_SECOND, growth.perSecond(), inUseSource));
      }
      return all;
    }

    static Space of(MetricsReading metrics, double largestQuota) {
      return new Space(
          metrics.value(EtcdMetric.DB_SIZE),
          metrics.value(EtcdMetric.DB_IN_USE),
          metrics.quotaBytes(),
          largestQuota,
          EtcdMetric.DB_SIZE,
          EtcdMetric.DB_IN_USE,
          EtcdMetric.QUOTA);
    }

    /**
     * Returns the sizes from a status response. Since etcd 3.6, that response also includes the
     * quota.
     */
    static Space of(StatusReading status, double largestQuota) {
      Long quota = status.quotaBytes();
      String source = "Maintenance.Status";
      return new Space(
          status.dbBytes(),
          status.dbInUseBytes() > 0 ? status.dbInUseBytes() : Double.NaN,
          quota == null ? Double.POSITIVE_INFINITY : quota,
          largestQuota,
          source,
          source,
          source);
    }
  }

  /**
   * Returns the member's latest status response, or null if that response is too old. It is used
   * when the member serves no metrics. The maximum age is high, because the probe rarely requests
   * the status.
   */
  private static @Nullable StatusReading recentStatus(MemberWindow member, ClusterWindow cluster) {
    List<StatusReading> answers =
        Lookback.responses(member.status(), cluster.nowNanos(), STATUS_HOLDS_NANOS);
    return answers.isEmpty() ? null : answers.getLast();
  }

  /**
   * Checks a member's quota, database growth and fragmentation, and adds any problems to {@code
   * suspicions}.
   *
   * @param growth the forecast of when the quota will be reached; null if there is no sign that it
   *     will be reached
   */
  private static void space(
      MemberWindow member, Space space, @Nullable Growth growth, List<Suspicion> suspicions) {
    double size = space.size();
    double inUse = space.inUse();
    double fraction = size / space.quota();
    boolean oneWriteLeft = size + LARGEST_WRITE >= space.quota();
    boolean nearlyFull = fraction >= Thresholds.QUOTA_RATIO || oneWriteLeft;
    if (nearlyFull) {
      List<Evidence> evidence = space.evidence(growth);
      suspicions.add(
          Suspicion.of(
                  member,
                  Cause.QUOTA,
                  fraction >= FULL || imminent(growth) ? Severity.CRITICAL : Severity.WARNING)
              .text(
                  "the database is at %s of its %s quota%s%s"
                      .formatted(
                          ValueText.percent(fraction),
                          ValueText.bytes(space.quota()),
                          inUse > 0 ? " (" + ValueText.bytes(inUse) + " in use)" : "",
                          oneWriteLeft && fraction < 1
                              ? ", and one write of "
                                  + ValueText.bytes(space.quota() - size)
                                  + " would fill it"
                              : growth == null ? "" : ", and " + growth.text()))
              .evidence(evidence)
              .advice(SpaceAdvice.of(member.name(), evidence).steps())
              .after(Thresholds.LASTING_NANOS));
    }
    if (!nearlyFull && growth != null && growth.secondsLeft() < Growth.HORIZON_SECONDS) {
      suspicions.add(growing(member, space, growth));
    }
    if (inUse / size < FRAGMENTED && inUse > WORTH_DEFRAGMENTING) {
      suspicions.add(
          Suspicion.of(member, Cause.FRAGMENTATION, Severity.INFO)
              .text(
                  ValueText.percent(1 - inUse / size)
                      + " of the "
                      + ValueText.bytes(size)
                      + " database file is unused")
              .advice(
                  Step.run(
                      "Defragment at a quiet time, because each member pauses in turn",
                      "sudo etcd-probe defrag"))
              .evidence(Measure.DB_BYTES, size, space.sizeSource())
              .evidence(Measure.DB_IN_USE_BYTES, inUse, space.inUseSource())
              .after(Thresholds.LONG_WINDOW_NANOS));
    }
  }

  /**
   * Returns whether writes are about to fail, because the database will reach its quota within
   * seconds.
   */
  private static boolean imminent(@Nullable Growth growth) {
    return growth != null && growth.imminent();
  }

  private static Suspicion growing(MemberWindow member, Space space, Growth growth) {
    return Suspicion.of(
            member,
            Cause.QUOTA,
            growth.imminent()
                ? Severity.CRITICAL
                : growth.secondsLeft() < Thresholds.FULL_SOON_SECONDS
                    ? Severity.WARNING
                    : Severity.INFO)
        .text(
            "the database grows by "
                + ValueText.bytes(growth.perSecond())
                + "/s, and "
                + growth.text())
        .evidence(space.evidence(growth))
        .evidence(Measure.SECONDS_UNTIL_QUOTA, growth.secondsLeft(), space.inUseSource())
        .advice(SpaceAdvice.of(member.name(), space.evidence(growth)).steps())
        .after(GROWS_AFTER_NANOS);
  }

  /**
   * Creates the {@link Suspicion} for an alarm. An alarm affects the whole cluster. It stays until
   * it is disarmed, even if the member that raised it has left.
   *
   * <p>A CORRUPT alarm names a member, but this method does not blame that member. The alarm proves
   * only that the member and the leader have different data. The leader may be the corrupt one.
   */
  private static Suspicion alarm(
      Alarm alarm, String source, List<Evidence> sizes, ClusterWindow cluster) {
    boolean space = alarm.type().equals(Alarm.NOSPACE);
    List<Evidence> evidence = new ArrayList<>();
    evidence.add(new Evidence(Alarm.evidenceKey(alarm.type()), 1, source));
    evidence.addAll(space ? sizes : List.of());
    return Suspicion.of(
            space ? member(alarm, cluster) : Finding.CLUSTER, Cause.ALARM, Severity.CRITICAL)
        .asMeasured()
        .text(
            "the %s alarm is raised%s"
                .formatted(
                    alarm.type(),
                    space
                        ? " because the database reached its quota" + size(alarm, cluster)
                        : " because the members' data differs"))
        .evidence(evidence)
        .advice(
            space
                ? SpaceAdvice.of(member(alarm, cluster), evidence).steps()
                : List.of(
                    ClusterSteps.etcdctl(
                        "Compare the members", cluster, "endpoint hashkv --cluster"),
                    ClusterSteps.etcdctl(
                        "Replace the one that differs, then disarm the alarm",
                        cluster,
                        "alarm disarm")));
  }

  /** Returns the current size and quota of the member that raised the alarm; empty if unknown. */
  private static String size(Alarm alarm, ClusterWindow cluster) {
    return cluster.members().stream()
        .filter(member -> member.id().equals(alarm.memberId()))
        .flatMap(member -> Stream.ofNullable(Lookback.fresh(member.metrics(), cluster.nowNanos())))
        .map(page -> Space.of(page, 0))
        .filter(space -> Double.isFinite(space.size() + space.quota()))
        .findFirst()
        .map(space ->
            " (now %s of %s%s)"
                .formatted(
                    ValueText.bytes(space.size()),
                    ValueText.bytes(space.quota()),
                    space.inUse() > 0 ? ", " + ValueText.bytes(space.inUse()) + " in use" : ""))
        .orElse("");
  }

  private static String member(Alarm alarm, ClusterWindow cluster) {
    boolean listed =
        !alarm.memberId().isEmpty()
            && Stream.concat(
                    cluster.members().stream().map(MemberWindow::id),
                    cluster.membership().unwatched().stream().map(MemberInfo::id))
                .anyMatch(alarm.memberId()::equals);
    return listed ? cluster.displayName(alarm.memberId()) : Finding.CLUSTER;
  }
}
