package io.etcdprobe.lab.path;

import java.util.List;

/** Lists the network faults that are used to test the {@code preflight} command. */
final class PathScenarios {

  private static final String TO_A = "ip daddr 10.99.1.2 ";
  private static final String TO_B = "ip daddr 10.99.2.2 ";
  private static final String BIG = "meta length > 1400 drop";
  private static final String DROP_FIVE_PERCENT = "numgen random mod 100 < 5 drop";

  private PathScenarios() {}

  /** Returns one scenario for each kind of fault. */
  static List<PathScenario> few() {
    List<String> kinds =
        List.of(
            "healthy by IPv6",
            "large packets to b vanish",
            "random loss to a",
            "outages to a",
            "a firewall drops datagrams",
            "nothing listens on b",
            "a link of 80 Mbit/s to b",
            "an overlay whose MTU is the underlay's");
    return all().stream().filter(scenario -> kinds.contains(scenario.name)).toList();
  }

  static List<PathScenario> all() {
    return List.of(
        PathScenario.of("healthy"),
        PathScenario.of("healthy by IPv6").members("a=fd99:1::2,b=[fd99:2::2]"),
        blackHole("large packets to b vanish", TO_B, "a to b"),
        blackHole("large packets to a vanish", TO_A, "b to a"),
        blackHole("large packets vanish both ways", "", "a to b", "b to a"),
        PathScenario.of("large packets to b vanish by IPv6")
            .members("a=fd99:1::2,b=fd99:2::2")
            .rule("ip6 daddr fd99:2::2 " + BIG)
            .expect("a", "b", "mtu", "critical", "a to b: packets over 1400 bytes are dropped")
            .expect("b", "a", "mtu", "critical", "a to b: packets over 1400 bytes are dropped")
            .touching("stream", "bandwidth"),
        PathScenario.of("a narrower link to b, and the router says so")
            .router("ip link set tob mtu 1400")
            .host("b", "ip link set eth0 mtu 1400")
            .expect(
                "a", "b", "mtu", "warning", "a to b: the interface MTU is 1500, the path MTU 1400")
            .expect(
                "b", "a", "mtu", "warning", "a to b: the interface MTU is 1500, the path MTU 1400"),
        PathScenario.of("random loss to b")
            .rule(TO_B + DROP_FIVE_PERCENT)
            .expect("a", "b", "loss", "critical", "a to b: [1-9]\\d* of .*b to a: 0 of")
            .expect("b", "a", "loss", "critical", "b to a: 0 of .*a to b: [1-9]\\d* of")
            .touching("stream", "bandwidth", "burst"),
        PathScenario.of("random loss to a")
            .rule(TO_A + DROP_FIVE_PERCENT)
            .expect("a", "b", "loss", "critical", "a to b: 0 of .*b to a: [1-9]\\d* of")
            .expect("b", "a", "loss", "critical", "b to a: [1-9]\\d* of .*a to b: 0 of")
            .touching("stream", "bandwidth", "burst"),
        PathScenario.of("random loss both ways")
            .rule(DROP_FIVE_PERCENT)
            .expect("a", "b", "loss", "critical", "a to b: [1-9]\\d* of .*b to a: [1-9]\\d* of")
            .expect("b", "a", "loss", "critical", "b to a: [1-9]\\d* of .*a to b: [1-9]\\d* of")
            .touching("stream", "bandwidth", "burst"),
        outages("outages to b", TO_B, "a to b"),
        outages("outages to a", TO_A, "b to a"),
        PathScenario.of("a firewall drops datagrams")
            .rule("meta l4proto udp drop")
            .expect("a", "b", "loss", "unknown", "no UDP packet got a response")
            .expect("b", "a", "loss", "unknown", "no UDP packet got a response")
            .expect("a", "b", "mtu", "unknown", "TCP gets through")
            .expect("a", "b", "rtt", "unknown|ok", "over TCP: p50"),
        PathScenario.of("a firewall refuses the client port of b")
            .rule(TO_B + "tcp dport 2379 reject with tcp reset")
            .expect(
                "a",
                "b",
                "ports",
                "critical",
                "^port 2379: connection refused, so nothing is listening or a firewall "
                    + "rejects it$"),
        PathScenario.of("a firewall drops connections to the peer port of b")
            .rule(TO_B + "tcp dport 2380 drop")
            .expect("a", "b", "ports", "critical", "^port 2380: connection timed out after 5s")
            .touching("integrity"),
        PathScenario.of("nothing listens on b")
            .expect("a", "b", "probe", "unknown", "responds on b: .*connection refused")
            .expect("b", "a", "probe", "unknown", "responds on b: .*connection refused"),
        PathScenario.of("another token on b")
            .expect("a", "b", "probe", "unknown", "responds on b: .*has a different token")
            .expect("b", "a", "probe", "unknown", "responds on b: .*has a different token"),
        PathScenario.of("a name without an address")
            .members("a=10.99.1.2,b=no-such-host.invalid")
            .expect("a", "b", "names", "critical", "cannot resolve no-such-host.invalid")
            .expect("b", "a", "probe", "unknown", "cannot resolve"),
        PathScenario.of("a link of 80 Mbit/s to b")
            .router("tc qdisc add dev tob root tbf rate 80mbit burst 64k latency 50ms")
            .expect("a", "b", "bandwidth", "critical", "^[89]\\.?\\d* MB/s out")
            .expect("b", "a", "bandwidth", "critical", "[89]\\.?\\d* MB/s back"),
        PathScenario.of("a link of 400 Mbit/s to a")
            .alone()
            .router("tc qdisc add dev toa root tbf rate 400mbit burst 256k latency 50ms")
            .expect("a", "b", "bandwidth", "warning", "out, [34]\\d(\\.\\d)? MB/s back")
            .expect("b", "a", "bandwidth", "warning", "^[34]\\d(\\.\\d)? MB/s out"),
        relay("far away, 25ms each way", 25_000, 0, "warning", "p50 5[0-9]"),
        relay("too far away, 60ms each way", 60_000, 0, "critical", "p50 12[0-9]"),
        relay("jitter, 1 to 61ms each way", 1_000, 60_000, "critical|warning", "p50 "),
        overlay("an overlay that is well", 1450).expect("a", "b", "rtt", "ok", ""),
        overlay("an overlay whose MTU is the underlay's", 1500)
            .expect(
                "a",
                "b",
                "mtu",
                "warning|critical",
                "a to b: (the interface MTU is 1500, the path MTU 1450|packets over 1450)")
            .expect(
                "b",
                "a",
                "mtu",
                "warning|critical",
                "b to a: (the interface MTU is 1500, the path MTU 1450|packets over 1450)")
            .touching("stream", "bandwidth"));
  }

  private static PathScenario blackHole(String name, String to, String... directions) {
    PathScenario scenario = PathScenario.of(name).rule(to + BIG).touching("stream", "bandwidth");
    for (String direction : directions) {
      String reason =
          direction + ": packets over 1400 bytes are dropped \\(interface MTU 1500\\), and a";
      scenario
          .expect("a", "b", "mtu", "critical", reason)
          .expect("b", "a", "mtu", "critical", reason);
    }
    return scenario;
  }

  private static PathScenario outages(String name, String to, String direction) {
    return PathScenario.of(name)
        .flapping(to + "drop")
        .options("--duration=6s")
        .expect(
            "a", "b", "burst", "critical", direction + ": all packets were lost for [6-9]\\d\\dms")
        .expect(
            "b", "a", "burst", "critical", direction + ": all packets were lost for [6-9]\\d\\dms")
        .touching("loss", "stream", "bandwidth", "mtu", "ports");
  }

  /**
   * Returns a scenario in which the packets to and from host b pass through a relay process that
   * adds delay and jitter.
   */
  private static PathScenario relay(
      String name, int delay, int jitter, String status, String reason) {
    return PathScenario.of(name)
        .router("ip link set tob down; ip link set tob name near")
        .router("ip link add tob type veth peer name far")
        .router(
            "ip addr flush dev near; ip link set near up; ip link set far up; ip link set tob up")
        .router(
            "ip addr add 10.99.2.1/24 dev tob; echo 1 >/proc/sys/net/ipv6/conf/near/disable_ipv6")
        .router("RELAY near far " + delay + " " + jitter)
        .expect("a", "b", "rtt", status, reason)
        .expect("b", "a", "rtt", status, reason)
        .touching("bandwidth", "stream");
  }

  private static PathScenario overlay(String name, int mtu) {
    return PathScenario.of(name)
        .members("a=10.99.1.2/10.244.0.1,b=10.99.2.2/10.244.0.2")
        .host("a", vxlan(1, 2, mtu))
        .host("b", vxlan(2, 1, mtu));
  }

  private static String vxlan(int from, int to, int mtu) {
    return "ip link add vx type vxlan id 42 dstport 4789 local 10.99."
        + from
        + ".2 remote 10.99."
        + to
        + ".2; ip addr add 10.244.0."
        + from
        + "/24 dev vx; ip link set vx mtu "
        + mtu
        + " up";
  }
}
