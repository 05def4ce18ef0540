package io.etcdprobe.cli;

import static java.util.stream.Collectors.joining;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.disk.DiskObserver;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.fsync.disk.DiskOptions;
import io.etcdprobe.fsync.disk.DiskRun;
import io.etcdprobe.logs.risk.RiskQuery;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.engine.ClusterProbe;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Lists the types and members of the API that docs/reference/java-api.md describes. */
final class JavaApi {

  /** The types that the page and the examples use. All their public methods and fields count. */
  private static final List<Class<?>> ENTRY_POINTS =
      List.of(
          DiskRun.class,
          DiskOptions.class,
          DiskObserver.class,
          DiskReport.class,
          ElectionTiming.class,
          ClusterProbe.class,
          ClusterProbe.Builder.class,
          Access.class,
          RiskQuery.class,
          WatchReport.class,
          Finding.class,
          Cause.class,
          ProbeException.class);

  /** The records that callers create. Results gain components, so their constructors change. */
  private static final List<Class<?>> INPUTS =
      List.of(DiskOptions.class, ElectionTiming.class, Access.class, RiskQuery.class);

  private final Set<String> names = new HashSet<>();

  private JavaApi() {}

  /** Returns the entry points' members, and the components of all records that they lead to. */
  static Set<String> names() {
    JavaApi api = new JavaApi();
    ENTRY_POINTS.forEach(api::addType);
    for (Class<?> input : INPUTS) {
      for (Constructor<?> constructor : input.getConstructors()) {
        api.names.add(name(input) + parameters(constructor));
      }
    }
    return api.names;
  }

  private void addType(Type type) {
    if (type instanceof ParameterizedType generic) {
      Stream.of(generic.getActualTypeArguments()).forEach(this::addType);
      addType(generic.getRawType());
    } else if (type instanceof Class<?> plain && isApi(plain) && names.add(name(plain))) {
      addMembers(plain);
    }
  }

  private static boolean isApi(Class<?> type) {
    return ENTRY_POINTS.contains(type)
        || (type.getName().startsWith("io.etcdprobe.")
            && (type.isRecord() || type.isEnum() || type.isSealed()));
  }

  private void addMembers(Class<?> type) {
    boolean entryPoint = ENTRY_POINTS.contains(type);
    for (Field field : type.getFields()) {
      if (entryPoint || field.isEnumConstant()) {
        names.add(name(type) + "." + field.getName());
      }
    }
    if (entryPoint) {
      Stream.of(type.getDeclaredMethods())
          .filter(method -> Modifier.isPublic(method.getModifiers()) && !method.isSynthetic())
          .filter(method -> !method.getName().matches("equals|hashCode|toString"))
          .forEach(this::addMethod);
    } else if (type.isRecord()) {
      Stream.of(type.getRecordComponents())
          .map(RecordComponent::getAccessor)
          .forEach(this::addMethod);
    } else if (type.isSealed()) {
      Stream.of(type.getPermittedSubclasses()).forEach(this::addType);
    }
  }

  private void addMethod(Method method) {
    names.add(
        "%s.%s%s: %s"
            .formatted(
                name(method.getDeclaringClass()),
                method.getName(),
                parameters(method),
                simple(method.getGenericReturnType())));
    addType(method.getGenericReturnType());
    Stream.of(method.getGenericParameterTypes()).forEach(this::addType);
  }

  private static String name(Class<?> type) {
    return "java " + type.getName().replace("io.etcdprobe.", "").replace('$', '.');
  }

  private static String parameters(Executable executable) {
    return Stream.of(executable.getGenericParameterTypes())
        .map(JavaApi::simple)
        .collect(joining(", ", "(", ")"));
  }

  private static String simple(Type type) {
    return type.getTypeName().replaceAll("\\b[a-z]\\w*\\.", "").replace('$', '.');
  }
}
