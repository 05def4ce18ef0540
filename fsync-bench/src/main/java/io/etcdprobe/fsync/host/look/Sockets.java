package io.etcdprobe.fsync.host.look;

import io.etcdprobe.core.look.LocalPorts;
import io.etcdprobe.core.look.Seen;
import io.etcdprobe.core.look.Share;
import io.etcdprobe.fsync.host.facts.ProcFs;
import io.etcdprobe.fsync.host.facts.SmallFile;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Finds the clients and the listener of a TCP port in this network namespace, as ss -p does. */
public final class Sockets {

  private static final String LISTENING = "0A";

  /** One line of /proc/net/tcp. An end has the form HEXADECIMAL_ADDRESS:PORT. */
  private record Socket(String local, String remote, boolean listens, long queued, String inode) {
    int port() {
      return Integer.parseInt(local.substring(local.indexOf(':') + 1), 16);
    }

    boolean isOn(int port) {
      return port() == port;
    }
  }

  private final Processes processes;
  private final List<Socket> sockets = new ArrayList<>();

  /** The process of each socket, by the target of its file descriptor. */
  private final Map<String, Long> owners = new HashMap<>();

  /** Reads all sockets, and as many of their processes as can be found in time. */
  public Sockets(Processes processes, Duration limit) {
    this.processes = processes;
    ProcFs proc = new ProcFs(processes.proc());
    Stream.of("net/tcp", "net/tcp6")
        .flatMap(file -> proc.lines(file).stream().skip(1))
        .map(ProcFs::fields)
        .filter(fields -> fields.size() > 9)
        .forEach(fields ->
            sockets.add(
                new Socket(
                    plain(fields.get(1)),
                    plain(fields.get(2)),
                    fields.get(3).equals(LISTENING),
                    Long.parseLong(fields.get(4).substring(0, 8), 16),
                    "socket:[" + fields.get(9) + "]")));
    processes
        .openFiles(System.nanoTime() + limit.toNanos())
        .forEach(each -> owners.putIfAbsent(each.target(), each.pid()));
  }

  /** Returns the process that listens on a port, with that port as its amount. */
  public Seen listener(int port) {
    return Seen.of(
        sockets.stream()
            .filter(each -> each.listens && each.isOn(port))
            .flatMap(each -> Stream.ofNullable(owners.get(each.inode)))
            .limit(1)
            .map(pid -> processes.share(pid, port)));
  }

  /** Returns the number of connections that each client has to a port. */
  public Seen connections(int port) {
    return clients(port, _ -> 1);
  }

  /** Returns the bytes that wait to be sent to each client of a port. */
  public Seen sendQueues(int port) {
    return clients(port, Socket::queued);
  }

  /**
   * Returns who holds the ports for outgoing connections, or empty unless nearly all are in use.
   */
  public Optional<LocalPorts> usedUpPorts() {
    List<String> range =
        ProcFs.fields(SmallFile.text(processes.proc(), "sys/net/ipv4/ip_local_port_range"));
    if (range.size() != 2) {
      return Optional.empty();
    }
    int low = Integer.parseInt(range.getFirst());
    int high = Integer.parseInt(range.getLast());
    List<Socket> inRange =
        sockets.stream().filter(each -> each.port() >= low && each.port() <= high).toList();
    long used = inRange.stream().map(Socket::port).distinct().count();
    Map<Long, Set<Integer>> held = new HashMap<>();
    Set<Integer> closed = new HashSet<>();
    for (Socket each : inRange) {
      Long pid = owners.get(each.inode);
      if (pid != null) {
        held.computeIfAbsent(pid, _ -> new HashSet<>()).add(each.port());
      } else if (each.inode.equals("socket:[0]")) {
        closed.add(each.port());
      }
    }
    Share holder =
        held.entrySet().stream()
            .max(Comparator.comparingInt(each -> each.getValue().size()))
            .map(each -> processes.share(each.getKey(), each.getValue().size()))
            .orElse(null);
    return Optional.of(new LocalPorts(high - low + 1, used, closed.size(), holder))
        .filter(LocalPorts::usedUp);
  }

  /** A client on this machine is a process, and any other is an address. */
  private Seen clients(int port, ToDoubleFunction<Socket> amount) {
    Map<String, Long> dialers = new HashMap<>();
    for (Socket each : sockets) {
      Long pid = owners.get(each.inode);
      if (pid != null) {
        dialers.put(each.local + each.remote, pid);
      }
    }
    Map<Long, Double> local = new HashMap<>();
    Map<String, Double> remote = new HashMap<>();
    for (Socket each : sockets) {
      // A socket that is closed, or was not accepted yet, has no inode.
      if (!each.listens && each.isOn(port) && !each.inode.equals("socket:[0]")) {
        Long pid = dialers.get(each.remote + each.local);
        if (pid == null) {
          remote.merge(address(each.remote), amount.applyAsDouble(each), Double::sum);
        } else {
          local.merge(pid, amount.applyAsDouble(each), Double::sum);
        }
      }
    }
    return Seen.of(
        Stream.concat(
            local.entrySet().stream().map(each -> processes.share(each.getKey(), each.getValue())),
            remote.entrySet().stream().map(each -> new Share(each.getKey(), 0, each.getValue()))));
  }

  /** Removes the prefix of an IPv4 address on an IPv6 socket. */
  private static String plain(String end) {
    return end.startsWith("0000000000000000FFFF0000") ? end.substring(24) : end;
  }

  /** The kernel prints each four bytes of an address as a number in the CPU's byte order. */
  private static String address(String end) {
    ByteBuffer bytes = ByteBuffer.allocate(end.indexOf(':') / 2).order(ByteOrder.nativeOrder());
    for (int at = 0; bytes.hasRemaining(); at += 8) {
      bytes.putInt(Integer.parseUnsignedInt(end.substring(at, at + 8), 16));
    }
    try {
      return InetAddress.getByAddress(bytes.array()).getHostAddress();
    } catch (IOException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
