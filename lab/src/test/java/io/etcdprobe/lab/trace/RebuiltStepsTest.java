package io.etcdprobe.lab.trace;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.stall.WaitDetail;
import io.etcdprobe.core.common.storage.StorageStack;
import io.etcdprobe.core.common.text.Argument;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.watch.window.WatchReadings;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Guards the list of readings that {@link StepsComparison} relies on. */
class RebuiltStepsTest {

  /** Add a new place to {@link NodeSample#replacePlaces} before you add it here. */
  @Test
  void knowsEachReadingThatCanCarryAStepOrAValueForOne() {
    Set<String> found = new TreeSet<>();
    collect(WatchReadings.class, "", found, new HashSet<>());

    assertThat(found)
        .containsExactly(
            "MemberMemory.limit",
            "MemberMemory.swap",
            "TargetWarning.advice",
            "Volume.stack",
            "Wait.detail");
  }

  private static void collect(Type type, String place, Set<String> found, Set<Type> seen) {
    if (Set.<Type>of(Step.class, Argument.class, WaitDetail.class, StorageStack.class)
        .contains(type)) {
      found.add(place);
    } else if (type instanceof ParameterizedType generic) {
      Stream.of(generic.getActualTypeArguments())
          .forEach(each -> collect(each, place, found, seen));
    } else if (type instanceof Class<?> plain && plain.isRecord() && seen.add(plain)) {
      for (RecordComponent each : plain.getRecordComponents()) {
        collect(each.getGenericType(), plain.getSimpleName() + "." + each.getName(), found, seen);
      }
    }
  }
}
