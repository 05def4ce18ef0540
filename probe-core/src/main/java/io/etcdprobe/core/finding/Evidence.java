package io.etcdprobe.core.finding;

import com.fasterxml.jackson.databind.util.StdConverter;
import io.etcdprobe.core.common.json.MaybeUnknown;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A measured value that supports a finding.
 *
 * @param key the JSON name, in snake case and with the unit, such as {@code slowest_fsync_seconds}
 * @param value the value, which may be negative or not finite
 * @param source the metric, endpoint or call that the value comes from
 */
public record Evidence(String key, double value, String source) {

  /** The evidence that comes from the time that our requests took. */
  private static final Set<Measure> TIMED =
      Set.of(
          Measure.LONGEST_REQUEST_SECONDS,
          Measure.PAUSE_SECONDS,
          Measure.SILENT_SECONDS,
          Measure.UNREACHED_SECONDS,
          Measure.UNANSWERED_SECONDS,
          Measure.MEDIAN_LATENESS_SECONDS,
          Measure.MEDIAN_LINEARIZABLE_READ_SECONDS);

  /** Returns whether evidence rests on our own timing. The member itself counts late heartbeats. */
  public static boolean timed(List<Evidence> evidence) {
    return TIMED.stream().anyMatch(each -> each.isIn(evidence))
        && Measure.LATE_HEARTBEATS.of(evidence) <= 0;
  }

  /** Returns the longest time in the evidence that our requests took, in nanoseconds, or 0. */
  public static long waitNanos(List<Evidence> evidence) {
    return Math.round(1e9 * TIMED.stream().mapToDouble(each -> each.of(evidence)).max().orElse(0));
  }

  /** Creates evidence that decisions depend on. */
  public Evidence(Measure measure, double value, String source) {
    this(measure.key(), value, source);
  }

  /**
   * The JSON form of a piece of evidence, which is stored under its key.
   *
   * @param value the value, which may be negative; null if it is not finite
   * @param source the metric, endpoint or call that the value comes from
   */
  public record Value(@MaybeUnknown double value, String source) {}

  /**
   * Converts a list of evidence to a map by key, in the order of the list. If a key occurs twice,
   * the first entry wins.
   */
  static final class ToMap extends StdConverter<List<Evidence>, Map<String, Value>> {
    @Override
    public Map<String, Value> convert(List<Evidence> list) {
      Map<String, Value> map = new LinkedHashMap<>();
      list.forEach(each -> map.putIfAbsent(each.key, new Value(each.value, each.source)));
      return map;
    }
  }

  static final class FromMap extends StdConverter<Map<String, Value>, List<Evidence>> {
    @Override
    public List<Evidence> convert(Map<String, Value> map) {
      List<Evidence> list = new ArrayList<>();
      map.forEach((key, each) -> list.add(new Evidence(key, each.value, each.source)));
      return list;
    }
  }
}
