package io.etcdprobe.core.watch.window;

import io.etcdprobe.core.member.Climb;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The results of new connections to the members that cannot be reached (decision 0098).
 *
 * @param climbs one for each URL that was tried
 * @param own this node's member; null if its process or its sockets are not visible
 * @param unserved a client URL of this node's member without a listener; null if there is none
 */
public record LadderReading(List<Climb> climbs, @Nullable Own own, @Nullable Unserved unserved) {

  /** The reading while all members can be reached. */
  public static final LadderReading NONE = new LadderReading(List.of(), null);

  public LadderReading {
    climbs = List.copyOf(climbs);
  }

  /** Creates a reading in which no client URL lacks a listener. */
  public LadderReading(List<Climb> climbs, @Nullable Own own) {
    this(climbs, own, null);
  }

  /**
   * An advertised client URL that leads to this node, and refuses connections.
   *
   * @param id the ID of this node's member
   * @param missing the same URL with this node's IP address as its host
   * @param listening the member's {@code --listen-client-urls}
   */
  public record Unserved(String id, String url, String missing, List<String> listening) {
    public Unserved {
      listening = List.copyOf(listening);
    }
  }

  /**
   * What the kernel and the flags say about this node's member. It has at least one listener.
   *
   * @param endpoint the client URL at which it is watched
   * @param listeners the addresses and ports on which it listens, such as {@code 10.0.0.1:2380}.
   *     The address is {@code *} for a wildcard
   * @param peerPorts the ports in its {@code --listen-peer-urls}
   * @param peerUrls its {@code --initial-advertise-peer-urls}
   * @param names the names and addresses in its peer certificate; empty if unknown
   * @param sendsTo how many hosts have just acknowledged data from its peer port
   * @param strangers those of these hosts whose address is in no member's peer URL
   * @param inHostsFile the host names of the failed climbs that /etc/hosts resolves
   */
  public record Own(
      String endpoint,
      List<String> listeners,
      List<String> peerPorts,
      List<String> peerUrls,
      List<String> names,
      int sendsTo,
      List<String> strangers,
      List<String> inHostsFile) {

    public Own {
      // Older recordings (traces) do not have these two fields.
      strangers = List.copyOf(Objects.requireNonNullElse(strangers, List.of()));
      inHostsFile = List.copyOf(Objects.requireNonNullElse(inHostsFile, List.of()));
      listeners = List.copyOf(listeners);
      peerPorts = List.copyOf(peerPorts);
      peerUrls = List.copyOf(peerUrls);
      names = List.copyOf(names);
    }

    /** Returns whether a connection went to this machine, and to a socket that listens. */
    public boolean listensAt(Climb climb) {
      return listeners.contains(climb.address() + ":" + climb.port())
          || (climb.address().equals(climb.from()) && listeners.contains("*:" + climb.port()));
    }

    /** Returns the address on which it listens for peers, or the given one for a wildcard. */
    public String peerAddress(String any) {
      return peerListeners().stream()
          .map(each -> each.replaceFirst(":\\d+$", ""))
          .filter(each -> !each.equals("*") && !Climb.loopback(each))
          .findFirst()
          .orElse(any);
    }

    /** Returns the listeners on the peer ports. */
    public List<String> peerListeners() {
      return listeners.stream()
          .filter(each -> peerPorts.contains(each.replaceFirst(".*:", "")))
          .toList();
    }
  }

  /** Returns the result for the first of these URLs that was tried. */
  public Optional<Climb> to(List<String> urls) {
    return climbs.stream().filter(each -> urls.contains(each.url())).findFirst();
  }
}
