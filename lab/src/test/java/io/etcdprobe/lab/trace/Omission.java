package io.etcdprobe.lab.trace;

import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Removes parts from recorded readings, as if they could not be read. The parts are found by
 * reflection, so a new field or metric is covered as soon as a recording has it.
 *
 * <p>A part is a source such as {@code MemberWindow.status}, whose requests are then refused, a
 * nullable field such as {@code LocalReadings.start}, a member's ID, or the name of a metric.
 */
final class Omission {

  private static final ReadError REFUSED = new ReadError(ReadError.Kind.FORBIDDEN, "not allowed");

  private static final ClassValue<RecordComponent[]> COMPONENTS =
      new ClassValue<>() {
        @Override
        protected RecordComponent[] computeValue(Class<?> type) {
          return type.getRecordComponents();
        }
      };

  private final Predicate<String> omitted;
  private final Predicate<MemberWindow> affected;

  /** Consecutive windows share most of their readings. */
  private final Map<Object, Object> done = new IdentityHashMap<>();

  /**
   * Creates an omission.
   *
   * @param omitted is asked about each part that the readings have
   * @param affected selects the members that lose those parts
   */
  Omission(Predicate<String> omitted, Predicate<MemberWindow> affected) {
    this.omitted = omitted;
    this.affected = affected;
  }

  /** Adds the parts that a window has. */
  static void collectParts(List<ClusterWindow> windows, Set<String> parts) {
    Omission none =
        new Omission(
            part -> {
              parts.add(part);
              return false;
            },
            _ -> true);
    windows.forEach(none::from);
  }

  ClusterWindow from(ClusterWindow window) {
    return (ClusterWindow) without(window);
  }

  private Object without(Object value) {
    return switch (value) {
      case MemberWindow member when !affected.test(member) -> member;
      case List<?> list -> list.stream().map(this::without).toList();
      case Record record -> {
        Object known = done.get(record);
        if (known == null) {
          known = record instanceof MetricsReading page ? without(page) : rebuilt(record);
          done.put(record, known);
        }
        yield known;
      }
      default -> value;
    };
  }

  private MetricsReading without(MetricsReading page) {
    return new MetricsReading(
        without(page.values()),
        without(page.byLabel()),
        without(page.histograms()),
        without(page.histogramsByLabel()),
        omitted.test("MetricsReading.serverSeconds") ? null : page.serverSeconds());
  }

  private <T> Map<String, T> without(Map<String, T> families) {
    Map<String, T> kept = new HashMap<>(families);
    kept.keySet().removeIf(omitted);
    return kept;
  }

  private Object rebuilt(Record record) {
    RecordComponent[] components = COMPONENTS.get(record.getClass());
    List<@Nullable Object> values = new ArrayList<>();
    boolean changed = false;
    try {
      for (RecordComponent component : components) {
        Object old = component.getAccessor().invoke(record);
        Object value = old == null ? null : without(component, old);
        changed |= old != null && !old.equals(value);
        values.add(value);
      }
      Class<?>[] types =
          Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
      return changed
          ? record.getClass().getConstructor(types).newInstance(values.toArray())
          : record;
    } catch (ReflectiveOperationException failed) {
      throw new LinkageError(record.getClass().getName(), failed);
    }
  }

  private @Nullable Object without(RecordComponent component, Object value) {
    Class<?> owner = component.getDeclaringRecord();
    String part = owner.getSimpleName() + "." + component.getName();
    if (value instanceof List<?> results
        && !results.isEmpty()
        && results.getFirst() instanceof ReadResult<?>
        && omitted.test(part)) {
      return results.stream().map(each -> ((ReadResult<?>) each).failed(REFUSED)).toList();
    }
    if (part.equals("MemberWindow.id") && omitted.test(part)) {
      return "";
    }
    boolean optional =
        owner != ReadResult.class
            && component.getAnnotatedType().isAnnotationPresent(Nullable.class);
    return optional && omitted.test(part) ? null : without(value);
  }
}
