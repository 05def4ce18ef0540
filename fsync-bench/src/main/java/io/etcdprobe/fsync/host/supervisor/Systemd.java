package io.etcdprobe.fsync.host.supervisor;

import io.etcdprobe.core.check.Supervision.Exit;
import io.etcdprobe.core.check.Supervision.How;
import io.etcdprobe.core.check.Supervision.State;
import io.etcdprobe.core.check.Supervision.Unit;
import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.stall.LimitOwner;
import io.etcdprobe.core.common.stall.WaitDetail;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.finding.ProcessExit;
import io.etcdprobe.core.finding.ProcessExit.Kind;
import io.etcdprobe.fsync.host.facts.Cgroups;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToLongFunction;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Asks systemd about a unit. Each method returns within a second. */
public final class Systemd {

  private static final Pattern PROPERTY = Pattern.compile("(?m)^(\\w+)=(.*)$");
  private static final Pattern MESSAGE =
      Pattern.compile("(?m)^(\\d{1,11})\\.\\d+ \\S+ \\S+: (.*)$");
  private static final Pattern STATUS =
      Pattern.compile("Main process exited, .*status=(\\d+/\\w+)");
  private static final Pattern END =
      Pattern.compile(
          ": (?:Failed with result '([a-z-]+)'|Deactivated successfully|Succeeded)\\.$");

  private static final int SIGINT = 2;
  private static final int SIGKILL = 9;
  private static final int SIGTERM = 15;

  /** Exits that are further apart are not one series. */
  private static final Duration SERIES = Duration.ofHours(1);

  /** The settings for each cgroup file, the current name first (systemd.resource-control(5)). */
  private static final Map<String, List<String>> SETTINGS =
      Map.of(
          "cpu", List.of("CPUQuota="),
          "weight", List.of("CPUWeight=1000", "CPUShares="),
          "shares", List.of("CPUWeight=1000", "CPUShares="),
          "high", List.of("MemoryHigh=infinity"),
          "memory", List.of("MemoryMax=infinity", "MemoryLimit=infinity"),
          "iops", List.of("IOWriteIOPSMax="),
          "bps", List.of("IOWriteBandwidthMax=", "BlockIOWriteBandwidth="));

  private static final Pattern ENVIRONMENT_FILE =
      Pattern.compile("(?m)^EnvironmentFiles?=(/[\\w./@-]+) ");

  /**
   * Something that keeps systemd from running the program.
   *
   * @param message matches systemd's message
   * @param keys matches the settings that can be at fault
   */
  private record Obstacle(String message, String text, String keys) {

    String describe(UnitFiles files) {
      List<String> settings =
          files.assignments(keys).stream().filter(each -> !each.contains("=-")).toList();
      return settings.isEmpty()
          ? text
          : text + ": " + OneLine.cut(OneLine.of(String.join(", ", settings)), 100);
    }
  }

  private static final List<Obstacle> OBSTACLES =
      List.of(
          new Obstacle(".*status=200/CHDIR", "200/CHDIR", "WorkingDirectory"),
          new Obstacle(".*Main process .*status=203/EXEC", "203/EXEC", "ExecStart"),
          new Obstacle(".*status=216/GROUP", "216/GROUP", "Group"),
          new Obstacle(".*status=217/USER", "217/USER", "User"),
          new Obstacle(
              ".*Failed to load environment files.*", "a file is missing", "EnvironmentFile"),
          new Obstacle(
              ".*Control process exited.*", "a command failed", "ExecStartPre|ExecStartPost"),
          new Obstacle("Dependency failed for .*", "a dependency failed", "Require\\w+|BindsTo"),
          new Obstacle(
              "(?i).*(condition check|assertion failed for).*",
              "a condition is false",
              "Condition\\w+|Assert\\w+"));

  private Systemd() {}

  /**
   * Returns the name, without its suffix, of the unit that has run etcd or has tried to. If there
   * are several, it prefers an enabled one, and then the one that started last.
   */
  public static Optional<String> etcdUnit() {
    String all =
        Query.start(
                List.of(
                    "systemctl",
                    "show",
                    "--all",
                    "-pId,ExecStart,UnitFileState,InactiveExitTimestampMonotonic",
                    "*.service"))
            .join();
    return Stream.of(all.split("\n\n"))
        .map(Systemd::properties)
        .filter(unit -> unit.getOrDefault("ExecStart", "").matches("\\{ path=\\S*/etcd .*"))
        .filter(unit -> started(unit) > 0)
        .sorted(
            Comparator.comparing(
                    (Map<String, String> unit) -> "enabled".equals(unit.get("UnitFileState")))
                .thenComparingLong(Systemd::started)
                .reversed())
        .map(unit -> unit.getOrDefault("Id", "").replaceFirst("\\.service$", ""))
        .filter(name -> name.matches("\\w[\\w@.-]*"))
        .findFirst();
  }

  /** Returns the monotonic time of a unit's last start, or a value below 1 if it has none. */
  private static long started(Map<String, String> unit) {
    return Cgroups.number(unit.getOrDefault("InactiveExitTimestampMonotonic", ""));
  }

  static Map<String, String> properties(String shown) {
    return PROPERTY
        .matcher(shown)
        .results()
        .collect(Collectors.toMap(each -> each.group(1), each -> each.group(2), (_, last) -> last));
  }

  /** Returns the state of a unit, or null if it does not exist or systemd does not respond. */
  public static @Nullable Unit unit(String name) {
    CompletableFuture<String> properties = Query.start(List.of("systemctl", "show", "--", name));
    CompletableFuture<String> files = cat(name);
    // The properties forget a failure at the next start. Only systemd itself can log as PID 1.
    CompletableFuture<String> journal =
        Query.start(
            List.of("journalctl", "-qb", "-n1000", "-oshort-unix", "_PID=1", "UNIT=" + name));
    return unit(name, properties.join(), files.join(), journal.join());
  }

  static @Nullable Unit unit(String name, String shown, String cat, String journal) {
    UnitFiles files = UnitFiles.parse(cat);
    Map<String, String> properties = properties(shown);
    if (properties.getOrDefault("LoadState", "not-found").equals("not-found")) {
      return null;
    }
    WaitDetail memory =
        Stream.of("MemoryMax", "MemoryLimit")
            .map(key -> properties.getOrDefault(key, ""))
            .filter(value -> value.matches("\\d{1,18}"))
            .findFirst()
            .map(bytes ->
                new WaitDetail(name, ValueText.bytes(Double.parseDouble(bytes)), "")
                    .with(owner(name, "memory", files)))
            .filter(limit -> limit.owner() != null)
            .orElse(null);
    boolean failed = "failed".equals(properties.get("ActiveState"));
    // A failure that the messages do not explain must not get the reason of an earlier stop.
    Exit exit =
        Optional.ofNullable(lastExit(journal, files))
            .filter(last -> !failed || last.how().failure() || !last.status().isEmpty())
            .orElse(null);
    Stream<String> variables = ENVIRONMENT_FILE.matcher(shown).results().map(each -> each.group(1));
    return new Unit(
        name,
        state(properties),
        exit,
        memory,
        exit != null && exit.how() == How.ERROR ? files.withFlags(variables) : List.of(),
        // A dynamic user exists only while the unit runs.
        "yes".equals(properties.get("DynamicUser")) ? null : properties.get("User"));
  }

  /**
   * Asks how a unit's process has ended, without waiting. This needs no root, because it does not
   * read the journal. The result is empty if that is unknown, or after 5s without a response. Its
   * starts are all automatic restarts of the unit, including those that got ready.
   *
   * @param sinceNanos the {@link System#nanoTime} from which an automatic restart counts
   */
  public static CompletableFuture<Optional<ProcessExit>> exit(String name, long sinceNanos) {
    String wanted =
        "-pResult,ExecMainCode,ExecMainStatus,ExecMainStartTimestampMonotonic,NRestarts,"
            + "MemoryMax,MemoryLimit";
    return Query.start(List.of("systemctl", "show", wanted, "--", name), 5)
        .thenApply(Systemd::properties)
        .thenApply(unit ->
            Optional.ofNullable(exit(unit, sinceNanos))
                .map(exit ->
                    exit.after(Math.max(0, Cgroups.number(unit.getOrDefault("NRestarts", ""))))));
  }

  /** See systemd.exec(5) for the results, and waitid(2) for the codes. */
  static @Nullable ProcessExit exit(Map<String, String> unit, long sinceNanos) {
    ToLongFunction<String> number =
        key -> unit.getOrDefault(key, "").matches("\\d{1,18}") ? Long.parseLong(unit.get(key)) : 0;
    String result = unit.getOrDefault("Result", "success");
    long code = number.applyAsLong("ExecMainCode");
    long status = number.applyAsLong("ExecMainStatus");
    long max = number.applyAsLong("MemoryMax");
    long memory = max > 0 ? max : number.applyAsLong("MemoryLimit");
    boolean signaled = code == 2 || code == 3;
    // etcd raises the signal again after its shutdown, and a shell around it adds 128.
    long signal = signaled ? status : status - 128;
    if (result.equals("oom-kill")) {
      return new ProcessExit(Kind.OUT_OF_MEMORY, memory);
    }
    if (result.equals("timeout") || result.equals("watchdog")) {
      return new ProcessExit(Kind.TIMED_OUT, 1);
    }
    if (signal == SIGTERM || signal == SIGINT) {
      return result.equals("success") || (result.equals("exit-code") && !signaled)
          ? new ProcessExit(Kind.STOPPED, signal)
          : new ProcessExit(Kind.FAILED, 0);
    }
    if (signaled) {
      return signal == SIGKILL
          ? new ProcessExit(Kind.KILLED, memory)
          : new ProcessExit(Kind.CRASHED, signal);
    }
    if (status != 0 || !result.equals("success")) {
      return new ProcessExit(Kind.FAILED, status);
    }
    // A start resets all of the above, and a start on request also resets the count.
    long restarts = number.applyAsLong("NRestarts");
    long startMicros = number.applyAsLong("ExecMainStartTimestampMonotonic");
    return restarts > 0 && startMicros >= sinceNanos / 1000
        ? new ProcessExit(Kind.RESTARTED, restarts)
        : null;
  }

  private static State state(Map<String, String> properties) {
    boolean masked = "masked".equals(properties.get("LoadState"));
    return switch (properties.getOrDefault("ActiveState", "")) {
      case "activating" ->
          properties.getOrDefault("SubState", "").startsWith("auto-restart")
              ? State.RESTARTING
              : State.STARTING;
      case "failed" -> masked ? State.MASKED : State.FAILED;
      case "inactive" ->
          switch (properties.getOrDefault("UnitFileState", "")) {
            case "masked", "masked-runtime" -> State.MASKED;
            case "disabled" -> State.DISABLED;
            default -> State.STOPPED;
          };
      default -> State.RUNNING;
    };
  }

  private static @Nullable Exit lastExit(String journal, UnitFiles files) {
    Exit last = null;
    // The first cause of an exit, which the later messages about it must not replace.
    How announced = null;
    String status = "";
    for (MatchResult line : MESSAGE.matcher(journal).results().toList()) {
      Instant time = Instant.ofEpochSecond(Long.parseLong(line.group(1)));
      String message = line.group(2);
      Matcher exited = STATUS.matcher(message);
      Matcher end = END.matcher(message);
      Optional<Obstacle> obstacle =
          OBSTACLES.stream().filter(each -> message.matches(each.message)).findFirst();
      if (message.startsWith("Stopping ")) {
        announced = How.ON_REQUEST;
      } else if (message.contains("tart operation timed out")) {
        announced = How.START_TIMEOUT;
      } else if (message.contains("Watchdog timeout")) {
        announced = How.WATCHDOG;
      } else if (message.contains("reached runtime time limit")) {
        announced = How.RUNTIME_LIMIT;
      } else if (obstacle.isPresent() && announced == null && status.isEmpty()) {
        last = new Exit(How.NOT_LAUNCHED, obstacle.get().describe(files), 1, time);
      } else if (exited.find()) {
        status = exited.group(1);
      } else if (end.find() || (announced != null && message.startsWith("Stopped "))) {
        // Old versions of systemd log no result after a clean stop.
        How how = announced == null ? how(end.group(1), status) : announced;
        last = how == null ? last : next(last, new Exit(how, status, 1, time));
        announced = null;
        status = "";
      }
    }
    return last;
  }

  private static Exit next(@Nullable Exit last, Exit exit) {
    return last != null
            && last.how() == exit.how()
            && last.status().equals(exit.status())
            && last.time().plus(SERIES).isAfter(exit.time())
        ? new Exit(exit.how(), exit.status(), last.times() + 1, exit.time())
        : exit;
  }

  /** Returns null if no process ended. systemd repeats the last result when it gives up. */
  private static @Nullable How how(@Nullable String result, String status) {
    if (result == null) {
      return How.CLEANLY;
    }
    if (result.equals("start-limit-hit")) {
      return How.START_LIMIT;
    }
    // systemd.exec(5) lists the statuses from 200 on.
    if (status.matches("2\\d\\d/(?!EXCEPTION)[A-Z_]+")) {
      return How.NOT_LAUNCHED;
    }
    if (status.equals("9/KILL")) {
      return result.equals("oom-kill") ? How.OUT_OF_MEMORY : How.KILLED;
    }
    return status.isEmpty() ? null : How.ERROR;
  }

  /** Returns the unit as the owner of a limit, or null if it is known not to set that limit. */
  static @Nullable LimitOwner owner(String unit, String resource) {
    return owner(unit, resource, UnitFiles.parse(cat(unit).join()));
  }

  static @Nullable LimitOwner owner(String unit, String resource, UnitFiles files) {
    List<String> candidates = Objects.requireNonNull(SETTINGS.get(resource));
    Set<String> settings =
        new TreeSet<>(files.files().isEmpty() ? candidates.subList(0, 1) : List.of());
    Set<String> dropIns = new TreeSet<>();
    for (String setting : candidates) {
      for (String file : files.setting(setting.replaceFirst("=.*", ""))) {
        settings.add(setting);
        // set-property writes 50-NAME.conf, which loses against override.conf at the next reload.
        if (file.endsWith(".conf")
            && !file.contains("/system.control/")
            && !file.contains("/transient/")) {
          dropIns.add(file);
        }
      }
    }
    if (dropIns.stream().anyMatch(each -> !each.contains("/" + unit + ".d/"))) {
      // Such a file applies to other units too.
      return LimitOwner.of(LimitOwner.Kind.OTHER, unit);
    }
    return settings.isEmpty()
        ? null
        : new LimitOwner(LimitOwner.Kind.UNIT, unit, List.copyOf(settings), List.copyOf(dropIns));
  }

  private static CompletableFuture<String> cat(String unit) {
    return Query.start(List.of("systemctl", "cat", "--", unit));
  }
}
