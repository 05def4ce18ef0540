package io.etcdprobe.core.incident.evidence;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Collects the IDs, addresses and names that members log about their peers. etcd's log lines
 * identify peers by ID, but users know them by name.
 */
public final class PeerNames {

  /** The maximum number of peers to track. Only garbage input has more. */
  private static final int MAX_PEERS = 64;

  private final Map<String, String> addresses = new LinkedHashMap<>();
  private final Map<String, String> names = new LinkedHashMap<>();
  private final Map<String, String> known = new HashMap<>();
  private final Set<String> removed = new HashSet<>();

  /**
   * Maps a member ID to the logs that mention this member. Each log is identified by its key, which
   * is set with {@link #writer(String)}.
   */
  private final Map<String, Set<String>> writers = new HashMap<>();

  private String writer = "";

  /**
   * Sets the log that is being read, identified by its key. Peers that are recorded after this call
   * count as mentioned in that log.
   */
  public void writer(String key) {
    writer = key;
  }

  /** Returns the IDs of all members that one log mentions. The key identifies the log. */
  public List<String> mentionedIn(String key) {
    return writers.entrySet().stream()
        .filter(each -> each.getValue().contains(key))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Records a member whose name is known from elsewhere, such as the running cluster. */
  public void known(String id, String name) {
    known.put(id, name);
    peer(id);
  }

  /** Returns whether any log names a member ID. */
  public boolean mentions(String id) {
    return addresses.containsKey(id);
  }

  /** Returns whether a member was recorded with {@link #known}. */
  boolean isKnown(String id) {
    return known.containsKey(id);
  }

  /** Records that a peer with this ID exists. */
  public void peer(String id) {
    address(id, "");
  }

  /**
   * Records the address of a peer.
   *
   * @param url a URL such as {@code https://10.0.0.3:2380}, or empty if unknown
   */
  public void address(String id, String url) {
    if (!id.isEmpty() && (addresses.size() < MAX_PEERS || addresses.containsKey(id))) {
      addresses.merge(id, host(url), (old, logged) -> logged.isEmpty() ? old : logged);
      writers.computeIfAbsent(id, _ -> new HashSet<>()).add(writer);
    }
  }

  /**
   * Records a peer's host, and also uses the host as the peer's name. Does nothing if the peer's
   * address is already known.
   */
  public void host(String id, String host) {
    if (addresses.getOrDefault(id, "").isEmpty()) {
      address(id, host);
      name(host, host);
    }
  }

  /** Records that a member was removed from the cluster. */
  public void remove(String id) {
    if (removed.size() < MAX_PEERS) {
      removed.add(id);
    }
  }

  /** Returns whether a member was removed from the cluster. */
  boolean removed(String id) {
    return removed.contains(id);
  }

  /** Records the name of the member at an address. */
  public void name(String name, String url) {
    if (!name.isEmpty() && names.size() < MAX_PEERS) {
      names.putIfAbsent(host(url), name);
    }
  }

  private static String host(String url) {
    int scheme = url.indexOf("://");
    String host = scheme < 0 ? url : url.substring(scheme + 3);
    int path = host.indexOf('/');
    String bare = path < 0 ? host : host.substring(0, path);
    return bare.endsWith(":") ? bare.substring(0, bare.length() - 1) : bare;
  }

  /**
   * Returns a map from member ID to address. It includes removed members. An unknown address is an
   * empty string.
   */
  Map<String, String> addresses() {
    return addresses;
  }

  /**
   * Returns a member's host without the port. The result is empty if the host is unknown or if
   * another member has the same host.
   */
  String node(String id) {
    String node = withoutPort(addresses.getOrDefault(id, ""));
    long members =
        addresses.values().stream().filter(each -> withoutPort(each).equals(node)).count();
    return members > 1 || node.equals("localhost") || node.startsWith("127.") ? "" : node;
  }

  /** Returns the ID of the only member on a host, or empty if there are none or several. */
  public Optional<String> on(String host) {
    return addresses.keySet().stream()
        .filter(id -> !host.isEmpty() && withoutPort(addresses.getOrDefault(id, "")).equals(host))
        .filter(id -> !node(id).isEmpty())
        .findFirst();
  }

  /** Returns whether any log line shows a member with this node name or address. */
  public boolean hasMemberOn(String node) {
    return Stream.concat(
            names.values().stream(), addresses.values().stream().map(PeerNames::withoutPort))
        .anyMatch(each -> MemberDirectory.sameNode(each, node));
  }

  private static String withoutPort(String address) {
    return address.replaceFirst(":\\d+$", "");
  }

  /** Returns the name of the member with this ID, or an empty string if no log line has it. */
  String name(String id) {
    String address = addresses.getOrDefault(id, "");
    return known.getOrDefault(id, address.isEmpty() ? "" : names.getOrDefault(address, ""));
  }
}
