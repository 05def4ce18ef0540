package io.etcdprobe.watch.trace;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.etcdprobe.core.common.installation.ControlPlane;
import io.etcdprobe.core.common.installation.FlagFile;
import io.etcdprobe.core.common.installation.Shell;
import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.latency.LatencyRecorder;
import io.etcdprobe.core.common.text.Argument;
import io.etcdprobe.core.common.text.Argument.Trusted;
import io.etcdprobe.core.common.text.Argument.Untrusted;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.common.text.Where;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.member.Buckets;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.watch.client.access.Access;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Provides the codecs that store values in a trace file. They cover numbers, text and the few
 * measurement types that are not Java records.
 */
final class ValueCodecs {

  /**
   * An etcd histogram in its stored form. It maps each bucket's upper bound to the number of events
   * in that bucket.
   */
  record BucketCounts(Map<String, Long> buckets, double sum) {

    static BucketCounts of(Buckets histogram) {
      Map<String, Long> buckets = new HashMap<>();
      histogram.counts().forEach((bound, count) -> buckets.put(bound.toString(), count));
      return new BucketCounts(buckets, histogram.sum());
    }

    Buckets restore() {
      SortedMap<Double, Long> sorted = new TreeMap<>();
      buckets.forEach((bound, count) -> sorted.put(Double.valueOf(bound), count));
      double[] bounds = new double[sorted.size()];
      long[] cumulative = new long[bounds.length];
      int i = 0;
      for (Map.Entry<Double, Long> bucket : sorted.entrySet()) {
        bounds[i] = bucket.getKey();
        cumulative[i] = bucket.getValue() + (i == 0 ? 0 : cumulative[i - 1]);
        i++;
      }
      return Buckets.of(bounds, cumulative, sum);
    }
  }

  private ValueCodecs() {}

  /**
   * Returns the codec for a class, or null if it needs no special one. See {@link Codec#of} for the
   * parameters.
   */
  static @Nullable Codec of(Class<?> type, boolean nanos) {
    Codec whole = new Whole(1, null);
    if (type == long.class || type == Long.class) {
      return new Whole(nanos ? 1000 : 1, type.isPrimitive() ? Long.valueOf(0) : null);
    } else if (type == int.class || type == Integer.class) {
      return new Converted<>(
          Integer.class,
          Integer::longValue,
          Long::intValue,
          whole,
          type.isPrimitive() ? Integer.valueOf(0) : null);
    } else if (type == double.class || type == Double.class) {
      return new Decimal(type.isPrimitive() ? Double.valueOf(0) : null);
    } else if (type == boolean.class || type == Boolean.class) {
      return new Flag();
    } else if (type == String.class) {
      return new Text();
    } else if (type.isEnum()) {
      return new Constant(type);
    } else if (type == Duration.class) {
      return new Converted<>(Duration.class, Duration::toMillis, Duration::ofMillis, whole, null);
    } else if (type == Instant.class) {
      return new Converted<>(
          Instant.class,
          // A hold in an unknown format lasts until Instant.MAX.
          time ->
              time.equals(Instant.MAX)
                  ? Long.MAX_VALUE
                  : ChronoUnit.MICROS.between(Instant.EPOCH, time),
          micros ->
              micros == Long.MAX_VALUE
                  ? Instant.MAX
                  : Instant.EPOCH.plus(micros, ChronoUnit.MICROS),
          whole,
          null);
    } else if (type == Where.class) {
      return new Converted<>(
          Where.class, ValueCodecs::stored, ValueCodecs::where, new Text(), null);
    } else if (type == ReadError.class) {
      return new Converted<>(
          ReadError.class,
          StoredError::of,
          StoredError::restore,
          new RecordCodec(StoredError.class),
          null);
    } else if (type == Buckets.class) {
      return new Converted<>(
          Buckets.class,
          BucketCounts::of,
          BucketCounts::restore,
          new RecordCodec(BucketCounts.class),
          null);
    } else if (type == LatencyProfile.class) {
      return new Converted<>(
          LatencyProfile.class,
          ValueCodecs::counts,
          ValueCodecs::profile,
          new MapCodec(whole),
          null);
    } else if (type == Path.class) {
      return new Converted<>(Path.class, Path::toString, Path::of, new Text(), null);
    } else if (type == URI.class) {
      return new Converted<>(URI.class, URI::toString, URI::create, new Text(), null);
    } else if (type == Access.class) {
      return new Converted<>(
          Access.class,
          StoredAccess::of,
          StoredAccess::restore,
          new RecordCodec(StoredAccess.class),
          null);
    } else if (type == Shell.class) {
      return new Converted<>(
          Shell.class,
          StoredShell::of,
          StoredShell::restore,
          new RecordCodec(StoredShell.class),
          null);
    } else if (type == Argument.class) {
      return new Converted<>(
          Argument.class, ValueCodecs::stored, ValueCodecs::argument, new Text(), new Trusted(""));
    } else if (type == FlagFile.class) {
      return new Converted<>(
          FlagFile.class, FlagFile::withoutValues, file -> file, new RecordCodec(type), null);
    } else if (type == WatchReport.class || type == History.class || type == DiskReport.class) {
      return new DocumentCodec(type);
    }
    return null;
  }

  /** Returns the codec for a set or an optional value, which is stored as a list. */
  static Codec asList(Class<?> type, Codec element) {
    Codec list = new ListCodec(element);
    return type == Set.class
        ? new Converted<Object, List<?>>(
            Object.class,
            set -> ((Set<?>) set).stream().sorted().toList(),
            Set::copyOf,
            list,
            Set.of())
        : new Converted<Object, List<?>>(
            Object.class,
            value -> ((Optional<?>) value).stream().toList(),
            values -> values.stream().findFirst(),
            list,
            Optional.empty());
  }

  /** The names of the certificate files, without the user and the password. */
  record StoredAccess(
      @Nullable Path trustedCa,
      @Nullable Path certificate,
      @Nullable Path key,
      @Nullable String serverName) {

    static StoredAccess of(Access access) {
      return new StoredAccess(
          access.trustedCa(), access.certificate(), access.key(), access.serverName());
    }

    Access restore() {
      return new Access(trustedCa, certificate, key, serverName, null, null);
    }
  }

  /** A shell without its test for installed programs, which is an input of its own. */
  record StoredShell(
      Shell.User user,
      String program,
      String runbook,
      List<String> options,
      Map<String, String> etcdctl,
      List<String> enter,
      Shell.@Nullable Plugin plugin,
      @Nullable ControlPlane controlPlane) {

    static StoredShell of(Shell shell) {
      return new StoredShell(
          shell.user(),
          shell.program(),
          shell.runbook(),
          shell.options(),
          shell.etcdctl(),
          shell.enter(),
          shell.plugin(),
          shell.controlPlane());
    }

    Shell restore() {
      return new Shell(
          user,
          Shell.UNKNOWN.has(),
          program,
          runbook,
          options,
          etcdctl,
          enter,
          Objects.requireNonNullElse(plugin, Shell.Plugin.NONE),
          controlPlane);
    }
  }

  /** Returns an argument's text. The reason to distrust it, if any, follows after a NUL. */
  private static String stored(Argument argument) {
    return argument instanceof Untrusted(String text, String reason)
        ? text + "\0" + reason
        : argument.text();
  }

  private static Argument argument(String stored) {
    String[] parts = stored.split("\0", 2);
    return parts.length == 1 ? new Trusted(stored) : new Untrusted(parts[0], parts[1]);
  }

  /** Returns a node's name, or a NUL and the constant of its role. */
  private static String stored(Where where) {
    return switch (where) {
      case Where.Named(String name) -> name;
      case Where.Role role -> "\0" + role.name();
    };
  }

  private static Where where(String stored) {
    return stored.startsWith("\0")
        ? Where.Role.valueOf(stored.substring(1))
        : new Where.Named(stored);
  }

  /** Returns the sample counts, keyed by latency in nanoseconds. */
  private static Map<String, Long> counts(LatencyProfile profile) {
    Map<String, Long> counts = new HashMap<>();
    profile
        .histogram()
        .recordedValues()
        .forEach(each ->
            counts.put(Long.toString(each.getValueIteratedTo()), each.getCountAtValueIteratedTo()));
    return counts;
  }

  private static LatencyProfile profile(Map<String, Long> counts) {
    Histogram histogram = new Histogram(LatencyRecorder.DIGITS);
    counts.forEach((nanos, count) -> histogram.recordValueWithCount(Long.parseLong(nanos), count));
    return LatencyProfile.of(histogram, 0);
  }

  /** Writes the name of an enum constant. */
  private record Constant(Class<?> type) implements Codec {

    @Override
    public void write(JsonGenerator out, @Nullable Object previous, Object value)
        throws IOException {
      out.writeString(((Enum<?>) value).name());
    }

    @Override
    public Object read(JsonParser in, @Nullable Object previous) throws IOException {
      Codec.expect(in, JsonToken.VALUE_STRING);
      for (Object constant : type.getEnumConstants()) {
        if (((Enum<?>) constant).name().equals(in.getText())) {
          return constant;
        }
      }
      throw new RecordCodec.UnknownNameException(in.getText());
    }
  }

  /** Converts a value to another type and stores it with that type's codec. */
  private record Converted<T, S>(
      Class<T> type,
      Function<T, S> store,
      Function<S, T> restore,
      Codec stored,
      @Nullable Object missing)
      implements Codec {

    @Override
    public void write(JsonGenerator out, @Nullable Object previous, Object value)
        throws IOException {
      stored.write(out, storedOrNull(previous), store.apply(type.cast(value)));
    }

    @Override
    @SuppressWarnings(
        "unchecked") // The cast is safe because the "stored" codec reads back the same type that it
    // wrote.
    public Object read(JsonParser in, @Nullable Object previous) throws IOException {
      return restore.apply((S) stored.read(in, storedOrNull(previous)));
    }

    private @Nullable Object storedOrNull(@Nullable Object value) {
      return value == null ? null : store.apply(type.cast(value));
    }
  }

  /**
   * Writes a long as the difference from the previous value. Both values are first rounded down to
   * a multiple of {@code unit}.
   */
  private record Whole(long unit, @Nullable Object missing) implements Codec {

    @Override
    public void write(JsonGenerator out, @Nullable Object previous, Object value)
        throws IOException {
      out.writeNumber(units(value) - units(previous));
    }

    @Override
    public Object read(JsonParser in, @Nullable Object previous) throws IOException {
      return unit * (units(previous) + in.getLongValue());
    }

    private long units(@Nullable Object value) {
      return value == null ? 0 : Math.floorDiv((Long) value, unit);
    }
  }

  /**
   * Writes a double as the difference from the previous value, to six decimal places. Infinity and
   * NaN are written as strings.
   */
  private record Decimal(@Nullable Object missing) implements Codec {

    @Override
    public void write(JsonGenerator out, @Nullable Object previous, Object value)
        throws IOException {
      if (Double.isFinite((Double) value)) {
        out.writeNumber(
            rounded(value).subtract(rounded(previous)).stripTrailingZeros().toPlainString());
      } else {
        out.writeString(value.toString());
      }
    }

    @Override
    public Object read(JsonParser in, @Nullable Object previous) throws IOException {
      return in.hasToken(JsonToken.VALUE_STRING)
          ? Double.parseDouble(in.getText())
          : rounded(previous).add(rounded(in.getDoubleValue())).doubleValue();
    }

    private static BigDecimal rounded(@Nullable Object value) {
      return value instanceof Double number && Double.isFinite(number)
          ? BigDecimal.valueOf(number).setScale(6, RoundingMode.HALF_EVEN)
          : BigDecimal.ZERO;
    }
  }

  private record Flag() implements Codec {

    @Override
    public Object missing() {
      return false;
    }

    @Override
    public void write(JsonGenerator out, @Nullable Object previous, Object value)
        throws IOException {
      out.writeBoolean((Boolean) value);
    }

    @Override
    public Object read(JsonParser in, @Nullable Object previous) throws IOException {
      return in.getBooleanValue();
    }
  }

  private record Text() implements Codec {

    @Override
    public Object missing() {
      return "";
    }

    @Override
    public void write(JsonGenerator out, @Nullable Object previous, Object value)
        throws IOException {
      out.writeString((String) value);
    }

    @Override
    public Object read(JsonParser in, @Nullable Object previous) throws IOException {
      Codec.expect(in, JsonToken.VALUE_STRING);
      return OneLine.prose(in.getText());
    }
  }

  /** An error as a trace stores it. Early traces have the request at the start of the text. */
  record StoredError(ReadError.Kind kind, String request, String text) {

    private static final Pattern EARLY = Pattern.compile("(https?://\\S+(?: \\w+)?): (.*)");

    static StoredError of(ReadError error) {
      return new StoredError(error.kind(), error.request(), error.reason());
    }

    ReadError restore() {
      Matcher early = EARLY.matcher(text);
      return early.matches()
          ? new ReadError(kind, early.group(1), early.group(2))
          : new ReadError(kind, request, text);
    }
  }
}
