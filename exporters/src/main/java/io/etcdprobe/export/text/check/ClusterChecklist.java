package io.etcdprobe.export.text.check;

import static io.etcdprobe.core.common.limit.Status.OK;
import static io.etcdprobe.core.common.limit.Status.UNKNOWN;

import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.availability.MemberAvailability;
import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.core.check.CheckReport.Item;
import io.etcdprobe.core.check.Topic;
import io.etcdprobe.core.check.TopicStatus;
import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.common.storage.StackText;
import io.etcdprobe.core.common.storage.StorageStack;
import io.etcdprobe.core.common.text.Plural;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.Where.Role;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.CertificateExpiry;
import io.etcdprobe.core.finding.Doubt;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Headline;
import io.etcdprobe.core.finding.MachineReading;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Nature;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.member.ApiServer;
import io.etcdprobe.core.watch.fact.WalSyncs;
import io.etcdprobe.export.text.CulpritText;
import io.etcdprobe.export.text.FindingImpactText;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the checklist from the findings of a watch, which monitors the cluster as the {@code
 * watch} command does. This class adds no rules of its own, so {@code check} and {@code watch}
 * always agree. A row is OK only if its values were measured.
 *
 * @param watch the last report of the watch
 * @param machine the words for the node that the report was made on
 */
public record ClusterChecklist(WatchReport watch, String machine) {

  private static final List<Topic> TOPICS =
      List.of(
          Topic.QUORUM,
          Topic.DISK,
          Topic.CPU,
          Topic.MEMORY,
          Topic.LIMITS,
          Topic.NETWORK,
          Topic.DATABASE,
          Topic.CERTIFICATES,
          Topic.SETTINGS);

  /** Takes a report that was made on this machine. */
  public ClusterChecklist(WatchReport watch) {
    this(watch, "this node");
  }

  /**
   * Builds the check report.
   *
   * @param place where etcd was found, such as " at 10.0.0.1:2379"; may be empty. The report prints
   *     this text after the etcd version
   */
  public CheckReport report(Tool tool, String place) {
    List<Item> items =
        TOPICS.stream()
            .filter(this::shown)
            .map(this::item)
            .map(this::withStack)
            .map(this::withNotes)
            .toList();
    Headline headline = Headline.of(watch, 2, CulpritText::title);
    Optional<Finding> lead = headline.finding();
    return CheckReport.of(tool, watch, subject(place))
        .withRows(items)
        .withLead(
            lead.isPresent() ? headline.title() : withoutProblem(headline, items),
            lead.map(each -> FindingImpactText.of(each, watch)).orElse(""),
            lead.map(this::next).orElseGet(this::nextWithoutProblem));
  }

  /** Returns the steps for the leading problem, and then for another member's own fault. */
  private List<Step> next(Finding lead) {
    return watch.trouble().stream()
        .filter(each -> isFault(lead) && isFault(each))
        .filter(each -> !each.member().equals(lead.member()) && each.cause() != lead.cause())
        .filter(each -> !lead.advice().containsAll(each.advice()))
        .findFirst()
        .map(each ->
            Step.concat(
                List.of(Step.of("Then see to " + Step.name(each.member()) + ".")), each.advice()))
        .map(second -> Step.concat(lead.advice(), second))
        .orElse(lead.advice());
  }

  private static boolean isFault(Finding finding) {
    return !finding.member().equals(Finding.CLUSTER)
        && !finding.cause().ofCluster()
        && !Nature.of(finding.cause()).symptom();
  }

  /**
   * Returns one text per cause, joined by semicolons. Each text describes the first finding with
   * that cause and names the other affected members.
   */
  private static String texts(List<Finding> findings) {
    return Headline.byCause(findings).stream()
        .map(ClusterChecklist::text)
        .collect(Collectors.joining("; "));
  }

  private static String text(List<Finding> same) {
    Finding first = same.getFirst();
    if (same.stream().map(CulpritText::detail).distinct().count() > 1) {
      return first.member()
          + ": "
          + CulpritText.detail(first)
          + " (also "
          + Headline.members(same.subList(1, same.size()))
          + ")";
    }
    return first.member().equals(Finding.CLUSTER)
        ? CulpritText.detail(first)
        : Headline.members(same) + ": " + CulpritText.detail(first);
  }

  /**
   * Returns the headline for a report without problems. It calls the members healthy only if every
   * row was measured.
   */
  private String withoutProblem(Headline headline, List<Item> items) {
    List<String> unknown =
        items.stream()
            .filter(item -> item.status() == null)
            .map(item -> item.topic().title())
            .toList();
    if (watch.status() == OK && closedPort().isPresent()) {
      return headline.title() + ". " + Headline.title(closedPort().orElseThrow());
    }
    return unknown.isEmpty() || watch.status() != OK
        ? headline.title()
        : "No problem found"
            + Headline.caveat(watch)
            + ". No data for: "
            + String.join(", ", unknown);
  }

  /** Returns the note about a member that works, but whose client port we cannot reach. */
  private Optional<Finding> closedPort() {
    return watch.findings().stream()
        .filter(each -> each.cause() == Cause.NOT_REACHABLE && takesPart(each))
        .findFirst();
  }

  private static boolean takesPart(Finding finding) {
    return Measure.REACHED_BY_PEERS.of(finding.evidence()) > 0;
  }

  /** Counts the members that respond, and those that lead or keep up without responding to us. */
  private long up() {
    return watch.respondingCount()
        + watch.findings().stream()
            .filter(ClusterChecklist::takesPart)
            .map(Finding::member)
            .distinct()
            .filter(name -> responding().noneMatch(each -> each.name().equals(name)))
            .count();
  }

  private List<Step> nextWithoutProblem() {
    if (doubts(Doubt.Kind.PROXY)) {
      return List.of(Step.of("Pass the members' own client URLs with --endpoints."));
    }
    if (doubts(Doubt.Kind.TUNNEL)) {
      return List.of(
          Step.of(
              "Run it again. If that gives the same result, run it closer to the API server, or"
                  + " install the sidecar, which needs no tunnel to measure."));
    }
    if (doubts(Doubt.Kind.PROBE_STARVED)) {
      return List.of(Step.of("Run etcd-probe without a CPU limit, or on a less busy machine."));
    }
    if (watch.status() == UNKNOWN && doubts(Doubt.Kind.TESTS_FAIL)) {
      return List.of(
          Step.of(
              "If etcd rejects the requests, check --user, --password-file and --cert. If they time"
                  + " out, run the same command with --duration 1m."));
    }
    if (watch.status() == UNKNOWN) {
      return List.of(Step.of("Run the same command with --duration 1m, to check for longer."));
    }
    if (closedPort().isPresent()) {
      return Step.concat(
          List.of(Step.of("If the client port is closed on purpose, nothing needs to change.")),
          closedPort().orElseThrow().advice());
    }
    if (responding().anyMatch(MemberReport::diskUnseen)) {
      return List.of(
          Step.check(
                  "To see the disks, pass --metrics-endpoints, or check from the node",
                  Role.EACH_MEMBER)
              .optional());
    }
    return watch.findings().stream()
        .filter(found -> found.cause().permanent() || Measure.SWAPPED_BYTES.isIn(found.evidence()))
        .findFirst()
        .map(ClusterChecklist::adviceOnNote)
        .orElse(List.of());
  }

  /** Names the note first, because its row is left out if the screen is full. */
  private static List<Step> adviceOnNote(Finding note) {
    return Step.concat(
        List.of(
            Step.of(
                "Not urgent: "
                    + (note.cause().permanent() ? note.cause().text() : note.text())
                    + ".")),
        note.advice());
  }

  private String subject(String place) {
    int members = Math.max(watch.known(), watch.cluster().size() + watch.cluster().learners());
    return "Found etcd"
        + (versions().isEmpty() ? "" : " " + versions())
        + place
        + (members == 0 || sizeUnknown() ? "" : ", " + Plural.of(members, "member"))
        + apiServers();
  }

  /** Returns whether the only known member did not say if there are others. */
  private boolean sizeUnknown() {
    return watch.known() == 1 && watch.cluster().size() == 0;
  }

  private String apiServers() {
    List<ApiServer> servers = watch.cluster().apiServers();
    // Their keys also expire while etcd refuses writes.
    return servers == null
            || (servers.stream().noneMatch(ApiServer::alive)
                && watch.findings().stream().anyMatch(found -> found.cause() == Cause.ALARM))
        ? ""
        : ", " + Plural.of(servers.stream().filter(ApiServer::alive).count(), "API server");
  }

  /**
   * Most members have no memory limit, and the kernel's tables have room. So those rows appear only
   * for a problem.
   */
  private boolean shown(Topic topic) {
    return (topic != Topic.MEMORY && topic != Topic.LIMITS)
        || Finding.worst(topic.select(watch.findings())) != OK
        || !topic.select(watch.unconfirmed()).isEmpty();
  }

  private Item withStack(Item item) {
    MachineReading machine = watch.machine();
    String stacks =
        machine == null || item.topic() != Topic.DISK
            ? ""
            : machine.stacks().stream()
                .filter(StorageStack::layered)
                .map(each -> new StackText(each, true).line())
                .collect(Collectors.joining("; "));
    return stacks.isEmpty()
        ? item
        : new Item(item.topic(), item.status(), item.text() + ". This node has " + stacks);
  }

  private Item item(Topic topic) {
    List<Finding> all = topic.select(watch.findings());
    List<Finding> problems =
        all.stream().filter(found -> found.severity() != Severity.INFO).toList();
    if (!problems.isEmpty()) {
      // These findings do not say how many members are left.
      boolean late = problems.stream().allMatch(found -> found.cause() == Cause.UNRESPONSIVE);
      return row(topic, texts(problems) + (late ? "; " + quorum().text() : ""));
    }
    List<Finding> suspected = topic.select(watch.unconfirmed());
    if (!suspected.isEmpty()) {
      return row(topic, "not confirmed: " + texts(suspected));
    }
    Item measured = withScope(measured(topic));
    if (measured.status() != null
        && new TopicStatus(watch)
            .doubt(topic)
            .filter(kind -> kind == Doubt.Kind.WAITING || kind == Doubt.Kind.TOO_EARLY)
            .isPresent()) {
      return row(topic, "not measured on all members yet");
    }
    return measured;
  }

  /** Adds the notes. Beside a problem, most of them would distract. */
  private Item withNotes(Item item) {
    List<Finding> notes =
        item.topic().select(watch.findings()).stream()
            .filter(found -> found.severity() == Severity.INFO)
            .filter(found -> watch.status() == OK || explainsProblem(found))
            .toList();
    return notes.isEmpty()
        ? item
        : new Item(item.topic(), item.status(), item.text() + ". Note: " + texts(notes));
  }

  /** Returns whether a note says why a member is missing, or why its cause is not certain. */
  private boolean explainsProblem(Finding note) {
    return note.cause() == Cause.NOT_SERVING
        || (note.cause() == Cause.VIEW_MISSING
            && watch.trouble().stream()
                .anyMatch(each ->
                    note.member().equals(Finding.CLUSTER)
                        ? each.reason() == null && (each.cause().stalls() || each.cause().ofLink())
                        : each.member().equals(note.member())));
  }

  /** Says so if a row about each member's machine covers only some of the members. */
  private Item withScope(Item item) {
    if (item.status() == null || !new TopicStatus(watch).partial(item.topic())) {
      return item;
    }
    String names = WordList.of(responding().map(MemberReport::name).toList());
    return new Item(item.topic(), item.status(), "only " + names + " checked: " + item.text());
  }

  private Item measured(Topic topic) {
    if (watch.respondingCount() == 0) {
      // A member that hangs does not list the others, which may be healthy.
      String silent =
          sizeUnknown() ? "the only known member does not respond" : "no member responds";
      return new Item(topic, null, doubts(Doubt.Kind.PROXY) ? "hidden by the proxy" : silent);
    }
    return switch (topic) {
      case QUORUM -> quorum();
      case DISK -> disk();
      case CPU -> cpu();
      case NETWORK -> new NetworkRow(watch).item();
      case DATABASE -> database();
      case CERTIFICATES -> certificates();
      case SETTINGS -> settings();
      case MEMORY,
          FILESYSTEM,
          CLOCK,
          SERVICE,
          LIMITS,
          PODS,
          ACCESS,
          ONGOING,
          EARLIER,
          RISK,
          HISTORY,
          LOG,
          KERNEL ->
          throw new IllegalArgumentException(topic + " is not measured by a watch");
    };
  }

  private Item row(Topic topic, String measurements) {
    return new Item(topic, new TopicStatus(watch).of(topic, true), measurements);
  }

  private boolean doubts(Doubt.Kind kind) {
    return watch.doubts().stream().anyMatch(doubt -> doubt.kind() == kind);
  }

  private Item quorum() {
    String leader = watch.cluster().leader();
    boolean behindLink =
        up() < watch.known() && Finding.worst(Topic.NETWORK.select(watch.findings())) != OK;
    String text =
        (sizeUnknown()
                ? "1 member responds, but it has not listed the others"
                : up()
                    + " of "
                    + Plural.of(watch.known(), "member")
                    + (behindLink ? " reached" : " up"))
            + (leader.isEmpty() ? ", no leader is known" : ", " + leader + " leads");
    String unwatched =
        watch.unwatched().stream()
            .map(other -> "; " + other.name() + " not checked: " + other.reason())
            .collect(Collectors.joining());
    return row(
        Topic.QUORUM,
        switch (new TopicStatus(watch).doubt(Topic.QUORUM).orElse(null)) {
          case TESTS_FAIL -> text + "; test requests fail";
          case TESTS_SLOW -> text + "; test requests are slow";
          case TUNNEL -> "late or missing responses through the port-forward";
          case PROBE_STARVED -> "requests are slow while etcd-probe is short of CPU";
          case null, default -> text + unwatched + margin() + withoutWrites();
        });
  }

  /** A user who may only read gets a verdict, like one who passes --no-writes. */
  private String withoutWrites() {
    return watch.members().stream()
            .anyMatch(each -> each.errors().getOrDefault("put", "").contains("permission denied"))
        ? "; no permission for test writes"
        : "";
  }

  /** Names the members that do not respond, and says when no further member may fail. */
  private String margin() {
    List<String> silent =
        watch.members().stream()
            .filter(member -> !member.reachable())
            .map(MemberReport::name)
            .sorted()
            .toList();
    List<String> cutOff = new TopicStatus(watch).cutOff();
    if (silent.isEmpty() && !cutOff.isEmpty()) {
      return "; " + String.join(", ", cutOff) + " cut off";
    }
    if (silent.isEmpty()) {
      return watch.cluster().toleratesNoFailure() ? "; tolerates no failure" : "";
    }
    boolean last =
        watch.unwatched().isEmpty()
            && Headline.worstOutage(watch).isEmpty()
            && !watch.cluster().leader().isEmpty()
            && watch.cluster().learners() == 0
            && up() == watch.cluster().quorum();
    return "; no response from "
        + String.join(", ", silent)
        + (last ? ", so one more failure stops all writes" : "");
  }

  private Item disk() {
    List<String> unseen =
        responding().filter(MemberReport::diskUnseen).map(MemberReport::name).toList();
    if (unseen.size() == watch.respondingCount()) {
      return new Item(Topic.DISK, null, "not visible from here (no access to the metrics)");
    }
    // etcd counts an fsync only when it ends, so the latencies are from before the stall.
    if (watch.findings().stream().anyMatch(found -> found.cause().ofOutage())) {
      return new Item(Topic.DISK, null, "not ruled out while writes stall");
    }
    MachineReading machine = watch.machine();
    Long free = machine == null ? null : machine.freeBytes();
    return new Item(
        Topic.DISK,
        new TopicStatus(watch).of(Topic.DISK, unseen.isEmpty()),
        fsync()
            + (free == null ? "" : "; " + ValueText.bytes(free) + " free")
            + (unseen.isEmpty() ? "" : "; not visible from here: " + String.join(", ", unseen)));
  }

  /** Describes the fsync p99, and says why one over etcd's limit is no warning. */
  private String fsync() {
    String values = latencies(MemberReport.DISK);
    if (values.isEmpty()) {
      return "no slow fsync (too few writes for a p99)";
    }
    double p99 =
        responding()
                .mapToLong(each -> each.latency().getOrDefault(MemberReport.DISK, 0L))
                .max()
                .orElse(0)
            / 1e9;
    if (p99 > WalSyncs.HARD_LIMIT_SECONDS) {
      return "too few slow fsyncs for a warning (p99 " + values + ")";
    }
    if (p99 > WalSyncs.SLOW_SECONDS) {
      return "fsync p99 " + values + " (10ms is ideal, warning from 50ms)";
    }
    return "fsync p99 "
        + values
        + (p99 == WalSyncs.SLOW_SECONDS ? " (rounded up, may be under 10ms)" : "");
  }

  private Item cpu() {
    if (responding().allMatch(member -> member.errors().containsKey("raft-status"))) {
      return new Item(Topic.CPU, null, "not visible from here (no access to /debug/vars)");
    }
    List<Finding> unexplained =
        watch.findings().stream()
            .filter(
                found -> found.cause() == Cause.UNRESPONSIVE && found.severity() != Severity.INFO)
            .toList();
    if (!unexplained.isEmpty()) {
      return new Item(Topic.CPU, null, "not ruled out for " + Headline.members(unexplained));
    }
    // A node that is cut off has no finding about a silent peer.
    List<String> silent =
        watch.members().stream()
            .filter(member -> !member.reachable())
            .map(MemberReport::name)
            .filter(name ->
                watch.findings().stream()
                    .noneMatch(
                        found -> found.member().equals(name) && found.severity() != Severity.INFO))
            .toList();
    if (!silent.isEmpty()
        && watch.findings().stream().anyMatch(found -> found.cause().ofOutage())) {
      return new Item(Topic.CPU, null, "not ruled out for " + WordList.of(silent));
    }
    MachineReading host = watch.machine();
    Double steal = host == null ? null : host.stealRatio();
    return row(
        Topic.CPU,
        "no long pauses"
            + (steal == null
                ? "; steal not visible from here"
                : ", " + ValueText.percent(steal) + " steal on " + machine));
  }

  private Item database() {
    MemberReport largest =
        responding().max(Comparator.comparingLong(MemberReport::dbBytes)).orElseThrow();
    if (largest.dbBytes() == 0) {
      return new Item(Topic.DATABASE, null, "no member reported its size");
    }
    ClusterAvailability availability = watch.availability();
    Long inUse = watch.dbInUseBytes(largest);
    boolean noAlarms =
        availability != null && availability.alarmsSeen() && availability.alarms().isEmpty();
    return row(
        Topic.DATABASE,
        ValueText.bytes((double) largest.dbBytes())
            + (largest.quotaBytes() == 0
                ? " (quota not visible)"
                : " of " + ValueText.bytes((double) largest.quotaBytes()))
            + (inUse == null ? "" : ", " + ValueText.bytes((double) inUse) + " in use")
            + (doubts(Doubt.Kind.GROWING) ? ", growing fast" : "")
            + (noAlarms ? ", no alarms" : ""));
  }

  private Item certificates() {
    Optional<CertificateExpiry> first =
        watch.certificates().stream().min(Comparator.comparing(CertificateExpiry::expires));
    if (first.isPresent()) {
      Duration left = Duration.between(watch.time(), first.get().expires());
      return row(
          Topic.CERTIFICATES,
          "%d checked, the first expires in %s"
              .formatted(
                  watch.certificates().size(),
                  left.toDays() > 1 ? left.toDays() + " days" : LatencyText.span(left)));
    }
    ClusterAvailability availability = watch.availability();
    boolean tls =
        responding().anyMatch(member -> member.endpoint().startsWith("https:"))
            || (availability != null
                && availability.members().stream().anyMatch(MemberAvailability::peerTls));
    return tls
        ? new Item(Topic.CERTIFICATES, null, "none could be read")
        : row(Topic.CERTIFICATES, "none, because TLS is off");
  }

  private Item settings() {
    Optional<MemberTiming> timing =
        responding()
            .map(MemberReport::timing)
            .filter(Objects::nonNull)
            .min(Ranked.by(MemberTiming::origin));
    String text = timing.map(ClusterChecklist::timing).orElse("timing not visible from here");
    return new Item(
        Topic.SETTINGS,
        new TopicStatus(watch)
            .of(Topic.SETTINGS, timing.filter(known -> !known.assumed()).isPresent()),
        text);
  }

  private static String timing(MemberTiming known) {
    String heartbeat = ValueText.nanos((double) known.timing().heartbeatNanos());
    String election = ValueText.nanos((double) known.timing().election().toNanos());
    return switch (known.origin()) {
      case CONFIGURED -> "heartbeat " + heartbeat + ", election timeout " + election;
      case GIVEN ->
          "heartbeat " + heartbeat + ", election timeout " + election + " (from the options)";
      case MEASURED -> "election timeout about " + election;
      case ASSUMED -> "timing not visible from here";
    };
  }

  /**
   * Formats the members' latencies as a list. If that text would be too long, formats only the
   * highest latency. Returns an empty string if there are no values.
   */
  private String latencies(String source) {
    Map<String, Long> values = new TreeMap<>();
    responding()
        .forEach(member ->
            Optional.ofNullable(member.latency().get(source))
                .ifPresent(nanos -> values.put(member.name(), nanos)));
    if (values.isEmpty()) {
      return "";
    }
    String each =
        values.entrySet().stream()
            .map(value -> value.getKey() + " " + ValueText.nanos((double) value.getValue()))
            .collect(Collectors.joining(", "));
    boolean brief = values.size() > 1 && each.length() <= 30;
    return brief
        ? each
        : (values.size() > 1 ? "up to " : "")
            + ValueText.nanos((double) Collections.max(values.values()));
  }

  private String versions() {
    return WordList.of(
        responding()
            .map(MemberReport::version)
            .filter(version -> !version.isEmpty())
            .distinct()
            .sorted()
            .toList());
  }

  private Stream<MemberReport> responding() {
    return watch.members().stream()
        .filter(MemberReport::reachable)
        .sorted(Comparator.comparing(MemberReport::name));
  }
}
