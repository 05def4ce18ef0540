package io.etcdprobe.core.explain.evidence;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The identifiers, addresses and names of members, as the lines of others have them. etcd's lines
 * name peers by their identifiers, people know them by names.
 */
public final class PeerNames {

  /** More come from garbage only. */
  private static final int MOST = 64;

  private final Map<String, String> addresses = new LinkedHashMap<>();
  private final Map<String, String> names = new LinkedHashMap<>();
  private final Set<String> removed = new HashSet<>();

  /** The keys of the logs that name each member. */
  private final Map<String, Set<String>> writers = new HashMap<>();

  private String writer = "";

  /** Sets the key of the log that the following calls come from. */
  public void writer(String key) {
    writer = key;
  }

  /**
   * Forgets the members of another cluster, and returns their IDs.
   *
   * @param theirs the keys of that cluster's logs
   * @param ours the keys of the logs whose members stay
   */
  public Set<String> forget(Set<String> theirs, Set<String> ours) {
    Set<String> ids = new HashSet<>();
    writers.forEach((id, logs) -> {
      if (!Collections.disjoint(logs, theirs) && Collections.disjoint(logs, ours)) {
        ids.add(id);
      }
    });
    addresses.keySet().removeAll(ids);
    return ids;
  }

  /** Adds what later logs show. */
  public void merge(PeerNames later) {
    later.addresses.forEach((id, address) -> {
      for (String log : later.writers.getOrDefault(id, Set.of())) {
        writer(log);
        address(id, address);
      }
    });
    later.names.forEach((address, name) -> name(name, address));
    later.removed.forEach(this::remove);
  }

  /** A peer with this identifier exists. */
  public void peer(String id) {
    address(id, "");
  }

  /**
   * A peer has this address.
   *
   * @param url such as {@code https://10.0.0.3:2380}; empty if unknown
   */
  public void address(String id, String url) {
    if (!id.isEmpty() && (addresses.size() < MOST || addresses.containsKey(id))) {
      addresses.merge(id, host(url), (old, told) -> told.isEmpty() ? old : told);
      writers.computeIfAbsent(id, _ -> new HashSet<>()).add(writer);
    }
  }

  /** The member was removed from the cluster. */
  public void remove(String id) {
    if (removed.size() < MOST) {
      removed.add(id);
    }
  }

  /** Whether a member was removed from the cluster. */
  boolean removed(String id) {
    return removed.contains(id);
  }

  /** The member at this address has this name. */
  public void name(String name, String url) {
    if (!name.isEmpty() && names.size() < MOST) {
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

  /** The addresses by identifier, also of members that were removed; empty where none is known. */
  Map<String, String> addresses() {
    return addresses;
  }

  /** Returns a member's host without the port; empty if it is unknown or another member's too. */
  String node(String id) {
    String node = withoutPort(addresses.getOrDefault(id, ""));
    long members =
        addresses.values().stream().filter(each -> withoutPort(each).equals(node)).count();
    return members > 1 || node.equals("localhost") || node.startsWith("127.") ? "" : node;
  }

  /** Returns whether a line gives this name or address to a member. */
  public boolean hasMemberOn(String node) {
    return Stream.concat(
            names.values().stream(), addresses.values().stream().map(PeerNames::withoutPort))
        .anyMatch(each -> MemberDirectory.sameNode(each, node));
  }

  private static String withoutPort(String address) {
    return address.replaceFirst(":\\d+$", "");
  }

  /** The name of the member with this identifier; empty if no line has it. */
  String name(String id) {
    String address = addresses.getOrDefault(id, "");
    return address.isEmpty() ? "" : names.getOrDefault(address, "");
  }
}
