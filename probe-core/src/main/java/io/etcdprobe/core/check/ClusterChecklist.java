package io.etcdprobe.core.check;

import static io.etcdprobe.core.finding.WatchStatus.OK;
import static io.etcdprobe.core.finding.WatchStatus.UNKNOWN;

import io.etcdprobe.core.canstop.ClusterAvailability;
import io.etcdprobe.core.canstop.MemberAvailability;
import io.etcdprobe.core.check.CheckReport.Item;
import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.latency.FigureText;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.finding.CertificateExpiry;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Headline;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.PeersReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.finding.WatchStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sorts a watch's findings into the checklist. It adds no rules of its own, so {@code check} and
 * {@code watch} always agree. A row is OK only if its values were measured.
 *
 * @param watch the last report of the watch
 * @param unconfirmed what rules suspected, but had not seen for long enough to report
 * @param machine the local member's machine; null if the cluster was checked from elsewhere
 */
public record ClusterChecklist(
    WatchReport watch, List<Finding> unconfirmed, @Nullable MachineReading machine) {

  private static final List<Topic> TOPICS =
      List.of(
          Topic.QUORUM,
          Topic.DISK,
          Topic.CPU,
          Topic.NETWORK,
          Topic.DATABASE,
          Topic.CERTIFICATES,
          Topic.SETTINGS);

  /** Creates the checklist of a report alone, such as a sidecar's or a saved one. */
  public ClusterChecklist(WatchReport watch) {
    this(watch, List.of(), null);
  }

  /**
   * Returns the result.
   *
   * @param place where the cluster is, such as {@code at 10.0.0.1:2379}; may be empty
   */
  public CheckReport report(Tool tool, String place) {
    List<Item> items = TOPICS.stream().map(this::item).toList();
    Headline headline = Headline.of(watch);
    Optional<Finding> lead = headline.finding();
    return new CheckReport(
        tool,
        watch.time(),
        watch.status(),
        lead.map(this::problems).orElseGet(() -> headline.title() + gaps(items)),
        subject(place),
        items,
        lead.map(Finding::impact).orElse(""),
        lead.map(Finding::advice).orElseGet(this::withoutProblem),
        watch,
        null);
  }

  /** Names the lead finding, and one more if there is one. */
  private String problems(Finding lead) {
    List<Finding> others =
        watch.findings().stream()
            .filter(found -> found.severity() != Severity.INFO && !found.equals(lead))
            .toList();
    return Headline.title(lead)
        + switch (others.size()) {
          case 0 -> "";
          case 1 -> ". " + Headline.title(others.getFirst());
          default ->
              ". " + Headline.title(others.getFirst()) + " (and " + (others.size() - 1) + " more)";
        };
  }

  private String gaps(List<Item> items) {
    List<String> unknown =
        items.stream()
            .filter(item -> item.status() == UNKNOWN)
            .map(item -> item.topic().title())
            .toList();
    return unknown.isEmpty() || watch.status() != OK
        ? ""
        : ", as far as was seen. Unknown: " + String.join(", ", unknown);
  }

  private String withoutProblem() {
    if (!unconfirmed.isEmpty() || watch.status() == UNKNOWN) {
      return "Run the same command with --duration 1m, to check for longer.";
    }
    if (responding().anyMatch(MemberReport::diskUnseen)) {
      return "To see the disks, pass --metrics-endpoints, or run on each member: `sudo etcd-probe"
                 + " check`";
    }
    return watch.findings().stream().findFirst().map(Finding::advice).orElse("");
  }

  private String subject(String place) {
    int members = Math.max(watch.known(), watch.cluster().size() + watch.cluster().learners());
    return "Found etcd"
        + (versions().isEmpty() ? "" : " " + versions())
        + (place.isEmpty() ? "" : " " + place)
        + ", "
        + count(members, "member");
  }

  private Item item(Topic topic) {
    List<Finding> all = about(topic, watch.findings());
    List<Finding> problems =
        all.stream().filter(found -> found.severity() != Severity.INFO).toList();
    if (!problems.isEmpty()) {
      return new Item(topic, WatchStatus.of(problems), texts(problems));
    }
    List<Finding> suspected = about(topic, unconfirmed);
    if (!suspected.isEmpty()) {
      return new Item(topic, UNKNOWN, "not confirmed: " + texts(suspected));
    }
    Item measured = measured(topic);
    return all.isEmpty()
        ? measured
        : new Item(topic, measured.status(), measured.text() + ". Note: " + texts(all));
  }

  private static List<Finding> about(Topic topic, List<Finding> findings) {
    return findings.stream().filter(found -> Topic.of(found.cause()) == topic).toList();
  }

  /** Joins the findings' texts. Members with the same text share it. */
  private static String texts(List<Finding> findings) {
    Map<String, List<String>> members = new LinkedHashMap<>();
    findings.forEach(
        found -> members.computeIfAbsent(found.text(), _ -> new ArrayList<>()).add(found.member()));
    return members.entrySet().stream()
        .map(same ->
            same.getValue().equals(List.of(Finding.CLUSTER))
                ? same.getKey()
                : String.join(", ", same.getValue()) + ": " + same.getKey())
        .collect(Collectors.joining("; "));
  }

  private Item measured(Topic topic) {
    if (watch.answering() == 0) {
      return new Item(topic, UNKNOWN, "no member responds");
    }
    return switch (topic) {
      case QUORUM -> quorum();
      case DISK -> disk();
      case CPU -> cpu();
      case NETWORK -> network();
      case DATABASE -> database();
      case CERTIFICATES -> certificates();
      case SETTINGS -> settings();
      case FILESYSTEM, CLOCK ->
          throw new IllegalArgumentException(topic + " is only for a machine without etcd");
    };
  }

  private Item quorum() {
    String leader = watch.cluster().leader();
    int silent = watch.members().size() - watch.answering();
    String text =
        "%d of %s up, %s"
            .formatted(
                watch.answering(),
                count(watch.known(), "member"),
                leader.isEmpty() ? "no leader is known" : leader + " leads");
    if (watch.status() == UNKNOWN) {
      return new Item(Topic.QUORUM, UNKNOWN, text + "; " + watch.whyUnknown());
    }
    String unwatched =
        watch.unwatched().stream()
            .map(other -> "; " + other.name() + " not checked: " + other.reason())
            .collect(Collectors.joining());
    return new Item(
        Topic.QUORUM,
        leader.isEmpty() || silent > 0 ? UNKNOWN : OK,
        text + unwatched + silentMembers());
  }

  private String silentMembers() {
    List<String> silent =
        watch.members().stream()
            .filter(member -> !member.reachable())
            .map(MemberReport::name)
            .sorted()
            .toList();
    return silent.isEmpty() ? "" : "; no response from " + String.join(", ", silent);
  }

  private Item disk() {
    List<String> unseen =
        responding().filter(MemberReport::diskUnseen).map(MemberReport::name).toList();
    if (unseen.size() == watch.answering()) {
      return new Item(Topic.DISK, UNKNOWN, "not visible from here (no access to the metrics)");
    }
    String p99 = latencies(MemberReport.DISK);
    Long free = machine == null ? null : machine.freeBytes();
    return new Item(
        Topic.DISK,
        unseen.isEmpty() ? OK : UNKNOWN,
        (p99.isEmpty() ? "no slow fsync (too few writes for a p99)" : "fsync p99 " + p99)
            + (free == null ? "" : "; " + FigureText.bytes(free) + " free")
            + (unseen.isEmpty() ? "" : "; not visible from here: " + String.join(", ", unseen)));
  }

  private Item cpu() {
    if (responding().allMatch(member -> member.troubles().containsKey("raft-status"))) {
      return new Item(Topic.CPU, UNKNOWN, "not visible from here (no access to /debug/vars)");
    }
    Double steal = machine == null ? null : machine.stealRatio();
    return new Item(
        Topic.CPU,
        OK,
        "no pauses"
            + (steal == null
                ? "; steal is not visible from here"
                : ", " + FigureText.percent(steal) + " steal on this node"));
  }

  private Item network() {
    if (watch.known() == 1 && watch.cluster().size() <= 1) {
      return new Item(Topic.NETWORK, OK, "a single member has no peers");
    }
    PeersReport peers = watch.peers();
    List<PeersReport.Peer> paths = peers == null ? List.of() : peers.paths();
    OptionalLong roundTrip =
        paths.stream()
            .map(PeersReport.Peer::roundTripNanos)
            .filter(Objects::nonNull)
            .mapToLong(Long::longValue)
            .max();
    if (roundTrip.isPresent()) {
      long lost = paths.stream().mapToLong(PeersReport.Peer::resentSegments).sum();
      long sent = paths.stream().mapToLong(PeersReport.Peer::sentSegments).sum();
      return new Item(
          Topic.NETWORK,
          OK,
          "round trip up to %s, %s"
              .formatted(
                  FigureText.nanos((double) roundTrip.getAsLong()),
                  lost == 0 ? "no packet loss" : lost + " of " + sent + " packets lost"));
    }
    // A linearizable read takes a round trip from the leader to a quorum.
    OptionalLong read =
        responding()
            .map(member -> member.latency().get("linearizable-read"))
            .filter(Objects::nonNull)
            .mapToLong(Long::longValue)
            .max();
    return read.isPresent()
        ? new Item(
            Topic.NETWORK,
            OK,
            "quorum reads take "
                + FigureText.nanos((double) read.getAsLong())
                + "; loss is not visible from here")
        : new Item(Topic.NETWORK, UNKNOWN, "not measured, because no quorum read succeeded");
  }

  private Item database() {
    MemberReport largest =
        responding().max(Comparator.comparingLong(MemberReport::dbBytes)).orElseThrow();
    if (largest.dbBytes() == 0) {
      return new Item(Topic.DATABASE, UNKNOWN, "no member reported its size");
    }
    ClusterAvailability availability = watch.availability();
    boolean noAlarms =
        availability != null && availability.alarmsSeen() && availability.alarms().isEmpty();
    return new Item(
        Topic.DATABASE,
        OK,
        FigureText.bytes((double) largest.dbBytes())
            + (largest.quotaBytes() == 0
                ? " (quota not visible)"
                : " of " + FigureText.bytes((double) largest.quotaBytes()))
            + (noAlarms ? ", no alarms" : ""));
  }

  private Item certificates() {
    Optional<CertificateExpiry> first =
        watch.certificates().stream().min(Comparator.comparing(CertificateExpiry::expires));
    if (first.isPresent()) {
      Duration left = Duration.between(watch.time(), first.get().expires());
      return new Item(
          Topic.CERTIFICATES,
          OK,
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
        ? new Item(Topic.CERTIFICATES, UNKNOWN, "none could be read")
        : new Item(Topic.CERTIFICATES, OK, "none, because TLS is off");
  }

  private Item settings() {
    Optional<MemberTiming> timing =
        responding()
            .map(MemberReport::timing)
            .filter(Objects::nonNull)
            .min(Comparator.comparing(MemberTiming::origin));
    String text = timing.map(ClusterChecklist::timing).orElse("timing not visible");
    return versions().isEmpty()
        ? new Item(Topic.SETTINGS, UNKNOWN, "no member reported its version")
        : new Item(Topic.SETTINGS, OK, text);
  }

  private static String timing(MemberTiming known) {
    String heartbeat = FigureText.nanos((double) known.timing().heartbeatNanos());
    String election = FigureText.nanos((double) known.timing().election().toNanos());
    return switch (known.origin()) {
      case CONFIGURED -> "heartbeat " + heartbeat + ", election timeout " + election;
      case GIVEN -> "heartbeat " + heartbeat + ", election timeout " + election + " (as given)";
      case MEASURED -> "election timeout about " + election;
      case ASSUMED -> "timing not visible, so etcd's defaults are assumed";
    };
  }

  /** Returns each member's value if there are few, else the highest. Empty if there is none. */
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
            .map(value -> value.getKey() + " " + FigureText.nanos((double) value.getValue()))
            .collect(Collectors.joining(", "));
    boolean brief = values.size() > 1 && each.length() <= 30;
    return brief
        ? each
        : (values.size() > 1 ? "up to " : "")
            + FigureText.nanos((double) Collections.max(values.values()));
  }

  private String versions() {
    return responding()
        .map(MemberReport::version)
        .filter(version -> !version.isEmpty())
        .distinct()
        .sorted()
        .collect(Collectors.joining(" and "));
  }

  private Stream<MemberReport> responding() {
    return watch.members().stream()
        .filter(MemberReport::reachable)
        .sorted(Comparator.comparing(MemberReport::name));
  }

  private static String count(int count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }
}
