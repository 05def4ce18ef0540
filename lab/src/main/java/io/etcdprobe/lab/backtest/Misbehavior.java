package io.etcdprobe.lab.backtest;

import io.etcdprobe.lab.cluster.Member;
import io.etcdprobe.lab.cluster.Shell;
import io.etcdprobe.lab.fault.Fault;
import io.etcdprobe.lab.fault.Injector;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;

/** Gives a member its habit, until the thread is interrupted. */
record Misbehavior(Injector injector, List<Member> members, Member member, Habit habit)
    implements Callable<Void> {

  private static final Pattern SOCKET = Pattern.compile(":(\\d+) +\\S+:(\\d+) .*pid=(\\d+)");

  @Override
  public Void call() throws IOException, InterruptedException {
    long start = System.nanoTime();
    Duration whole = Duration.ofDays(1);
    if (habit.kind() == Habit.Kind.STEADILY_SLOW) {
      hold(new Fault.SyncDelay((int) habit.amount(), false), whole);
    } else if (habit.kind() == Habit.Kind.LOSSY_LINK) {
      dropPackets();
    }
    for (Habit.Stall stall : habit.stalls()) {
      Thread.sleep(seconds(stall.at()).minusNanos(System.nanoTime() - start));
      hold(
          habit.kind() == Habit.Kind.PAUSES ? new Fault.Pause() : new Fault.DiskHang(),
          seconds(stall.length()));
    }
    return null;
  }

  private void hold(Fault fault, Duration time) throws IOException, InterruptedException {
    hold(injector.begin(fault, member), time);
  }

  private static void hold(Injector.ActiveFault active, Duration time)
      throws IOException, InterruptedException {
    try {
      Thread.sleep(time);
    } finally {
      active.lift();
    }
  }

  /**
   * Drops packets of the member's peer connections, which change over time. The lab's proxy would
   * share a process with all runs, and delay the healthy links too.
   */
  private void dropPackets() throws IOException, InterruptedException {
    while (true) {
      Set<String> ports = peerPorts();
      firewall("-A", ports);
      hold(() -> firewall("-D", ports), Duration.ofSeconds(15));
    }
  }

  /** Returns its peer port, and the local ports of the connections that it has opened. */
  private Set<String> peerPorts() throws IOException {
    Set<String> ports = new TreeSet<>(Set.of(peerPort(member)));
    for (String line : Shell.run("ss", "-Htnp", "state", "established").lines().toList()) {
      Matcher socket = SOCKET.matcher(line);
      if (socket.find()
          && Long.parseLong(socket.group(3)) == member.pid()
          && members.stream().anyMatch(each -> peerPort(each).equals(socket.group(2)))) {
        ports.add(socket.group(1));
      }
    }
    return ports;
  }

  private static String peerPort(Member of) {
    return Integer.toString(URI.create(of.addresses().listenPeer()).getPort());
  }

  private void firewall(String action, Set<String> ports) throws IOException {
    // One rule takes at most 15 ports.
    for (List<String> some : ports.stream().gather(Gatherers.windowFixed(15)).toList()) {
      Shell.run(
          ("iptables %s INPUT -p tcp -m multiport --ports %s -m statistic --mode random"
                  + " --probability %s -j DROP")
              .formatted(action, String.join(",", some), habit.amount() / 100)
              .split(" ", -1));
    }
  }

  private static Duration seconds(double seconds) {
    return Duration.ofMillis(Math.round(seconds * 1000));
  }
}
