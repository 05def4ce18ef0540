package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.availability.MemberAvailability;
import io.etcdprobe.core.availability.ServingState;
import io.etcdprobe.core.availability.StopHold;
import io.etcdprobe.core.availability.StopHold.BeforeStop;
import io.etcdprobe.core.member.Buckets;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.watch.window.ClusterWindow;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tells from a member's metrics whether it is back from the stop that a hold was taken for. */
public final class Comeback {

  /**
   * The start time is derived from the node's boot time, which moves when the clock is adjusted.
   */
  private static final Duration JITTER = Duration.ofSeconds(2);

  private Comeback() {}

  /**
   * Returns the state of a member that is about to stop, or null if it runs but has no metrics.
   *
   * @param defragments whether it will only be defragmented
   */
  public static @Nullable BeforeStop before(
      ClusterWindow window, MemberAvailability member, boolean defragments) {
    if (member.service().state() == ServingState.DOWN) {
      return new BeforeStop(Instant.EPOCH, null);
    }
    return present(window, String.valueOf(member.id()))
        .map(now -> defragments ? now : new BeforeStop(now.started(), null))
        .orElse(null);
  }

  /** Returns whether a hold has ended, because its member is back or has left the cluster. */
  public static boolean ended(StopHold hold, ClusterWindow window) {
    BeforeStop before = hold.before();
    if (before == null) {
      return false;
    }
    List<MemberInfo> listed = window.membership().listed();
    boolean removed =
        !listed.isEmpty() && listed.stream().noneMatch(each -> each.id().equals(hold.member()));
    return removed
        || present(window, hold.member()).filter(now -> follows(now, before)).isPresent();
  }

  private static boolean follows(BeforeStop now, BeforeStop before) {
    Long then = before.defragmentations();
    return now.started().isAfter(before.started().plus(JITTER))
        || (then != null && Objects.requireNonNull(now.defragmentations()) > then);
  }

  /** Reads only the latest response, because an earlier one may be from before a stop. */
  private static Optional<BeforeStop> present(ClusterWindow window, String id) {
    return window.members().stream()
        .filter(member -> member.id().equals(id) && !member.metrics().isEmpty())
        .flatMap(member -> Stream.ofNullable(member.metrics().getLast().answer()))
        .filter(page -> !Double.isNaN(page.value(EtcdMetric.PROCESS_START)))
        .map(Comeback::state)
        .findFirst();
  }

  private static BeforeStop state(MetricsReading page) {
    Buckets defragmentations = page.histogram(EtcdMetric.DEFRAG);
    return new BeforeStop(
        Instant.ofEpochSecond((long) page.value(EtcdMetric.PROCESS_START)),
        defragmentations == null ? 0 : defragmentations.count());
  }
}
