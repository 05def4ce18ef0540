package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.availability.StopHold;
import io.etcdprobe.core.common.timing.NanoClock;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.look.CertificateFault;
import io.etcdprobe.core.member.Alarm;
import io.etcdprobe.core.member.ApiServerKeys;
import io.etcdprobe.core.member.Certificate;
import io.etcdprobe.core.member.CertificateChain;
import io.etcdprobe.core.member.DataHash;
import io.etcdprobe.core.member.FlagsReading;
import io.etcdprobe.core.member.HealthReading;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.member.StatusReading;
import io.etcdprobe.core.member.V2Store;
import io.etcdprobe.core.member.VersionedOptions;
import io.etcdprobe.watch.client.access.Credentials;
import io.etcdprobe.watch.client.grpc.HoldKey;
import io.etcdprobe.watch.client.grpc.KubernetesKeys;
import io.etcdprobe.watch.client.grpc.LateResponse;
import io.etcdprobe.watch.client.grpc.MemberGrpc;
import io.etcdprobe.watch.client.grpc.PatroniKeys;
import io.etcdprobe.watch.client.http.CertificateReader;
import io.etcdprobe.watch.client.http.MemberHttp;
import io.etcdprobe.watch.client.parse.MetricsParser;
import io.etcdprobe.watch.client.parse.SourceException;
import io.etcdprobe.watch.client.start.StartSettings;
import io.etcdprobe.watch.discovery.LocalMachine;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads a member over gRPC and HTTP. If the member has a separate HTTP address, metrics and health
 * are read there.
 *
 * <p>The Raft state ({@code /debug/vars}) is read from whichever address serves it. With {@code
 * --listen-client-http-urls}, that is the separate address. With {@code --listen-metrics-urls}, it
 * is still the client URL.
 */
final class RemoteSource implements MemberSource {

  /** The time after which the startup flags are reread, because the member may have restarted. */
  private static final long OPTIONS_VALID_NANOS = 30_000_000_000L;

  private static final long NEW_NANOS = 10_000_000_000L;

  private final NanoClock clock;
  private final MemberGrpc grpc;
  private final MemberHttp client;
  private final Supplier<@Nullable StartSettings> machine;
  private final Function<URI, MemberHttp> http;
  private final Credentials credentials;
  private final MetricsParser parser;
  private final CertificateReader certificates;
  private final long createdAt;

  /**
   * The client for the member's separate HTTP address. The address was either configured or
   * detected. Null if the client URL serves HTTP.
   */
  private volatile @Nullable MemberHttp separateHttp;

  /**
   * The lock that is held while the startup flags are read. That read can block for as long as the
   * member hangs.
   */
  private final ReentrantLock readingOptions = new ReentrantLock();

  private volatile long optionsReadAt;
  private volatile @Nullable StartSettings start;
  private boolean found;
  private boolean closed;

  /**
   * Whether the client URL has ever responded over gRPC. The next field tells whether it has ever
   * responded over HTTP.
   */
  private volatile boolean grpcResponded;

  private volatile boolean httpResponded;

  /** Whether the live Raft state was last served by the separate HTTP address. */
  private volatile boolean raftAtSeparateHttp;

  RemoteSource(
      NanoClock clock,
      MemberGrpc grpc,
      MemberHttp client,
      @Nullable MemberHttp separateHttp,
      Supplier<@Nullable StartSettings> machine,
      Function<URI, MemberHttp> http,
      Credentials credentials,
      MetricsParser parser,
      CertificateReader certificates) {
    this.clock = clock;
    this.optionsReadAt = clock.nanoTime() - OPTIONS_VALID_NANOS;
    this.createdAt = clock.nanoTime();
    this.grpc = grpc;
    this.client = client;
    this.separateHttp = separateHttp;
    this.machine = machine;
    this.http = http;
    this.credentials = credentials;
    this.parser = parser;
    this.certificates = certificates;
  }

  /** Sends one HTTP request. */
  private interface Request<T> {
    T send() throws SourceException, InterruptedException;
  }

  private <T> ReadResult<T> send(Request<T> request) throws InterruptedException {
    long start = clock.nanoTime();
    ReadError own = credentials.loadError();
    if (own != null) {
      return ReadResult.failed(start, start, own);
    }
    try {
      T answer = request.send();
      return ReadResult.answered(start, clock.nanoTime(), answer);
    } catch (SourceException failed) {
      return ReadResult.failed(start, clock.nanoTime(), credentials.explained(failed.error()));
    }
  }

  /**
   * Sends a gRPC request. If this address has responded to HTTP but never to gRPC, the port is
   * probably wrong. A failure is then reported as a wrong port, not as a problem of the member.
   */
  private <T> ReadResult<T> overGrpc(Supplier<ReadResult<T>> request) {
    ReadError own = client.refusal() != null ? client.refusal() : credentials.loadError();
    if (own != null) {
      long now = clock.nanoTime();
      return ReadResult.failed(now, now, own);
    }
    ReadResult<T> outcome = request.get();
    ReadError error = outcome.error();
    if (error == null) {
      grpcResponded = true;
      return outcome;
    }
    boolean closed =
        error.kind() == ReadError.Kind.OTHER || error.kind() == ReadError.Kind.NOT_ETCD;
    if (!closed || grpcResponded || !httpResponded) {
      return outcome;
    }
    return outcome.failed(
        new ReadError(
            ReadError.Kind.NOT_ETCD,
            "this port serves HTTP but not gRPC. Pass etcd's client port with --endpoints, and this"
                + " one with --metrics-endpoints"));
  }

  private MemberHttp pages() {
    MemberHttp other = separateHttp;
    return other == null ? client : other;
  }

  /**
   * Returns the member's startup flags, or null if they are unknown. If another thread is reading
   * the flags right now, returns the previous flags without waiting.
   */
  private @Nullable StartSettings startSettings() {
    if (readingOptions.tryLock()) {
      try {
        long now = clock.nanoTime();
        if (now - optionsReadAt >= OPTIONS_VALID_NANOS) {
          start = machine.get();
          optionsReadAt = now;
        }
      } finally {
        readingOptions.unlock();
      }
    }
    return start;
  }

  @Override
  public @Nullable FlagsReading start() {
    StartSettings settings = startSettings();
    return settings == null ? null : settings.reading();
  }

  @Override
  public ReadResult<VersionedOptions> versionedOptions() throws InterruptedException {
    List<String> line = (raftAtSeparateHttp ? pages() : client).commandLine();
    return send(() -> StartSettings.versioned(line, startSettings()));
  }

  /**
   * Looks for a separate HTTP address if the client URL does not serve HTTP. Returns true if this
   * call found such an address.
   */
  private boolean detectHttpAddress(@Nullable ReadError error) {
    if (separateHttp != null || error == null || error.ofMember()) {
      return false;
    }
    StartSettings settings = startSettings();
    URI address = settings == null ? null : settings.http();
    return address != null && useHttpAddress(address);
  }

  private synchronized boolean useHttpAddress(URI address) {
    if (closed) {
      return false;
    }
    separateHttp = http.apply(address);
    found = true;
    return true;
  }

  /**
   * Forgets a detected HTTP address after a refused connection, because the member may have
   * restarted with another one.
   */
  private synchronized void dropAddress(@Nullable ReadError error) {
    MemberHttp other = separateHttp;
    if (found
        && other != null
        && error != null
        && error.kind() == ReadError.Kind.REFUSED
        && clock.nanoTime() - optionsReadAt >= OPTIONS_VALID_NANOS) {
      found = false;
      separateHttp = null;
      other.close();
    }
  }

  @Override
  public ReadResult<StatusReading> status() {
    return overGrpc(grpc::status);
  }

  @Override
  public ReadResult<MetricsReading> metrics() throws InterruptedException {
    ReadResult<MetricsReading> outcome = send(() -> pages().metrics(parser));
    httpResponded |= separateHttp == null && outcome.ok();
    dropAddress(outcome.error());
    return detectHttpAddress(outcome.error()) ? send(() -> pages().metrics(parser)) : outcome;
  }

  /** Returns the metrics page as text. */
  ReadResult<String> metricsPage() throws InterruptedException {
    ReadResult<String> page = send(() -> pages().metricsPage());
    return detectHttpAddress(page.error()) ? send(() -> pages().metricsPage()) : page;
  }

  /** Returns all options of a member on this machine, and the command line of any other member. */
  ReadResult<Map<String, String>> flags() throws InterruptedException {
    long now = clock.nanoTime();
    StartSettings settings = startSettings();
    if (settings == null) {
      ReadError error = raft().error();
      if (error != null) {
        return ReadResult.failed(now, now, error);
      }
      settings = StartSettings.of((raftAtSeparateHttp ? pages() : client).commandLine());
    }
    return ReadResult.answered(now, now, settings.all());
  }

  @Override
  public ReadResult<RaftReading> raft() throws InterruptedException {
    MemberHttp other = separateHttp;
    if (other == null) {
      return raft(client);
    }
    boolean first = raftAtSeparateHttp;
    ReadResult<RaftReading> outcome = raft(first ? other : client);
    if (outcome.error() == null || outcome.error().ofMember()) {
      return outcome;
    }
    ReadResult<RaftReading> second = raft(first ? client : other);
    if (second.ok()) {
      raftAtSeparateHttp = !first;
      return second;
    }
    return outcome;
  }

  private ReadResult<RaftReading> raft(MemberHttp http) throws InterruptedException {
    ReadResult<RaftReading> outcome = send(() -> http.raftStatus());
    httpResponded |= http == client && outcome.ok();
    return outcome;
  }

  @Override
  public ReadResult<HealthReading> health() throws InterruptedException {
    return send(() -> pages().health());
  }

  @Override
  public ReadResult<List<Alarm>> alarms() {
    return overGrpc(grpc::alarms);
  }

  @Override
  public ReadResult<List<MemberInfo>> members() {
    return overGrpc(grpc::members);
  }

  @Override
  public ReadResult<Long> emptyWrite(String key, @Nullable LateResponse<Long> late) {
    return overGrpc(() -> grpc.emptyWrite(key, late));
  }

  @Override
  public ReadResult<Long> shortestLeaseSeconds() {
    return overGrpc(grpc::shortestLeaseSeconds);
  }

  @Override
  public ReadResult<Long> linearizableRead(String key, @Nullable LateResponse<Long> late) {
    return overGrpc(() -> grpc.linearizableRead(key, late));
  }

  @Override
  public ReadResult<Long> serializableRead(String key) {
    return overGrpc(() -> grpc.serializableRead(key));
  }

  @Override
  public ReadResult<DataHash> hash(long revision) {
    return overGrpc(() -> grpc.hash(revision));
  }

  @Override
  public ReadResult<V2Store> v2Store() throws InterruptedException {
    // The v2 API is served at the same address as the live Raft state.
    return send(() -> (raftAtSeparateHttp ? pages() : client).v2Store());
  }

  @Override
  public ReadResult<Optional<StopHold>> hold() {
    return overGrpc(() -> new HoldKey(grpc).read().map(entry -> entry.map(HoldKey.Entry::hold)));
  }

  @Override
  public ReadResult<String> moveLeader(String targetId) {
    return overGrpc(() -> grpc.moveLeader(targetId));
  }

  @Override
  public ReadResult<ApiServerKeys> apiServers() {
    return overGrpc(() -> KubernetesKeys.read(grpc));
  }

  @Override
  public ReadResult<Boolean> patroni() {
    return overGrpc(() -> PatroniKeys.read(grpc));
  }

  @Override
  public ReadResult<List<Certificate>> certificates(String url) throws InterruptedException {
    // An open connection keeps its certificate, so only a new one can answer.
    List<X509Certificate> open = client.presented(url);
    boolean first = !open.isEmpty() && clock.nanoTime() - createdAt < NEW_NANOS;
    return send(() -> first ? credentials.identity().path(open) : certificates.read(url));
  }

  @Override
  public ReadResult<List<CertificateChain>> certificateFiles(URI endpoint) {
    long now = clock.nanoTime();
    List<CertificateChain> chains = LocalMachine.SYSTEM.finder().certificates(endpoint);
    return chains == null
        ? ReadResult.failed(now, now, new ReadError(ReadError.Kind.OTHER, "no process is visible"))
        : ReadResult.answered(now, now, chains);
  }

  @Override
  public ReadResult<List<CertificateFault>> certificateFaults(URI endpoint) {
    long now = clock.nanoTime();
    return ReadResult.answered(
        now, now, LocalMachine.SYSTEM.finder().peerCertificateFaults(endpoint));
  }

  @Override
  public @Nullable Long shutdownNanos() {
    return grpc.shutdownNanos();
  }

  @Override
  public @Nullable CertificateChain clientCertificate() {
    List<Certificate> path = credentials.identity().ownPath();
    String file = String.valueOf(credentials.access().certificate());
    return path.isEmpty()
        ? null
        : new CertificateChain(CertificateChain.Use.CLIENT, Finding.CLUSTER, file, path);
  }

  @Override
  public synchronized void close() {
    grpc.close();
    client.close();
    MemberHttp other = separateHttp;
    if (other != null) {
      other.close();
    }
    closed = true;
  }
}
