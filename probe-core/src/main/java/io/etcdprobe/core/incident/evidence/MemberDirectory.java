package io.etcdprobe.core.incident.evidence;

import io.etcdprobe.core.common.timing.ElectionTiming;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Maps each source (a log or a set of metrics) to its member. One member can have several sources,
 * such as rotated logs, or a log and metrics. This class also translates the member IDs that etcd
 * uses into names.
 */
public final class MemberDirectory {

  /** The length of a shortened member ID, which is still enough to tell members apart. */
  private static final int SHORT_ID = 8;

  private static final String POD = "etcd-";

  private final Map<String, String> names = new HashMap<>();
  private final Map<String, MemberCoverage> members = new LinkedHashMap<>();
  private final List<UnreadMember> others = new ArrayList<>();
  private @Nullable ElectionTiming timing;

  /**
   * Finds out which member each log or set of metrics belongs to.
   *
   * @param peers the IDs, addresses and names that the members logged about each other
   */
  public MemberDirectory(List<SourceSummary> sources, PeerNames peers) {
    Map<String, String> byId = new HashMap<>();
    for (SourceSummary source : sources) {
      if (!source.id().isEmpty()) {
        byId.computeIfAbsent(source.id(), id -> bestName(id, sources, peers));
      }
    }
    for (String name : shared(sources, byId)) {
      byId.putAll(byNode(name, sources, byId));
    }
    Set<String> shared = shared(sources, byId);
    for (SourceSummary source : sources) {
      String id = source.id().isEmpty() ? idOnNode(called(source), sources, peers) : source.id();
      String name;
      if (id.isEmpty()) {
        name = shortestOnNode(called(source), sources);
      } else {
        String known = byId.computeIfAbsent(id, _ -> called(source));
        name = shared.contains(known) && !peers.isKnown(id) ? known + " " + brief(id) : known;
        names.put(id, name);
        // Also map the member's address to its name, because log lines about rejected connections
        // show only the address.
        if (!peers.node(id).isEmpty()) {
          names.put(peers.node(id), name);
        }
      }
      names.put(source.key(), name);
      if (source.present()) {
        members.merge(name, coverage(name, id, source), MemberCoverage::and);
      }
      timing = source.timing() == null ? timing : source.timing();
    }
    peers.addresses().forEach((id, address) -> unread(id, address, peers));
  }

  private static String called(SourceSummary source) {
    return source.name().isEmpty() ? source.label() : source.name();
  }

  /**
   * Returns a member's name, falling back to its pod or node, its address, or the start of its ID.
   */
  private static String bestName(String id, List<SourceSummary> sources, PeerNames peers) {
    return aliases(id, sources, peers).findFirst().orElse(brief(id));
  }

  /**
   * Returns the possible names of a member, best first. The order does not depend on the order of
   * the files.
   */
  private static Stream<String> aliases(String id, List<SourceSummary> sources, PeerNames peers) {
    List<SourceSummary> own = sources.stream().filter(source -> source.id().equals(id)).toList();
    return Stream.of(
            own.stream().map(SourceSummary::name).sorted(),
            Stream.of(peers.name(id)),
            own.stream().filter(SourceSummary::log).map(SourceSummary::label).sorted(),
            own.stream().map(SourceSummary::label).sorted(),
            Stream.of(peers.node(id)))
        .flatMap(Function.identity())
        .filter(alias -> !alias.isEmpty());
  }

  /**
   * Returns the ID of the only member on a node, or an empty string if there are none or several.
   */
  private static String idOnNode(String node, List<SourceSummary> sources, PeerNames peers) {
    List<String> ids =
        Stream.concat(sources.stream().map(SourceSummary::id), peers.addresses().keySet().stream())
            .filter(id -> !id.isEmpty() && !peers.removed(id))
            .distinct()
            .filter(id -> aliases(id, sources, peers).anyMatch(alias -> sameNode(alias, node)))
            .toList();
    return ids.size() == 1 ? ids.getFirst() : "";
  }

  /**
   * Returns the shortest name for a node, so that all its logs and metrics get the same name. Only
   * inputs that have no member ID are considered.
   */
  private static String shortestOnNode(String node, List<SourceSummary> sources) {
    return sources.stream()
        .filter(source -> source.id().isEmpty())
        .map(MemberDirectory::called)
        .filter(name -> sameNode(name, node))
        .min(Comparator.comparingInt(String::length).thenComparing(Function.identity()))
        .orElse(node);
  }

  /**
   * Returns whether two names refer to the same node. A static pod is named {@code etcd-NODE}, and
   * syslog may omit the domain.
   */
  public static boolean sameNode(String one, String other) {
    String first = one.startsWith(POD) ? one.substring(POD.length()) : one;
    String second = other.startsWith(POD) ? other.substring(POD.length()) : other;
    return !first.isEmpty()
        && !second.isEmpty()
        && (first.equals(second)
            || first.startsWith(second + ".")
            || second.startsWith(first + "."));
  }

  /** Returns whether two different members have the same name, apart from any appended ID. */
  public static boolean shareName(String one, String other) {
    int id = one.lastIndexOf(' ') + 1;
    return id > 0 && !one.equals(other) && (other + " ").startsWith(one.substring(0, id));
  }

  /**
   * Returns the names that several members share. This happens when a replacement member reuses the
   * old name. It also happens when a metrics agent on each host scrapes its local member at
   * 127.0.0.1.
   */
  private static Set<String> shared(List<SourceSummary> sources, Map<String, String> byId) {
    Map<String, Set<String>> ids = new HashMap<>();
    for (SourceSummary source : sources) {
      String name = byId.get(source.id());
      if (name != null && (source.present() || !source.name().isEmpty())) {
        ids.computeIfAbsent(name, _ -> new HashSet<>()).add(source.id());
      }
    }
    ids.values().removeIf(each -> each.size() == 1);
    return ids.keySet();
  }

  /**
   * Maps member IDs to node names, to tell apart members that used the same name at the same time.
   * For example, all hosts may be named localhost. The map is empty if any node is unknown, or if
   * two of the members share a node.
   */
  private static Map<String, String> byNode(
      String name, List<SourceSummary> sources, Map<String, String> byId) {
    List<SourceSummary> logs =
        sources.stream().filter(each -> each.log() && name.equals(byId.get(each.id()))).toList();
    Map<String, String> nodes = new HashMap<>();
    boolean together = false;
    for (SourceSummary log : logs) {
      nodes.merge(log.id(), log.label(), BinaryOperator.maxBy(Comparator.naturalOrder()));
      together |=
          logs.stream()
              .filter(other -> !other.id().equals(log.id()))
              .anyMatch(
                  other -> other.time().overlaps(log.time().fromNanos(), log.time().toNanos()));
    }
    boolean distinct =
        !nodes.containsValue("") && Set.copyOf(nodes.values()).size() == nodes.size();
    return together && distinct ? nodes : Map.of();
  }

  /**
   * Names a member that has no logs or metrics of its own. If the name is already taken, the ID is
   * appended. This happens because a replacement member reuses the old name and address.
   */
  private void unread(String id, String address, PeerNames peers) {
    if (names.containsKey(id)) {
      return;
    }
    String loggedName = peers.name(id);
    boolean taken = peers.removed(id) || names.containsValue(loggedName);
    String name =
        loggedName.isEmpty() ? brief(id) : taken ? loggedName + " " + brief(id) : loggedName;
    names.put(id, name);
    if (!peers.removed(id)) {
      // Also map the member's address to its name, because log lines about rejected connections
      // show only the address.
      if (!peers.node(id).isEmpty()) {
        names.putIfAbsent(peers.node(id), name);
      }
      others.add(new UnreadMember(name, id, address.isEmpty() ? null : address));
    }
  }

  private static MemberCoverage coverage(String name, String memberId, SourceSummary source) {
    String id = memberId.isEmpty() ? null : memberId;
    long from = source.time().fromNanos();
    long to = source.time().toNanos();
    return source.log()
        ? MemberCoverage.ofLog(name, id, from, to).absent(source.absences())
        : MemberCoverage.ofMetrics(name, id, from, to, source.stepNanos());
  }

  /**
   * Returns a member's name. The argument is the member's ID, its address, or the key of one of its
   * logs or sets of metrics.
   */
  public String name(String keyOrId) {
    String name = names.get(keyOrId);
    return name == null ? brief(keyOrId) : name;
  }

  private static String brief(String id) {
    boolean hexadecimal = id.chars().allMatch(one -> Character.digit(one, 16) >= 0);
    return hexadecimal && id.length() > SHORT_ID ? id.substring(0, SHORT_ID) : id;
  }

  /** Returns the members, in the same order as their logs and metrics were given. */
  public List<MemberCoverage> members() {
    return List.copyOf(members.values());
  }

  /**
   * Returns the members that have no logs or metrics of their own, but that other members mention.
   */
  public List<UnreadMember> others() {
    return List.copyOf(others);
  }

  /**
   * Returns the cluster's heartbeat interval and election timeout, or null if no log or metric
   * states them.
   */
  public @Nullable ElectionTiming timing() {
    return timing;
  }
}
