package io.etcdprobe.lab.cluster;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * Connects nodes that have their own network namespaces. Unlike a {@link PeerProxy}, its faults
 * affect real packets, so the nodes' kernels see them. The lab's own namespace does the routing.
 */
public final class Router implements AutoCloseable {
  private static final AtomicInteger NUMBERS = new AtomicInteger();
  private static final int MAX_NODES = 9;
  private static final int DATAGRAM_BYTES = 1400;
  private static final int DISCARD_PORT = 9;

  private final int number = NUMBERS.incrementAndGet() % 256;

  /** The start of the addresses, from the range for benchmarks (RFC 2544). */
  private final String subnet = "198.18." + number + ".";

  private final String relayDevice = "relay" + number;
  private final int table = 1000 + number;
  private final Links links;
  private final PacketRelay relay;

  Router(Links links) throws IOException {
    if (NetworkInterface.getByInetAddress(InetAddress.ofLiteral(Layout.NODES.getFirst())) == null) {
      throw new IOException("the lab changes routes only in a namespace of lab/isolated");
    }
    this.links = links;
    sh(
        "cd /proc/sys/net/ipv4; echo 1 >ip_forward; echo 0 | tee conf/all/rp_filter"
            + " conf/default/rp_filter");
    relay = new PacketRelay(relayDevice, (from, to) -> links.between("m" + from / 4, "m" + to / 4));
    sh("ip link set %s up txqueuelen 5000".formatted(relayDevice));
  }

  /** Returns the address of the node with a number from 1. */
  String address(int index) {
    return subnet + (4 * index + 2);
  }

  /** Returns every address that a node can get. */
  List<String> addresses() {
    return IntStream.rangeClosed(1, MAX_NODES).mapToObj(this::address).toList();
  }

  private String port(String member) {
    return "net" + number + member;
  }

  /** Gives the network namespace of a process its interface. */
  void connect(int index, long pid) throws IOException {
    sh(
        """
        ip link add %1$s type veth peer name eth0 netns %2$s
        ip address add %3$s/30 dev %1$s
        ip link set %1$s up
        ip rule add iif %1$s lookup %5$s
        nsenter -n -t %2$s sh -ec 'ip link set lo up; ip link set eth0 up
          ip address add %4$s/30 dev eth0; ip route add default via %3$s'
        """
            .formatted(port("m" + index), pid, subnet + (4 * index + 1), address(index), table));
  }

  /** Sends the packets between the nodes through the relay, but only while a link has a fault. */
  synchronized void update() throws IOException {
    sh(
        "ip route replace %s table %s"
            .formatted(links.clean() ? "throw default" : "default dev " + relayDevice, table));
  }

  /** Plugs in or pulls a node's cable. */
  public void carrier(Member member, boolean up) throws IOException {
    Shell.run("ip", "link", "set", port(member.name()), up ? "up" : "down");
  }

  /** Limits the link to a node, and fills it with other traffic until the result is closed. */
  public Closeable fill(Member member, int megabits) throws IOException {
    String port = port(member.name());
    sh(
        "tc qdisc add dev %s root tbf rate %smbit burst 16k latency 150ms"
            .formatted(port, megabits));
    // A socket's buffer limits how much of the queue it can fill.
    List<DatagramChannel> senders = new ArrayList<>();
    for (int i = 0; i < megabits / 4; i++) {
      DatagramChannel sender =
          DatagramChannel.open().setOption(StandardSocketOptions.SO_SNDBUF, 80_000);
      senders.add(sender);
      Thread.ofPlatform()
          .daemon()
          .start(
              () -> flood(sender, new InetSocketAddress(member.addresses().host(), DISCARD_PORT)));
    }
    return () -> {
      for (DatagramChannel sender : senders) {
        sender.close();
      }
      sh("tc qdisc delete dev %s root".formatted(port));
    };
  }

  private static void flood(DatagramChannel sender, InetSocketAddress target) {
    ByteBuffer datagram = ByteBuffer.allocate(DATAGRAM_BYTES);
    try {
      while (true) {
        sender.send(datagram.clear(), target);
        LockSupport.parkNanos(1_000_000);
      }
    } catch (IOException closed) {
      // The fault is over.
    }
  }

  private static void sh(String script) throws IOException {
    Shell.run("sh", "-ec", script);
  }

  @Override
  public void close() throws IOException {
    relay.close();
    sh("ip rule flush table " + table);
  }
}
