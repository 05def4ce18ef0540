package io.etcdprobe.watch.discovery;

import io.etcdprobe.watch.client.access.ClientUrl;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Finds the endpoint of the member that runs on this machine. */
public final class LocalEndpoint {

  /** The prefix of an IPv4 address in /proc/net/tcp6, on a little-endian CPU. */
  private static final String IPV4_MAPPED = "0000000000000000FFFF0000";

  private static final String LISTENING = "0A";
  private static final int USER_COLUMN = 7;
  private static final int INODE_COLUMN = 9;

  private LocalEndpoint() {}

  /**
   * Moves the first local endpoint to the front of the list. If no endpoint is local, the order is
   * unchanged. Among host names, only {@code localhost} counts as local, because resolving other
   * names can be slow.
   */
  public static List<URI> first(List<URI> endpoints) {
    return first(endpoints, LocalEndpoint::isLocal);
  }

  static List<URI> first(List<URI> endpoints, Predicate<ClientUrl> isLocal) {
    for (URI endpoint : endpoints) {
      if (isLocal.test(ClientUrl.of(endpoint))) {
        List<URI> ordered = new ArrayList<>(endpoints);
        ordered.remove(endpoint);
        ordered.addFirst(endpoint);
        return ordered;
      }
    }
    return endpoints;
  }

  /**
   * Returns whether an endpoint has an address of this machine. Returns false for every host name
   * except localhost.
   */
  public static boolean isLocal(ClientUrl endpoint) {
    return endpoint.host().equals("localhost")
        || (endpoint.numeric() && ours(InetAddress.ofLiteral(endpoint.host())));
  }

  /** Returns whether a TCP connection to an endpoint succeeds within a second. */
  public static boolean accepts(ClientUrl endpoint) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(endpoint.host(), endpoint.port()), 1000);
      return true;
    } catch (IOException refused) {
      return false;
    }
  }

  /** Returns whether a socket of this machine listens at an endpoint. Opens no connection. */
  public static boolean isListening(ClientUrl endpoint) {
    return listener(Path.of("/proc"), endpoint).isPresent();
  }

  /**
   * Returns the ID of the user whose socket accepts connections to an endpoint. Returns empty if
   * there is no such socket, or if the endpoint is not {@linkplain #isLocal local}.
   */
  static OptionalLong listener(Path proc, ClientUrl endpoint) {
    return listener(proc, endpoint, USER_COLUMN);
  }

  /** Returns the inode of the socket that listens at an endpoint. Each process opens a new one. */
  public static OptionalLong socket(ClientUrl endpoint) {
    return listener(Path.of("/proc"), endpoint, INODE_COLUMN);
  }

  private static OptionalLong listener(Path proc, ClientUrl endpoint, int column) {
    if (!isLocal(endpoint)) {
      return OptionalLong.empty();
    }
    String host = hex(InetAddress.ofLiteral(endpoint.numeric() ? endpoint.host() : "127.0.0.1"));
    // The addresses that match, in the kernel's order of preference. IPv6 sockets accept IPv4 too.
    List<String> addresses =
        Stream.of(host, IPV4_MAPPED + host, "0".repeat(host.length()), "0".repeat(32))
            .map(address -> "%s:%04X".formatted(address, endpoint.port()))
            .toList();
    Map<String, Long> owners = new HashMap<>();
    for (String[] socket :
        sockets(proc, all -> all.takeWhile(columns -> columns[3].equals(LISTENING)))) {
      owners.put(socket[1], Long.valueOf(socket[column]));
    }
    return addresses.stream()
        .map(owners::get)
        .filter(Objects::nonNull)
        .mapToLong(Long::longValue)
        .findFirst();
  }

  /**
   * Returns selected rows of /proc/net/tcp and tcp6. The columns are in the kernel's
   * Documentation/networking/proc_net_tcp.rst. Listeners come first.
   */
  static List<String[]> sockets(Path proc, UnaryOperator<Stream<String[]>> select) {
    List<String[]> rows = new ArrayList<>();
    for (String table : List.of("tcp", "tcp6")) {
      try (Stream<String> lines = Files.lines(proc.resolve("self/net").resolve(table))) {
        select.apply(lines.skip(1).map(line -> line.strip().split(" +", -1))).forEach(rows::add);
      } catch (IOException | UncheckedIOException missing) {
        // There is no tcp6 if IPv6 is turned off.
      }
    }
    return rows;
  }

  /** Returns the ways in which those tables can show an address and a port. */
  static List<String> spellings(InetAddress address, int port) {
    String plain = "%s:%04X".formatted(hex(address), port);
    return List.of(plain, IPV4_MAPPED + plain);
  }

  /** Formats an address as in /proc/net/tcp, in words of 32 bits with the CPU's byte order. */
  private static String hex(InetAddress address) {
    ByteBuffer words = ByteBuffer.wrap(address.getAddress()).order(ByteOrder.nativeOrder());
    StringBuilder hex = new StringBuilder();
    while (words.hasRemaining()) {
      hex.append("%08X".formatted(words.getInt()));
    }
    return hex.toString();
  }

  /** Returns whether an endpoint is in the subnet of a local bridge, as Docker's containers are. */
  public static boolean onBridge(ClientUrl endpoint) {
    if (!endpoint.numeric()) {
      return false;
    }
    InetAddress address = InetAddress.ofLiteral(endpoint.host());
    try {
      return NetworkInterface.networkInterfaces()
          .filter(each -> Files.exists(Path.of("/sys/class/net", each.getName(), "bridge")))
          .flatMap(each -> each.getInterfaceAddresses().stream())
          .anyMatch(subnet -> contains(subnet, address));
    } catch (SocketException unknown) {
      return false;
    }
  }

  private static boolean contains(InterfaceAddress subnet, InetAddress address) {
    byte[] own = subnet.getAddress().getAddress();
    byte[] other = address.getAddress();
    int hostBits = Byte.SIZE * own.length - subnet.getNetworkPrefixLength();
    return own.length == other.length
        && new BigInteger(1, own).xor(new BigInteger(1, other)).bitLength() <= hostBits;
  }

  static boolean ours(InetAddress address) {
    try {
      return address.isLoopbackAddress()
          || address.isAnyLocalAddress()
          || NetworkInterface.getByInetAddress(address) != null;
    } catch (SocketException unknown) {
      return false;
    }
  }
}
