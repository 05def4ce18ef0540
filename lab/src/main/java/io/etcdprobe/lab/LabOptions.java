package io.etcdprobe.lab;

import io.etcdprobe.lab.scenario.Scenario;
import io.etcdprobe.lab.score.Scoring;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The command-line options of the lab.
 *
 * @param scenarios the directory of the scenario files
 * @param names the names of the scenarios to run, or empty to run all
 * @param plays how many times each scenario is run
 * @param disks the directory for the image files that serve as the members' disks
 * @param etcd the etcd executable
 * @param next the etcd executable to use when a scenario upgrades a member, or null if none is
 *     given
 * @param watch the command that starts the monitoring tool being tested (the watchdog)
 * @param sidecar the command that starts a sidecar, for scenarios that need one
 * @param graceSeconds how long the monitoring tool may still report a fault after the fault has
 *     ended
 * @param settleSeconds the time to wait before a scenario starts, or 0 for the default. The
 *     members, the monitoring tool and the client load already run during this time.
 * @param protect the value of the sidecars' {@code --protect} option. If it is set, the lab
 *     measures the effect of that option. If it is null, the lab scores the monitoring tool's
 *     findings.
 * @param defragMib the database size for the comparison of defragmentations, or 0 for none
 * @param nights the seeds of the nights to run or to score again, or null for none
 * @param campaign the seeds of a random campaign, or null to run scenarios
 * @param baseline whether to record the cases of the baseline
 * @param parallel how many nights, or cases of a campaign or of the baseline, may run at the same
 *     time
 * @param output the files to keep from each run
 * @param list whether to list the scenarios instead of running them
 * @param earlier the results of earlier runs to evaluate instead of running scenarios
 */
public record LabOptions(
    Path scenarios,
    List<String> names,
    int plays,
    Path disks,
    Path etcd,
    @Nullable Path next,
    String watch,
    String sidecar,
    int graceSeconds,
    int settleSeconds,
    @Nullable String protect,
    int defragMib,
    @Nullable Seeds nights,
    @Nullable Seeds campaign,
    boolean baseline,
    int parallel,
    PlayOutput output,
    boolean list,
    EarlierPlays earlier) {

  /**
   * The files to keep from each scenario run. Each component is null if its option is not given.
   *
   * @param json the file for the full results of all runs
   * @param keep the directory for saving the members' logs and the monitoring tool's output
   * @param prometheus the directory that contains the Prometheus executable
   * @param alertRules a file of alerting rules that this Prometheus evaluates in Kubernetes
   *     scenarios and in nights
   * @param traces the directory for saving each run's measurements and expected findings
   */
  public record PlayOutput(
      @Nullable Path json,
      @Nullable Path keep,
      @Nullable Path prometheus,
      @Nullable Path alertRules,
      @Nullable Path traces) {}

  /**
   * The options for evaluating saved scenario runs instead of starting new runs.
   *
   * @param explained the {@code --json} result files of earlier runs. The saved logs of these runs
   *     are passed to {@code etcd-probe explain}.
   * @param probe the etcd-probe executable. It is used to run {@code explain}, and to start the
   *     sidecars when {@code --protect} is given.
   */
  public record EarlierPlays(List<Path> explained, String probe) {}

  /** The seeds of a random campaign or of nights. */
  public record Seeds(int first, int last) {

    private static Seeds parse(String option, String range) {
      String[] ends = range.split("-", 2);
      int first = number(option, ends[0], 1);
      return new Seeds(first, number(option, ends[ends.length - 1], first));
    }
  }

  private static final String SIDECAR = "lab/sidecar-watch {endpoints} {access}";
  private static final String WATCH =
      "./etcd-probe watch --format json --endpoints {endpoints} {access}";

  /**
   * Parses the command line.
   *
   * @throws IllegalArgumentException with a message for the user if an option is invalid
   */
  static LabOptions parse(String[] arguments) {
    Path scenarios = Path.of("lab", "scenarios");
    List<String> names = new ArrayList<>();
    int plays = 1;
    Path disks = Path.of(System.getProperty("java.io.tmpdir"));
    Path etcd = Path.of("etcd");
    String watch = WATCH;
    int grace = Scoring.GRACE_SECONDS;
    int settle = 0;
    Path json = null;
    Path keep = null;
    Path traces = null;
    String sidecar = SIDECAR;
    Path prometheus = null;
    Path alertRules = null;
    String protect = null;
    int defragMib = 0;
    Seeds nights = null;
    String campaign = null;
    boolean baseline = false;
    int parallel = 1;
    boolean list = false;
    Path next = null;
    List<Path> explained = new ArrayList<>();
    String probe = "./etcd-probe";
    for (int i = 0; i < arguments.length; i++) {
      String option = arguments[i];
      if (option.equals("--list")) {
        list = true;
        continue;
      }
      if (i + 1 == arguments.length) {
        throw new IllegalArgumentException(option + ": unknown, or a value is missing");
      }
      String value = arguments[++i];
      switch (option) {
        case "--scenario" -> {
          names.add(value);
          while (i + 1 < arguments.length && !arguments[i + 1].startsWith("--")) {
            names.add(arguments[++i]);
          }
        }
        case "--explain" -> {
          explained.add(Path.of(value));
          while (i + 1 < arguments.length && !arguments[i + 1].startsWith("--")) {
            explained.add(Path.of(arguments[++i]));
          }
        }
        case "--protect" -> protect = value;
        case "--defrag" -> defragMib = number(option, value, 2);
        case "--night" -> nights = Seeds.parse(option, value);
        case "--campaign" -> campaign = value;
        case "--record" -> {
          baseline = true;
          traces = directory(Path.of(value));
        }
        case "--parallel" -> parallel = number(option, value, 1);
        case "--probe" -> probe = value;
        case "--scenarios" -> scenarios = Path.of(value);
        case "--plays" -> plays = number(option, value, 1);
        case "--disks" -> disks = directory(Path.of(value));
        case "--etcd" -> etcd = program(Path.of(value), "etcd");
        case "--etcd-next" -> next = program(Path.of(value), "etcd");
        case "--watch" -> watch = value;
        case "--grace" -> grace = number(option, value, 0);
        case "--settle" -> settle = number(option, value, 1);
        case "--json" -> json = Path.of(value);
        case "--traces" -> traces = directory(Path.of(value));
        case "--sidecar" -> sidecar = value;
        case "--alert-rules" -> alertRules = Path.of(value).toAbsolutePath();
        case "--keep" -> keep = Path.of(value);
        case "--prometheus" ->
            prometheus = program(Path.of(value), "prometheus").resolveSibling("");
        default -> throw new IllegalArgumentException("unknown option " + option);
      }
    }
    if (nights != null && keep == null) {
      throw new IllegalArgumentException("--night needs --keep");
    }
    if (alertRules != null
        && ((prometheus == null && nights == null) || !Files.isRegularFile(alertRules))) {
      throw new IllegalArgumentException("--alert-rules needs an existing file, and --prometheus");
    }
    if (protect != null && (!List.of("off", "dry-run", "on").contains(protect) || keep == null)) {
      throw new IllegalArgumentException("--protect takes off, dry-run or on, and needs --keep");
    }
    return new LabOptions(
        scenarios,
        List.copyOf(names),
        plays,
        disks,
        etcd,
        next,
        watch,
        sidecar,
        grace,
        settle,
        protect,
        defragMib,
        nights,
        campaign == null ? null : Seeds.parse("--campaign", campaign),
        baseline,
        parallel,
        new PlayOutput(json, keep, prometheus, alertRules, traces),
        list,
        new EarlierPlays(List.copyOf(explained), probe));
  }

  private static Path directory(Path given) {
    if (!Files.isDirectory(given)) {
      throw new IllegalArgumentException(given + " is not a directory");
    }
    return given.toAbsolutePath();
  }

  private static Path program(Path directory, String name) {
    for (Path candidate :
        List.of(
            directory.resolve(name),
            directory.resolve("bin").resolve(name),
            directory.resolve("usr").resolve("bin").resolve(name))) {
      if (Files.isExecutable(candidate) && Files.isRegularFile(candidate)) {
        return candidate.toAbsolutePath();
      }
    }
    throw new IllegalArgumentException("no " + name + " in " + directory);
  }

  private static int number(String option, String text, int least) {
    try {
      int number = Integer.parseInt(text);
      if (number >= least) {
        return number;
      }
    } catch (NumberFormatException malformed) {
      // The exception below reports this. It uses the same message for text that is not a number
      // and for a number that is too small.
    }
    throw new IllegalArgumentException(option + " takes numbers from " + least + ", not " + text);
  }

  /** Returns the scenarios to run, in the order given on the command line. */
  public List<Scenario> chosen(List<Scenario> all) {
    if (names.isEmpty()) {
      return all;
    }
    return names.stream()
        .map(name ->
            all.stream()
                .filter(scenario -> scenario.name().equals(name))
                .findFirst()
                .orElseThrow(
                    () -> new IllegalArgumentException("no scenario " + name + "; see --list")))
        .toList();
  }
}
