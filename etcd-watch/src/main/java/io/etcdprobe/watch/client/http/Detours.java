package io.etcdprobe.watch.client.http;

import io.etcdprobe.core.member.Climb;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.fsync.host.facts.ProcFs;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.ByteOrder;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds a route that takes the packets for a peer away from the interface with this member's peer
 * address, as that of a container network or a VPN with an overlapping subnet does. It knows only
 * the main IPv4 table.
 *
 * @param table the lines of /proc/net/route
 * @param devices returns the interface that has an address, if this machine has it
 */
public record Detours(List<String> table, Function<String, Optional<String>> devices) {

  private record Route(String device, int network, int mask) {
    String text() {
      return Stream.of(24, 16, 8, 0)
          .map(shift -> String.valueOf(network >>> shift & 0xff))
          .collect(Collectors.joining(".", "", "/" + Integer.bitCount(mask)));
    }
  }

  /** Reads this machine's routes. */
  public static Detours read() {
    return new Detours(ProcFs.SYSTEM.lines("net/route"), Detours::device);
  }

  /** Returns the interface of this machine that has an address. */
  static Optional<String> device(String address) {
    try {
      InetAddress parsed = InetAddress.ofLiteral(address);
      return Optional.ofNullable(NetworkInterface.getByInetAddress(parsed))
          // An address can have a label, such as eth0:1.
          .map(each -> each.getName().replaceFirst(":.*", ""));
    } catch (SocketException | IllegalArgumentException unknown) {
      return Optional.empty();
    }
  }

  /**
   * Returns a climb that got no response as a failure of its route, if that is a detour.
   *
   * @param peerHosts the hosts of the peer URLs, one of which should be an address of this machine
   */
  public Climb explain(Climb climb, List<String> peerHosts) {
    if (!climb.failedWith(ReadError.Kind.NO_CONNECTION)
        || !climb.address().matches("[0-9.]+")
        || climb.address().equals(climb.from())) {
      return climb;
    }
    List<String> usual = peerHosts.stream().flatMap(each -> devices.apply(each).stream()).toList();
    return devices
        .apply(climb.from())
        .filter(device -> !usual.contains(device))
        .flatMap(device -> route(climb.address(), List.of(device)))
        // Nobody should remove a default route on our word.
        .filter(taken -> taken.mask != 0)
        .flatMap(taken ->
            route(climb.address(), usual)
                .filter(hidden -> Integer.bitCount(hidden.mask) <= Integer.bitCount(taken.mask))
                .map(hidden -> new Climb.Detour(taken.text(), taken.device, hidden.device)))
        .map(climb::through)
        .orElse(climb);
  }

  /** Returns the most specific route to an address through one of these interfaces. */
  private Optional<Route> route(String address, List<String> through) {
    int to =
        Stream.of(address.split("\\.")).mapToInt(Integer::parseInt).reduce(0, (a, b) -> a << 8 | b);
    // The columns are interface, destination, gateway, flags, two counters, metric and mask.
    return table.stream()
        .skip(1)
        .map(ProcFs::fields)
        .filter(fields -> fields.size() > 7 && through.contains(fields.getFirst()))
        .map(fields -> new Route(fields.getFirst(), bits(fields.get(1)), bits(fields.get(7))))
        .filter(each -> (to & each.mask) == each.network)
        .max(Comparator.comparingInt(each -> Integer.bitCount(each.mask)));
  }

  /** The kernel prints an address as a number in the CPU's byte order. */
  private static int bits(String hexadecimal) {
    int printed = Integer.parseUnsignedInt(hexadecimal, 16);
    return ByteOrder.nativeOrder().equals(ByteOrder.BIG_ENDIAN)
        ? printed
        : Integer.reverseBytes(printed);
  }
}
