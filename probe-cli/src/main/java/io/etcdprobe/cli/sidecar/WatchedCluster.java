package io.etcdprobe.cli.sidecar;

import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.settings.ClusterOptions;
import io.etcdprobe.cli.settings.EtcdctlVariables;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.member.ReadError;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.watch.client.access.AccessException;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.access.Credentials;
import io.etcdprobe.watch.discovery.LocalEndpoint;
import io.etcdprobe.watch.live.loop.LocalSource;
import io.etcdprobe.watch.live.loop.MemberSources;
import io.etcdprobe.watch.live.loop.Watch;
import io.etcdprobe.watch.live.loop.WatchOptions;
import java.net.URI;
import java.util.List;

/**
 * Holds the {@link Watch} that monitors a cluster, and the connections to the members. Logs which
 * members are reachable.
 */
final class WatchedCluster implements AutoCloseable {

  private final MemberSources sources;
  private final Watch watch;
  private final URI local;
  private final long settledAt;
  private final boolean lacked;
  private final ReachabilityLog answering = new ReachabilityLog();
  private List<String> noticed = List.of();

  private WatchedCluster(
      MemberSources sources, boolean lacked, Watch watch, URI local, long settledAt) {
    this.sources = sources;
    this.watch = watch;
    this.local = local;
    this.settledAt = settledAt;
    this.lacked = lacked;
  }

  /**
   * Starts watching the cluster.
   *
   * @throws UsageException if the certificates, keys or password cannot be used, or an endpoint is
   *     invalid
   */
  static WatchedCluster start(ClusterOptions options, LocalSource machine) throws UsageException {
    MemberSources sources = sources(options, true);
    boolean lacks = sources.awaitingCredentials();
    try {
      List<URI> endpoints = LocalEndpoint.first(options.endpoints());
      endpoints.forEach(endpoint -> sources.source(endpoint).close());
      Watch watch =
          Watch.startLocal(
              new WatchOptions(
                  endpoints,
                  options.interval(),
                  options.canary(),
                  options.discover(),
                  options.timing().assumed() ? null : options.timing().timing(),
                  options.peerInterval(),
                  true,
                  null),
              sources::source,
              machine);
      if (options.keys()) {
        watch.nameKeys(sources::watchKeys, true);
      }
      long settled = System.nanoTime() + 2 * options.timeout().toNanos();
      return new WatchedCluster(sources, lacks, watch, endpoints.getFirst(), settled);
    } catch (IllegalArgumentException refused) {
      sources.close();
      throw new UsageException("endpoints: " + refused.getMessage());
    }
  }

  /** Runs the same checks on the options as at startup. No connection stays open afterward. */
  static void check(ClusterOptions options) throws UsageException {
    try (MemberSources sources = sources(options, false)) {
      options.endpoints().forEach(endpoint -> sources.source(endpoint).close());
    } catch (IllegalArgumentException refused) {
      throw new UsageException("endpoints: " + refused.getMessage());
    }
  }

  private static MemberSources sources(ClusterOptions options, boolean waits)
      throws UsageException {
    try {
      return new MemberSources(
          waits ? Credentials.awaited(options.access()) : Credentials.of(options.access()),
          options.timeout(),
          options.metricsEndpoints());
    } catch (AccessException refused) {
      throw new UsageException(
          EtcdctlVariables.withOrigin(options.ofEtcdctl(), String.valueOf(refused.getMessage())));
    }
  }

  Watch watch() {
    return watch;
  }

  /** Returns the endpoint of the local member. */
  URI local() {
    return local;
  }

  /** Returns whether the local member responded to its latest request. */
  boolean localResponds() {
    ReadResult<?> latest = watch.localResult();
    return latest != null && latest.ok();
  }

  /**
   * Returns whether the local member's process is gone. A member that hangs, or whose port is
   * blocked by a firewall, still has a listening socket.
   */
  boolean localStopped() {
    ReadResult<?> latest = watch.localResult();
    ReadError error = latest == null ? null : latest.error();
    ClientUrl url = ClientUrl.of(local);
    // A port that is forwarded to a container has no socket here, but it times out during a hang.
    if (localResponds() || (error != null && error.kind() == ReadError.Kind.TIMEOUT)) {
      return false;
    }
    return LocalEndpoint.isLocal(url)
        ? !LocalEndpoint.isListening(url)
        : error != null && error.kind() == ReadError.Kind.REFUSED;
  }

  /** Returns the etcd name of the local member, or an empty string while it is unknown. */
  String localMember(WatchReport report) {
    return report.members().stream()
        .filter(member -> member.endpoint().equals(local.toString()) && !member.id().isEmpty())
        .map(MemberReport::name)
        .findFirst()
        .orElse("");
  }

  /**
   * Returns whether credential files that were missing at startup are now available. The caller
   * must then replace the {@link Watch}. The old Watch has recorded requests that failed without
   * credentials, and would report them as member failures.
   */
  boolean credentialsArrived() {
    return lacked && !sources.awaitingCredentials();
  }

  /**
   * Returns whether the first round of polling is over. It is over when every member has been
   * polled once, or at the latest after twice the request timeout.
   */
  boolean settled() {
    return System.nanoTime() - settledAt > 0 || watch.ready();
  }

  /**
   * Logs members that become reachable or unreachable, and credential files that cannot be used.
   */
  void logChanges(WatchReport report, NoticeLog log) {
    logFiles(log);
    if (!settled()) {
      return;
    }
    answering.logChanges(report.members(), log);
  }

  private void logFiles(NoticeLog log) {
    List<String> notices = sources.notices();
    if (!notices.equals(noticed)) {
      noticed = notices;
      log.write(
          "access",
          notices.isEmpty() ? "the credentials are valid again" : String.join("; ", notices));
    }
  }

  @Override
  public void close() {
    watch.close();
    sources.close();
  }
}
