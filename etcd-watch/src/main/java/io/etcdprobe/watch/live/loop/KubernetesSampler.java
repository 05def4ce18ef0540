package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.watch.member.ApiServerKeys;
import io.etcdprobe.core.watch.member.MemberInfo;
import io.etcdprobe.core.watch.member.ReadError;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.window.KubernetesReadings;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.access.HostResolver;
import io.etcdprobe.watch.client.access.NameService;
import io.etcdprobe.watch.live.timer.SleepClock;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the keys of the Kubernetes API servers in the background, through one member, and finds the
 * members that share a node with them. Use it from one thread.
 */
final class KubernetesSampler implements AutoCloseable {

  private static final long SECOND = 1_000_000_000L;

  /** An API server renews its key this often. */
  private static final long ROUTINE_NANOS = 10 * SECOND;

  /** For a cluster without Kubernetes data, and while the keys may not be read. */
  private static final long RARE_NANOS = 60 * SECOND;

  private static final long LOOKUP_TIMEOUT_NANOS = 2 * SECOND;

  private final SleepClock clock;
  private final NameService names;
  private volatile @Nullable KubernetesReadings readings;
  private volatile boolean running;
  private @Nullable Thread thread;
  private long startedAt;

  /** The addresses of each host in the members' URLs. Only the running request uses it. */
  private final Map<String, Lookup> lookups = new HashMap<>();

  private record Lookup(long nanos, List<InetAddress> addresses) {}

  KubernetesSampler(SleepClock clock, NameService names) {
    this.clock = clock;
    this.names = names;
  }

  /**
   * Starts a read if one is due, and returns the readings so far; null before the first result.
   *
   * @param source the member to ask; null if none responds
   * @param onDemand whether somebody asks whether a member may be stopped
   */
  @Nullable KubernetesReadings update(
      List<MemberInfo> listed, @Nullable MemberSource source, boolean onDemand) {
    if (!running && source != null && due(onDemand)) {
      running = true;
      startedAt = clock.nanoTime();
      thread =
          clock.start(
              Thread.ofVirtual().name("kubernetes"),
              () -> {
                try {
                  read(listed, source);
                } catch (InterruptedException closed) {
                  // The watch has ended.
                } finally {
                  running = false;
                }
              });
    }
    return readings;
  }

  private boolean due(boolean onDemand) {
    KubernetesReadings last = readings;
    if (last == null) {
      return true;
    }
    ReadError error = last.error();
    boolean rare = error == null ? !last.served() : !error.ofMember();
    long interval = rare ? RARE_NANOS : onDemand ? SECOND : ROUTINE_NANOS;
    return clock.nanoTime() - startedAt >= interval;
  }

  private void read(List<MemberInfo> listed, MemberSource source) throws InterruptedException {
    ReadResult<ApiServerKeys> result = MemberSampler.guarded(clock, source::apiServers);
    KubernetesReadings before =
        Objects.requireNonNullElse(readings, new KubernetesReadings(false, null, null, Map.of()));
    ApiServerKeys found = result.answer();
    if (found == null) {
      readings =
          new KubernetesReadings(before.served(), before.latest(), result.error(), before.nodes());
      return;
    }
    Set<String> addresses = new HashSet<>(before.nodes().keySet());
    found.keys().forEach(key -> addresses.add(key.address()));
    readings =
        new KubernetesReadings(
            before.served() || found.kubernetes(), result, null, nodes(addresses, listed));
  }

  /** An address that several members have, such as a load balancer's, identifies no node. */
  private Map<String, String> nodes(Set<String> addresses, List<MemberInfo> listed)
      throws InterruptedException {
    Map<String, String> nodes = new HashMap<>();
    for (String address : addresses) {
      List<String> ids = new ArrayList<>();
      for (MemberInfo member : listed) {
        if (has(member, address)) {
          ids.add(member.id());
        }
      }
      if (ids.size() == 1) {
        nodes.put(address, ids.getFirst());
      }
    }
    return nodes;
  }

  private boolean has(MemberInfo member, String address) throws InterruptedException {
    for (String url :
        Stream.concat(member.peerUrls().stream(), member.clientUrls().stream()).toList()) {
      try {
        if (resolve(ClientUrl.of(url)).contains(InetAddress.ofLiteral(address))) {
          return true;
        }
      } catch (IllegalArgumentException notAnAddress) {
        // A Unix socket, or a key that no API server wrote.
      }
    }
    return false;
  }

  /** Keeps the previous addresses if a name no longer resolves, as when its node is down. */
  private List<InetAddress> resolve(ClientUrl url) throws InterruptedException {
    Lookup known = lookups.get(url.host());
    if (known != null && clock.nanoTime() - known.nanos() < RARE_NANOS) {
      return known.addresses();
    }
    List<InetAddress> addresses;
    try {
      addresses = new HostResolver(url, names).addresses(LOOKUP_TIMEOUT_NANOS);
    } catch (UnknownHostException | TimeoutException unresolved) {
      addresses = known == null ? List.of() : known.addresses();
    }
    lookups.put(url.host(), new Lookup(clock.nanoTime(), addresses));
    return addresses;
  }

  @Override
  public void close() {
    if (thread != null) {
      thread.interrupt();
    }
  }
}
