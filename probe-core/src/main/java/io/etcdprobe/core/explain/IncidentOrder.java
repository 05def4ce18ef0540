package io.etcdprobe.core.explain;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.explain.Incident.Phase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the incidents that {@code check} and {@code explain} show first (decision 0080). The
 * worst one leads. But if it has just ended and a newer one has the same status, the user probably
 * asks about that one. The worst and the latest incident are always among the first three.
 */
public final class IncidentOrder {

  /** An incident that begins this soon after another one may be its effect. */
  private static final Duration AFTEREFFECTS = Duration.ofMinutes(1);

  private IncidentOrder() {}

  /** Returns the incidents with the leading one first. */
  public static List<Incident> of(List<Incident> incidents) {
    return of(
        incidents.stream().sorted(Incident.WORST_FIRST).toList(),
        each -> each,
        each -> each.phase() == Phase.ONGOING ? Status.WARNING : each.statusAfterward());
  }

  /**
   * Returns entries with the leading one first.
   *
   * @param incident returns an entry's incident, or null if it has none
   * @param present returns the status that an entry gives the cluster now
   */
  public static <T> List<T> of(
      List<T> worstFirst, Function<T, @Nullable Incident> incident, Function<T, Status> present) {
    if (worstFirst.isEmpty()) {
      return worstFirst;
    }
    T lead = worstFirst.getFirst();
    for (T each : worstFirst) {
      if (present.apply(each) == present.apply(lead)
          && replaces(incident.apply(each), incident.apply(lead))) {
        lead = each;
      }
    }
    Stream<T> latest =
        worstFirst.stream()
            .filter(each -> present.apply(each) != Status.OK)
            .max(
                Comparator.comparingLong(each ->
                    Optional.ofNullable(incident.apply(each))
                        .map(dated -> dated.time().fromNanos())
                        .orElse(Long.MIN_VALUE)))
            .stream();
    List<T> all = new ArrayList<>(worstFirst);
    Stream.concat(latest, Stream.of(worstFirst.getFirst(), lead))
        .forEach(each -> {
          all.remove(each);
          all.addFirst(each);
        });
    return all;
  }

  /**
   * Returns whether a newer incident leads instead. Lost data stays first, because it needs a
   * repair.
   */
  private static boolean replaces(@Nullable Incident newer, @Nullable Incident older) {
    return newer != null
        && older != null
        && older.phase() == Phase.JUST_ENDED
        && newer.time().fromNanos() - older.time().toNanos() > AFTEREFFECTS.toNanos()
        && newer.status() == older.status()
        && !older.dataLost();
  }
}
