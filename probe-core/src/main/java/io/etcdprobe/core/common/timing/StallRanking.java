package io.etcdprobe.core.common.timing;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.text.Step;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Compares candidates for the leadership by the longest of their stalls that keep coming. A
 * difference of less than one heartbeat interval does not count.
 *
 * @param stallNanos the stalls in nanoseconds, by member name. A missing member has no known stall
 * @param heartbeatNanos the heartbeat interval, in nanoseconds
 */
public record StallRanking(Map<String, Long> stallNanos, long heartbeatNanos) {

  /** Prefers no member. */
  public static final StallRanking NONE =
      new StallRanking(Map.of(), ElectionTiming.DEFAULT.heartbeatNanos());

  /** Copies the map. */
  public StallRanking {
    stallNanos = Map.copyOf(stallNanos);
  }

  /** Returns the candidates with the best record, in their order. */
  public <T> List<T> best(List<T> candidates, Function<T, String> name) {
    long least = candidates.stream().map(name).mapToLong(this::stall).min().orElse(0);
    return candidates.stream()
        .filter(each -> stall(name.apply(each)) - least < heartbeatNanos)
        .toList();
  }

  /**
   * Returns why {@link #best} leaves candidates out, such as "m2 keeps stalling for up to 700ms".
   * Returns an empty string if it leaves none out.
   */
  public <T> String reason(List<T> candidates, Function<T, String> name) {
    List<T> best = best(candidates, name);
    return candidates.stream()
        .filter(each -> !best.contains(each))
        .map(name)
        .map(each -> Step.name(each) + " keeps stalling for up to " + ValueText.nanos(stall(each)))
        .collect(Collectors.joining(" and "));
  }

  private long stall(String member) {
    return stallNanos.getOrDefault(member, 0L);
  }
}
