package io.etcdprobe.watch.client.http;

import io.etcdprobe.core.member.HealthReading;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadError.Kind;
import io.etcdprobe.core.member.V2Store;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.access.Credentials;
import io.etcdprobe.watch.client.access.HostResolver;
import io.etcdprobe.watch.client.access.NameService;
import io.etcdprobe.watch.client.http.Connection.Stage;
import io.etcdprobe.watch.client.parse.DebugVarsParser;
import io.etcdprobe.watch.client.parse.HealthParser;
import io.etcdprobe.watch.client.parse.MemberParser;
import io.etcdprobe.watch.client.parse.MetricsParser;
import io.etcdprobe.watch.client.parse.MetricsReadings;
import io.etcdprobe.watch.client.parse.SourceException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Reads the HTTP endpoints of one member over persistent connections. Each call sends one request,
 * without retries. The timeout covers everything from name resolution to the last byte of the body.
 * Exception messages start with the URL.
 *
 * <p>If the host name has several addresses, they are tried in order until one accepts a
 * connection. Each address gets an equal share of the remaining time.
 *
 * <p>This class is thread-safe. Concurrent calls use separate connections.
 */
public final class MemberHttp implements AutoCloseable {

  /** etcd's own page has about 200 kB. */
  private static final int MAX_PAGE_BYTES = 4 << 20;

  private final Supplier<SSLContext> tls;
  private final ClientUrl endpoint;
  private final HostResolver host;
  private final NameService names;
  private final Duration timeout;
  private DeadlineClock clock = DeadlineClock.SYSTEM;

  /** More header lines, each ending with CRLF. */
  private final String headers;

  private final @Nullable ReadError refusal;

  private final Connections connections = new Connections();
  private final DebugVarsParser variables = new DebugVarsParser();

  private final AtomicBoolean used = new AtomicBoolean();

  /** Opens when the first request has ended. */
  private final CountDownLatch firstEnded = new CountDownLatch(1);

  private final ReentrantLock grpcCheckLock = new ReentrantLock();

  /** Whether the port serves only gRPC. Guarded by {@code grpcCheckLock}. */
  private boolean grpcOnly;

  /** The credentials for a peer port; null for a client port. */
  private final @Nullable Credentials ofPeer;

  /** Parses an HTTP response. */
  @FunctionalInterface
  interface Reading<T> {
    T read(HttpResponse answer) throws SourceException, IOException;
  }

  /**
   * Creates a client without connecting yet.
   *
   * @param tls supplies the TLS context before each https request. When the context changes, the
   *     client opens a new connection.
   * @param endpoint the member's client URL (scheme, host and port)
   * @param timeout the total timeout of each request
   * @throws IllegalArgumentException if the endpoint is not a client URL. The message is meant for
   *     the user.
   */
  public MemberHttp(Supplier<SSLContext> tls, URI endpoint, Duration timeout) {
    this(tls, endpoint, timeout, NameService.SYSTEM);
  }

  /**
   * Creates a client that resolves host names with the given name service.
   *
   * @throws IllegalArgumentException if the endpoint is not a client URL. The message is meant for
   *     the user.
   */
  public MemberHttp(Supplier<SSLContext> tls, URI endpoint, Duration timeout, NameService names) {
    this(tls, endpoint, timeout, names, "");
  }

  MemberHttp(
      Supplier<SSLContext> tls, URI endpoint, Duration timeout, NameService names, String headers) {
    this(tls, endpoint, timeout, names, headers, null);
  }

  private MemberHttp(
      Supplier<SSLContext> tls,
      URI endpoint,
      Duration timeout,
      NameService names,
      String headers,
      @Nullable Credentials ofPeer) {
    if (timeout.isNegative() || timeout.isZero()) {
      throw new IllegalArgumentException("the timeout must be longer than 0");
    }
    this.tls = tls;
    this.ofPeer = ofPeer;
    this.endpoint = ClientUrl.of(endpoint);
    this.host = new HostResolver(this.endpoint, names);
    this.names = names;
    this.timeout = timeout;
    this.headers = headers;
    this.refusal = names.refusal(this.endpoint);
  }

  /** Measures the timeout on another clock. Call this method before the first request. */
  MemberHttp on(DeadlineClock other) {
    clock = other;
    return this;
  }

  /**
   * Reads {@code /metrics}.
   *
   * @param parser a parser created by {@link MetricsReadings#parser}
   */
  public MetricsReading metrics(MetricsParser parser) throws SourceException, InterruptedException {
    return get(
        "/metrics",
        answer -> {
          requireOk(answer);
          try (InputStream page = answer.content()) {
            return MetricsReadings.of(parser.parse(page), answer.serverSeconds());
          }
        });
  }

  /** Reads {@code /metrics} as text, with the time of the response as {@code curl -i} shows it. */
  public String metricsPage() throws SourceException, InterruptedException {
    return get(
        "/metrics",
        answer -> {
          requireOk(answer);
          String page;
          try (InputStream content = answer.content()) {
            page = new String(content.readNBytes(MAX_PAGE_BYTES), StandardCharsets.UTF_8);
          }
          Instant time =
              Instant.ofEpochSecond(answer.serverSeconds().orElse(Instant.now().getEpochSecond()));
          return "HTTP/1.1 200 OK\nDate: "
              + DateTimeFormatter.RFC_1123_DATE_TIME.format(time.atOffset(ZoneOffset.UTC))
              + "\n\n"
              + page.substring(0, page.lastIndexOf('\n') + 1);
        });
  }

  /**
   * Reads the raft status from {@code /debug/vars}. etcd serves this page only on its client URLs.
   */
  public RaftReading raftStatus() throws SourceException, InterruptedException {
    return get(
        Connections.RAFT_PATH,
        answer -> {
          requireOk(answer);
          RaftReading raft = variables.parse(answer.body());
          OptionalLong seconds = answer.serverSeconds();
          return seconds.isPresent() ? raft.at(seconds.getAsLong()) : raft;
        });
  }

  /** Returns why no request may be sent to this address, or null if it may. */
  public @Nullable ReadError refusal() {
    return refusal;
  }

  /** Returns the command line that {@link #raftStatus} last saw, or an empty list. */
  public List<String> commandLine() {
    return variables.commandLine();
  }

  /**
   * Reads {@code /health}. To respond, etcd checks for alarms, checks for a leader, and performs a
   * linearizable read.
   */
  public HealthReading health() throws SourceException, InterruptedException {
    return get(
        "/health",
        answer -> {
          if (answer.status() != 503) {
            requireOk(answer);
          }
          return HealthParser.health(answer.status(), answer.body());
        });
  }

  /** Reads {@code /members} on a new connection. etcd serves it only on its peer URLs. */
  public static List<MemberInfo> members(Credentials credentials, URI peer, Duration timeout)
      throws SourceException, InterruptedException {
    NameService names = credentials.access().names();
    try (MemberHttp http =
        new MemberHttp(credentials::sslContext, peer, timeout, names, "", credentials)) {
      return http.get(
          "/members",
          answer -> {
            requireOk(answer);
            return MemberParser.members(answer.body());
          });
    }
  }

  /** Reads the start of {@code /v2/keys}, which lists the top directory of the v2 store. */
  public V2Store v2Store() throws SourceException, InterruptedException {
    return get(
        "/v2/keys",
        answer -> {
          // Read only the first bytes. They show whether there are keys, and the full list can be
          // of any length.
          String start = new String(answer.body().readNBytes(1024), StandardCharsets.UTF_8);
          // An errorCode shows that the error comes from the v2 API. Status 401 then means that v2
          // users exist. etcd 3.6 refuses a store that contains v2 users or v2 keys.
          if (answer.status() == 401 && start.contains("\"errorCode\"")) {
            return V2Store.IN_USE;
          }
          if (answer.status() != 200 || !start.contains("\"action\"")) {
            return V2Store.HIDDEN;
          }
          return start.contains("\"nodes\"") ? V2Store.IN_USE : V2Store.EMPTY;
        });
  }

  private static void requireOk(HttpResponse answer) throws SourceException, IOException {
    if (answer.status() != 200) {
      SourceException fault = StatusFault.of(answer);
      answer.body().drain();
      throw fault;
    }
  }

  /** Requests a path and parses the response, regardless of its status code. */
  <T> T get(String path, Reading<T> reading) throws SourceException, InterruptedException {
    if (refusal != null) {
      throw new SourceException(refusal.kind(), refusal.reason());
    }
    if (used.getAndSet(true) && endpoint.secure()) {
      // The first request's connection can be reused, or its TLS session resumed. Either saves the
      // CPU time of a full handshake.
      var _ = firstEnded.await(timeout.toNanos() / 4, TimeUnit.NANOSECONDS);
    }
    try {
      return answer(path, reading, clock.nanoTime() + timeout.toNanos());
    } catch (SourceException fault) {
      throw fault.at(endpoint + path);
    } catch (IOException closed) {
      throw TransportFault.of(endpoint, closed).at(endpoint + path);
    } finally {
      firstEnded.countDown();
    }
  }

  /** Signals that a pooled connection was closed before a response arrived. */
  private static final class ClosedMeanwhileException extends IOException {

    private static final long serialVersionUID = 1L;
  }

  private <T> T answer(String path, Reading<T> reading, long deadline)
      throws SourceException, InterruptedException, IOException {
    SSLContext identity = endpoint.secure() ? tls.get() : null;
    Connection kept = connections.takeIdle(identity, path);
    if (kept != null) {
      try {
        return exchange(kept, false, path, reading, deadline);
      } catch (ClosedMeanwhileException unseen) {
        // The member closed the idle connection before it received the request, so retry on a new
        // connection.
      }
    }
    Connection fresh = connected(identity, deadline);
    try {
      return exchange(fresh, true, path, reading, deadline);
    } catch (SourceException failed) {
      if (ofPeer == null && fresh.refusesIdentity() && servesOnlyGrpc(identity, deadline)) {
        throw TransportFault.of(endpoint, new Connection.Http2OnlyException());
      }
      throw failed;
    }
  }

  /**
   * Returns whether a TLS port serves only gRPC.
   *
   * <p>Since 2024 (grpc-go 1.67), gRPC servers disconnect clients that do not offer HTTP/2 through
   * ALPN. To the client, this looks like a rejected client certificate. To tell the two cases
   * apart, this method connects again and offers HTTP/2. Only one thread at a time runs this check.
   * Once the result is true, the check is not repeated.
   */
  private boolean servesOnlyGrpc(@Nullable SSLContext identity, long deadline)
      throws InterruptedException, IOException {
    if (!grpcCheckLock.tryLock(deadline - clock.nanoTime(), TimeUnit.NANOSECONDS)) {
      return false;
    }
    try {
      grpcOnly = grpcOnly || greetsInHttp2(identity, deadline);
      return grpcOnly;
    } finally {
      grpcCheckLock.unlock();
    }
  }

  private boolean greetsInHttp2(@Nullable SSLContext identity, long deadline)
      throws InterruptedException, IOException {
    Connection connection;
    try {
      connection = connected(identity, deadline);
    } catch (SourceException gone) {
      return false;
    }
    try (CallTimeout limit = new CallTimeout(connection, clock, deadline)) {
      connection.offerHttp2();
      connection.handshake(endpoint.host(), endpoint.port());
      return connection.sendsHttp2Preface() && !limit.expired();
    } catch (IOException refused) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      return false;
    } finally {
      connections.close(connection);
    }
  }

  /** Tries the host's IP addresses in order, and returns the first connection that succeeds. */
  private Connection connected(@Nullable SSLContext identity, long deadline)
      throws SourceException, InterruptedException, IOException {
    List<InetSocketAddress> addresses = addresses(deadline);
    SourceException fault = null;
    for (int i = 0; i < addresses.size(); i++) {
      long now = clock.nanoTime();
      long share = (deadline - now) / (addresses.size() - i);
      Connection connection = connections.create(identity);
      try {
        connect(connection, addresses.get(i), share, timeout.toNanos() / addresses.size());
      } catch (SourceException failed) {
        // If one address refused the connection, report that error. "No route" from another address
        // says little, because most machines have no route to IPv6 addresses.
        fault = fault == null || fault.kind() != Kind.REFUSED ? failed : fault;
        continue;
      }
      String distrust = names.distrust(connection.socket(), deadline - clock.nanoTime());
      if (distrust == null) {
        return connection;
      }
      connections.close(connection);
      throw new SourceException(Kind.UNAVAILABLE, distrust);
    }
    throw Objects.requireNonNull(fault);
  }

  /**
   * Connects to one address, with a timeout of {@code nanos}.
   *
   * <p>{@code fullShare} is the normal timeout for one address. {@code nanos} can be much shorter
   * after a slow name lookup or a pause of this process. The host may then have too little time to
   * respond. So a timeout counts as "host unreachable" only if {@code nanos} is at least half of
   * {@code fullShare}.
   */
  private void connect(Connection connection, InetSocketAddress address, long nanos, long fullShare)
      throws SourceException, InterruptedException {
    try {
      connection.connect(address, nanos);
    } catch (IOException failure) {
      connections.close(connection);
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      if (!(failure instanceof SocketTimeoutException)) {
        throw fault(connection, failure);
      }
      throw nanos >= fullShare / 2
          ? TransportFault.unreachable(timeout, failure)
          : TransportFault.unconnected(timeout, failure);
    }
    host.answered(address);
  }

  private List<InetSocketAddress> addresses(long deadline)
      throws SourceException, InterruptedException {
    try {
      return host.addresses(deadline - clock.nanoTime());
    } catch (TimeoutException noAddress) {
      throw TransportFault.unconnected(timeout, noAddress);
    } catch (UnknownHostException unknown) {
      throw TransportFault.of(endpoint, unknown);
    }
  }

  private <T> T exchange(
      Connection connection, boolean fresh, String path, Reading<T> reading, long deadline)
      throws SourceException, InterruptedException, ClosedMeanwhileException {
    try (CallTimeout limit = new CallTimeout(connection, clock, deadline)) {
      try {
        if (fresh && ofPeer != null && endpoint.secure()) {
          connection.handshakeWithPeer(ofPeer, endpoint, timeout);
        } else if (fresh) {
          connection.handshake(endpoint.host(), endpoint.port());
        }
        return reading.read(connection.send(request(path)));
      } catch (IOException failure) {
        if (Thread.interrupted()) {
          throw new InterruptedException();
        }
        if (!limit.expired() && !fresh && connection.stage() == Stage.ASKED) {
          throw new ClosedMeanwhileException();
        }
        throw limit.expired() ? timeoutFault(connection, failure) : fault(connection, failure);
      } finally {
        connections.release(connection, path);
      }
    }
  }

  private String request(String path) {
    return "GET "
        + path
        + " HTTP/1.1\r\nHost: "
        + endpoint.authority()
        + "\r\nUser-Agent: etcd-probe\r\n"
        // Decrypting the whole page costs this process far more than compressing it costs etcd.
        + (endpoint.secure() && path.equals("/metrics") ? "Accept-Encoding: gzip\r\n" : "")
        + headers
        + "\r\n";
  }

  private SourceException timeoutFault(Connection connection, IOException failure) {
    return switch (connection.stage()) {
      case HANDSHAKE -> TransportFault.unconnected(timeout, failure);
      case ASKED -> TransportFault.responseTimeout(timeout, failure);
      case ANSWERED -> TransportFault.readTimeout(timeout, failure);
    };
  }

  private SourceException fault(Connection connection, IOException failure) {
    // In TLS 1.3, a member rejects the client certificate only after the handshake.
    return connection.refusesIdentity()
        ? TransportFault.tls(endpoint, failure)
        : TransportFault.of(endpoint, failure);
  }

  /** Closes all connections, which cancels the requests in flight. */
  @Override
  public void close() {
    connections.close();
  }

  /**
   * Returns the certificates from an open connection to this URL, or an empty list if there is
   * none.
   */
  public List<X509Certificate> presented(String url) {
    return ClientUrl.unusable(url) == null && ClientUrl.of(url).equals(endpoint)
        ? connections.presented()
        : List.of();
  }
}
