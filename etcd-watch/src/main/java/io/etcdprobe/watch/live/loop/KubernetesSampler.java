package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.member.ApiServerKeys;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.window.KubernetesReadings;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.access.HostResolver;
import io.etcdprobe.watch.client.access.NameService;
import io.etcdprobe.watch.timer.SleepClock;
import java.net.InetAddress;
import java.net.InetSocketAddress;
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
 * Reads the {@code masterleases} keys from one member in the background. Kubernetes API servers
 * write these keys to announce themselves. This class also finds the members that run on the same
 * node as an API server. Without Kubernetes data, it looks for Patroni instead. It is not
 * thread-safe.
 */
final class KubernetesSampler implements AutoCloseable {

  private static final long SECOND = 1_000_000_000L;

  /**
   * The normal polling interval. It matches how often a Kubernetes API server renews its key under
   * {@code masterleases}.
   */
  private static final long ROUTINE_NANOS = 10 * SECOND;

  /**
   * The polling interval if the cluster has no Kubernetes data or reading the keys is not
   * permitted.
   */
  private static final long RARE_NANOS = 60 * SECOND;

  private static final long LOOKUP_TIMEOUT_NANOS = 2 * SECOND;

  private final SleepClock clock;
  private final NameService names;
  private volatile @Nullable KubernetesReadings readings;
  private volatile boolean running;
  private @Nullable Thread thread;
  private long startedAt;
  private @Nullable MemberSource lastSource;

  /**
   * A DNS cache for the host names in the members' URLs. Only the background thread that is
   * currently reading the keys uses this map.
   */
  private final Map<String, Lookup> lookups = new HashMap<>();

  private boolean hadFewKeys;

  private record Lookup(long nanos, List<InetAddress> addresses) {}

  KubernetesSampler(SleepClock clock, NameService names) {
    this.clock = clock;
    this.names = names;
  }

  /**
   * Starts reading the keys of the Kubernetes API servers if a read is due. Returns the results so
   * far, or null before the first result.
   *
   * @param source the member to read from, or null if no member responds
   * @param onDemand whether a {@code can-stop} check is in progress
   * @param fewKeys whether Patroni's keys may be looked for, which takes a range of unknown size
   */
  @Nullable KubernetesReadings update(
      List<MemberInfo> listed, @Nullable MemberSource source, boolean onDemand, boolean fewKeys) {
    if (!running && source != null && due(source, onDemand, fewKeys)) {
      running = true;
      hadFewKeys = fewKeys;
      lastSource = source;
      startedAt = clock.nanoTime();
      thread =
          clock.start(
              Thread.ofVirtual().name("kubernetes"),
              () -> {
                try {
                  read(listed, source, fewKeys);
                } catch (InterruptedException closed) {
                  // The watch was closed.
                } finally {
                  running = false;
                }
              });
    }
    return readings;
  }

  private boolean due(MemberSource source, boolean onDemand, boolean fewKeys) {
    KubernetesReadings last = readings;
    // The source changes when its member turns out to hang. Its keys are then out of date, or the
    // read timed out.
    if (last == null || !source.equals(lastSource)) {
      return true;
    }
    // The first read usually comes before the number of keys is known.
    if (fewKeys && !hadFewKeys && !last.served()) {
      return true;
    }
    ReadError error = last.error();
    boolean rare = error == null ? !last.served() : !error.ofMember();
    long interval = rare ? RARE_NANOS : onDemand ? SECOND : ROUTINE_NANOS;
    return clock.nanoTime() - startedAt >= interval;
  }

  private void read(List<MemberInfo> listed, MemberSource source, boolean fewKeys)
      throws InterruptedException {
    ReadResult<ApiServerKeys> result = MemberSampler.guarded(clock, source::apiServers);
    KubernetesReadings before =
        Objects.requireNonNullElse(readings, new KubernetesReadings(false, null, null, Map.of()));
    ApiServerKeys found = result.answer();
    if (found == null) {
      readings =
          new KubernetesReadings(
              before.served(), before.latest(), result.error(), before.nodes(), before.patroni());
      return;
    }
    Set<String> addresses = new HashSet<>(before.nodes().keySet());
    found.keys().forEach(key -> addresses.add(key.address()));
    boolean served = before.served() || found.kubernetes();
    boolean patroni =
        before.patroni()
            || (!served
                && fewKeys
                && Boolean.TRUE.equals(MemberSampler.guarded(clock, source::patroni).answer()));
    readings = new KubernetesReadings(served, result, null, nodes(addresses, listed), patroni);
  }

  /**
   * Maps the address of each API server to the ID of the etcd member with the same address. An
   * address is omitted if several members share it, as with a load balancer.
   */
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
        // Skip Unix socket URLs, and keys that were not written by an API server.
      }
    }
    return false;
  }

  /**
   * Resolves a host with caching. Keeps the previous addresses if the name no longer resolves, for
   * example because its node is down.
   */
  private List<InetAddress> resolve(ClientUrl url) throws InterruptedException {
    Lookup known = lookups.get(url.host());
    if (known != null && clock.nanoTime() - known.nanos() < RARE_NANOS) {
      return known.addresses();
    }
    List<InetAddress> addresses;
    try {
      addresses =
          new HostResolver(url, names)
              .addresses(LOOKUP_TIMEOUT_NANOS).stream().map(InetSocketAddress::getAddress).toList();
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
