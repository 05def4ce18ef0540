package io.etcdprobe.cli.ioping;

import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.core.disk.ioping.RequestFilter;
import io.etcdprobe.core.disk.ioping.SpikeVerdict;
import io.etcdprobe.fsync.ioping.IopingOptions;
import io.etcdprobe.fsync.posix.VectorRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Parses ioping's arguments. Also applies ioping's defaults, and handles options that affect each
 * other.
 */
final class IopingArguments {

  /** The type of value that a flag takes. */
  enum Value {
    NOTHING(""),
    COUNT("<count>"),
    RATE("<count>"),
    SIZE("<size>"),
    TIME("<time>"),
    SEED("<seed>"),
    FILE("FILE"),
    /** A strftime format for timestamps. */
    FORMAT("[format]");

    private final String label;

    Value(String label) {
      this.label = label;
    }
  }

  /**
   * All flags, in the order of the help text. Flags with a letter come from ioping, and the others
   * are specific to etcd-probe.
   */
  enum Flag implements Getopt.Option {
    ASYNC(Section.REQUEST, 'A', "async", "use asynchronous I/O (io_submit)"),
    CACHED(Section.REQUEST, 'C', "cached", "use the page cache (no cache drop or fdatasync)"),
    DIRECT(Section.REQUEST, 'D', "direct", "bypass the page cache (O_DIRECT)"),
    READ_WRITE(Section.REQUEST, 'G', "read-write", "alternate between writes and reads"),
    LINEAR(Section.REQUEST, 'L', "linear", "use sequential offsets and 256k requests"),
    NOWAIT(Section.REQUEST, 'N', "nowait", "fail instead of waiting (RWF_NOWAIT)"),
    HIPRI(Section.REQUEST, 'H', "hipri", "use high priority (RWF_HIPRI)"),
    WRITE(Section.REQUEST, 'W', "write", "write (-WWW OVERWRITES a file or device)"),
    SYNC(Section.REQUEST, 'Y', "sync", "open the target with O_SYNC"),
    DSYNC(Section.REQUEST, 'y', "dsync", "open the target with O_DSYNC"),
    RAPID(Section.REQUEST, 'R', "rapid", "run at full speed for 3s (-q -i 0 -w 3 -S 64m)"),
    KEEP(Section.REQUEST, 'k', "keep", "keep and reuse ioping.tmp in the directory"),

    WARMUP(Section.AMOUNT, 'a', "warmup", Value.COUNT, "initial requests to ignore (default: 1)"),
    BURST(
        Section.AMOUNT, 'b', "burst", Value.COUNT, "requests to send without a pause (default: 0)"),
    COUNT(
        Section.AMOUNT,
        'c',
        "count",
        Value.COUNT,
        "stop after this many requests (default: no limit)"),
    ENTROPY(
        Section.AMOUNT, 'e', "entropy", Value.SEED, "seed for offsets and data (default: random)"),
    INTERVAL(Section.AMOUNT, 'i', "interval", Value.TIME, "time between requests (default: 1s)"),
    SIZE(Section.AMOUNT, 's', "size", Value.SIZE, "request size (default: 4k)"),
    WORK_SIZE(
        Section.AMOUNT,
        'S',
        "work-size",
        Value.SIZE,
        "size of the working set (default: 1m in a\ndirectory, otherwise the whole target)"),
    WORK_OFFSET(
        Section.AMOUNT, 'o', "work-offset", Value.SIZE, "offset of the working set (default: 0)"),
    WORK_TIME(
        Section.AMOUNT, 'w', "work-time", Value.TIME, "stop after this time (default: no limit)"),
    SPEED_LIMIT(Section.AMOUNT, 'l', "speed-limit", Value.SIZE, "maximum bytes per second"),
    RATE_LIMIT(Section.AMOUNT, 'r', "rate-limit", Value.RATE, "maximum requests per second"),
    MIN_TIME(
        Section.AMOUNT,
        't',
        "min-time",
        Value.TIME,
        "ignore requests faster than this (default: 0)"),
    MAX_TIME(Section.AMOUNT, 'T', "max-time", Value.TIME, "ignore requests slower than this"),

    BATCH(Section.OUTPUT, 'B', "batch", "print only the final raw statistics"),
    TIME(
        Section.OUTPUT,
        'I',
        "time",
        Value.FORMAT,
        "print timestamps (strftime format, such as -I%T)"),
    JSON(Section.OUTPUT, 'J', "json", "print JSON"),
    PRINT_COUNT(
        Section.OUTPUT,
        'p',
        "print-count",
        Value.COUNT,
        "print raw statistics every <count> requests"),
    PRINT_INTERVAL(
        Section.OUTPUT, 'P', "print-interval", Value.TIME, "print raw statistics every <time>"),
    QUIET(Section.OUTPUT, 'q', "quiet", "do not print a line for each request"),
    HELP(Section.OUTPUT, 'h', "help", "print this help"),
    VERSION(Section.OUTPUT, 'v', "version", "print the compatible ioping version"),

    PERCENTILES("percentiles", "add p50, p90, p99 and p99.9 to the output"),
    HISTOGRAM("histogram", "print the latency distribution"),
    HDR("hdr", Value.FILE, "write an HdrHistogram log, one line per second"),
    FORCE("force", "allow writes to etcd's files and reserved space"),
    FROM_INTENDED(
        "from-intended",
        "measure each request from its scheduled start,\nand catch up after late requests"),
    VERDICT("verdict", "list the slow requests and print a verdict"),
    THRESHOLD("threshold", Value.TIME, "latency limit for --verdict (default: 10ms)"),
    HELP_ALL("help-all", "print this help");

    /**
     * The flag letters, in the order that the original ioping uses when it lists the matches for an
     * ambiguous name.
     */
    private static final String IOPINGS_ORDER = "hvkqBIJRLDCNHYyAWGsSocwiblratTpPe";

    private final Section section;
    private final char letter;
    private final String longName;
    private final Value value;
    private final String help;

    Flag(Section section, char letter, String longName, Value value, String help) {
      this.section = section;
      this.letter = letter;
      this.longName = longName;
      this.value = value;
      this.help = help;
    }

    Flag(Section section, char letter, String longName, String help) {
      this(section, letter, longName, Value.NOTHING, help);
    }

    Flag(String longName, Value value, String help) {
      this(Section.OWN, (char) 0, longName, value, help);
    }

    Flag(String longName, String help) {
      this(longName, Value.NOTHING, help);
    }

    static List<Flag> in(Section section) {
      return Stream.of(values()).filter(flag -> flag.section == section).toList();
    }

    static List<Flag> inIopingsOrder() {
      List<Flag> flags = new ArrayList<>(List.of(values()));
      flags.sort(Comparator.comparingInt(flag -> IOPINGS_ORDER.indexOf(flag.letter)));
      return flags;
    }

    @Override
    public char letter() {
      return letter;
    }

    @Override
    public String longName() {
      return longName;
    }

    @Override
    public Getopt.Argument argument() {
      return switch (value) {
        case NOTHING -> Getopt.Argument.NONE;
        case FORMAT -> Getopt.Argument.OPTIONAL;
        case COUNT, RATE, SIZE, TIME, SEED, FILE -> Getopt.Argument.REQUIRED;
      };
    }

    /**
     * Returns true for the options that etcd-probe adds to ioping. They must be written in full, so
     * an abbreviated ioping option never becomes ambiguous.
     */
    @Override
    public boolean strict() {
      return letter == 0;
    }

    /** Returns the placeholder for the flag's value, or an empty string if it takes none. */
    String label() {
      return value.label;
    }

    /**
     * Returns the flag as shown in the help, such as {@code -a, -warmup <count>} or {@code --hdr
     * FILE}.
     */
    String spelling() {
      String names = strict() ? "--" + longName : "-" + letter + ", -" + longName;
      return value == Value.NOTHING ? names : names + " " + value.label;
    }

    /** Returns the description of this flag in the help. It may have several lines. */
    String help() {
      return help;
    }
  }

  private static final long SECOND = 1_000_000_000;
  private static final String TIME_FORMAT = "%b %d %T";
  private static final String JSON_TIME_FORMAT = "%FT%T%z";

  private final Set<Flag> given = EnumSet.noneOf(Flag.class);
  private final Map<Flag, Number> numbers = new EnumMap<>(Flag.class);
  private String path = "";
  private int writes;
  private String timeFormat = TIME_FORMAT;
  private @Nullable Path hdr;

  private IopingArguments() {}

  /**
   * Parses the arguments.
   *
   * @throws UsageException if ioping would reject the arguments, or if they are otherwise invalid
   */
  static IopingArguments parse(List<String> words) throws UsageException {
    IopingArguments arguments = new IopingArguments();
    List<String> operands = new Getopt<>(Flag.inIopingsOrder(), arguments::found).parse(words);
    if (arguments.given(Flag.HELP) || arguments.given(Flag.VERSION)) {
      return arguments;
    }
    if (operands.isEmpty()) {
      throw new UsageException("no destination specified");
    }
    if (operands.size() > 1) {
      throw new UsageException("more than one destination specified");
    }
    arguments.path = operands.getFirst();
    arguments.check();
    return arguments;
  }

  /**
   * Records a flag, and returns whether parsing continues. It stops at the help and version flags,
   * so later arguments are ignored.
   */
  private boolean found(Flag flag, @Nullable String argument) throws UsageException {
    if (flag == Flag.HELP_ALL) {
      return found(Flag.HELP, null);
    }
    given.add(flag);
    if (argument != null) {
      take(flag, argument);
    }
    if (flag == Flag.WRITE || flag == Flag.READ_WRITE) {
      writes++;
    }
    if (flag == Flag.JSON) {
      timeFormat = JSON_TIME_FORMAT;
    }
    return flag != Flag.HELP && flag != Flag.VERSION;
  }

  private void take(Flag flag, String argument) throws UsageException {
    switch (flag.value) {
      case COUNT -> numbers.put(flag, IopingNumber.count(argument));
      case RATE -> numbers.put(flag, IopingNumber.rate(argument));
      case SIZE -> numbers.put(flag, IopingNumber.size(argument));
      case TIME -> numbers.put(flag, IopingNumber.time(argument));
      case SEED -> numbers.put(flag, IopingNumber.seed(argument));
      case FILE -> hdr = Path.of(argument);
      case FORMAT -> timeFormat = argument;
      case NOTHING -> throw new IllegalStateException(flag + " takes no argument");
    }
  }

  private void check() throws UsageException {
    if (number(Flag.WORK_OFFSET, 0) > Long.MAX_VALUE - temporarySize()) {
      throw new UsageException(
          "the offset plus the working set size is too large. Use a smaller -o or -S");
    }
    if (given(Flag.FROM_INTENDED) && interval() == 0) {
      throw new UsageException("--from-intended needs an interval. Set one with -i, -r or -l");
    }
    if (given(Flag.THRESHOLD) && !given(Flag.VERDICT)) {
      throw new UsageException("--threshold needs --verdict");
    }
    if (threshold() == 0) {
      throw new UsageException("--threshold must be more than 0, for example 10ms");
    }
    if (given(Flag.HISTOGRAM) && given(Flag.BATCH) && !given(Flag.JSON)) {
      throw new UsageException("--histogram does not work with -B. Remove -B, or use --hdr FILE");
    }
  }

  IopingOptions options() {
    return new IopingOptions(
        path,
        new IopingOptions.IoMode(
            given(Flag.CACHED),
            given(Flag.DIRECT),
            given(Flag.SYNC),
            given(Flag.DSYNC),
            given(Flag.ASYNC),
            requestFlags()),
        given(Flag.LINEAR),
        new IopingOptions.WriteMode(writes, given(Flag.READ_WRITE), given(Flag.FORCE)),
        new IopingOptions.WorkingSet(
            given(Flag.KEEP),
            number(Flag.WORK_SIZE, 0),
            temporarySize(),
            number(Flag.WORK_OFFSET, 0)),
        number(Flag.ENTROPY, 0),
        size(),
        new IopingOptions.Pacing(
            interval(),
            number(Flag.BURST, 0),
            number(Flag.WORK_TIME, given(Flag.RAPID) ? 3 * SECOND : 0),
            number(Flag.COUNT, 0),
            given(Flag.FROM_INTENDED)),
        new IopingOptions.Reporting(
            new RequestFilter(
                number(Flag.WARMUP, RequestFilter.DEFAULT.warmup()),
                number(Flag.MIN_TIME, RequestFilter.DEFAULT.minNanos()),
                number(Flag.MAX_TIME, RequestFilter.DEFAULT.maxNanos())),
            number(Flag.PRINT_COUNT, 0),
            number(Flag.PRINT_INTERVAL, 0),
            quiet(),
            given(Flag.PERCENTILES) || given(Flag.HISTOGRAM),
            given(Flag.HDR),
            given(Flag.VERDICT) ? threshold() : 0));
  }

  /** Returns the flag's numeric value, or the fallback if the flag was not passed. */
  private long number(Flag flag, long fallback) {
    return numbers.getOrDefault(flag, fallback).longValue();
  }

  private Set<VectorRequest.Flag> requestFlags() {
    Set<VectorRequest.Flag> flags = EnumSet.noneOf(VectorRequest.Flag.class);
    if (given(Flag.NOWAIT)) {
      flags.add(VectorRequest.Flag.NO_WAIT);
    }
    if (given(Flag.HIPRI)) {
      flags.add(VectorRequest.Flag.HIGH_PRIORITY);
    }
    return flags;
  }

  private long size() {
    long size = number(Flag.SIZE, 0);
    return size > 0 ? size : given(Flag.LINEAR) ? 1L << 18 : 4096;
  }

  private long temporarySize() {
    long size = number(Flag.WORK_SIZE, 0);
    return size > 0 ? size : Math.max(given(Flag.RAPID) ? 1L << 26 : 1L << 20, size());
  }

  private long interval() {
    boolean limited = given(Flag.SPEED_LIMIT) || given(Flag.RATE_LIMIT);
    long interval = number(Flag.INTERVAL, given(Flag.RAPID) || limited ? 0 : SECOND);
    long speed = number(Flag.SPEED_LIMIT, 0);
    if (speed > 0) {
      interval = Math.max(interval, (long) ((double) size() * SECOND / speed));
    }
    double rate = numbers.getOrDefault(Flag.RATE_LIMIT, 0).doubleValue();
    if (rate > 0) {
      interval = Math.max(interval, (long) (SECOND / rate));
    }
    return interval;
  }

  private long threshold() {
    return number(Flag.THRESHOLD, SpikeVerdict.DEFAULT_THRESHOLD_NANOS);
  }

  boolean given(Flag flag) {
    return given.contains(flag);
  }

  /** Returns whether to omit the lines for individual requests. */
  boolean quiet() {
    return given(Flag.QUIET) || given(Flag.BATCH) || given(Flag.RAPID);
  }

  /** Returns the timestamp format, in strftime(3) syntax. */
  String timeFormat() {
    return timeFormat;
  }

  boolean periodic() {
    return number(Flag.PRINT_COUNT, 0) > 0 || number(Flag.PRINT_INTERVAL, 0) > 0;
  }

  @Nullable Path hdr() {
    return hdr;
  }

  /** The part of the help that lists a flag. */
  enum Section {
    REQUEST,
    AMOUNT,
    OUTPUT,
    OWN
  }
}
