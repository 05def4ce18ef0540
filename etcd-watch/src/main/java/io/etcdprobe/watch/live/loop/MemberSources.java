package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.client.access.AccessException;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.access.Credentials;
import io.etcdprobe.watch.client.grpc.GrpcThreads;
import io.etcdprobe.watch.client.grpc.HoldKey;
import io.etcdprobe.watch.client.grpc.MemberDatabase;
import io.etcdprobe.watch.client.grpc.MemberGrpc;
import io.etcdprobe.watch.client.grpc.StoredKeys;
import io.etcdprobe.watch.client.http.CertificateReader;
import io.etcdprobe.watch.client.http.MemberHttp;
import io.etcdprobe.watch.client.parse.MetricsParser;
import io.etcdprobe.watch.client.parse.MetricsReadings;
import io.etcdprobe.watch.client.parse.SourceException;
import io.etcdprobe.watch.client.start.MetricsEndpoints;
import io.etcdprobe.watch.client.start.StartSettings;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Creates the client ({@link MemberSource}) for each member of a cluster. The clients share their
 * credentials.
 */
public final class MemberSources implements AutoCloseable {

  private static final int CLIENT_PORT = 2379;
  private static final int PEER_PORT = 2380;

  private final Credentials credentials;
  private final Duration timeout;
  private final MetricsEndpoints metricsEndpoints;

  private final GrpcThreads threads = new GrpcThreads();
  private final MetricsParser parser = MetricsReadings.parser();

  /**
   * Creates a factory that makes the clients for the members. Use this constructor if the members
   * serve HTTP at their client URLs.
   *
   * @param timeout the timeout of each request
   * @throws AccessException if the certificates or keys cannot be used
   */
  public MemberSources(Access access, Duration timeout) throws AccessException {
    this(Credentials.of(access), timeout, MetricsEndpoints.NONE);
  }

  /**
   * Creates a factory that makes the clients for the members.
   *
   * @param credentials the credentials, which are reloaded when their files change
   * @param timeout the timeout of each request
   * @param metricsEndpoints the members' HTTP addresses, if they differ from the gRPC addresses
   */
  public MemberSources(
      Credentials credentials, Duration timeout, MetricsEndpoints metricsEndpoints) {
    this.credentials = credentials;
    this.timeout = timeout;
    this.metricsEndpoints = metricsEndpoints;
  }

  /**
   * Returns the problems with the credential files, one line each. The last valid credentials stay
   * in use until the files are fixed.
   */
  public List<String> notices() {
    return credentials.notices();
  }

  /**
   * Returns whether the credential files have been invalid since startup. No request can be sent
   * until they are valid.
   */
  public boolean awaitingCredentials() {
    return credentials.loadError() != null;
  }

  /**
   * Creates the client that sends requests to one member.
   *
   * @throws IllegalArgumentException if the endpoint is not a client URL. The message is meant for
   *     the user.
   */
  public MemberSource source(URI endpoint) {
    return remote(endpoint);
  }

  /**
   * What a member says about itself.
   *
   * @param metrics its metrics page
   * @param flags its options by name, which may hold credentials
   * @param members its member list; empty if the request failed
   */
  public record Snapshot(
      ReadResult<String> metrics,
      ReadResult<Map<String, String>> flags,
      List<MemberInfo> members) {}

  /** Reads a member once, on new connections. This may block while a local member hangs. */
  public Snapshot snapshot(URI endpoint) throws InterruptedException {
    try (RemoteSource member = remote(endpoint)) {
      return new Snapshot(
          member.metricsPage(),
          member.flags(),
          Objects.requireNonNullElse(member.members().answer(), List.of()));
    }
  }

  private RemoteSource remote(URI endpoint) {
    URI httpAddress = metricsEndpoints.of(endpoint);
    return new RemoteSource(
        System::nanoTime,
        new MemberGrpc(endpoint, credentials, timeout, threads),
        http(endpoint),
        httpAddress == null ? null : http(httpAddress),
        () -> metricsEndpoints.machine().start(endpoint),
        this::http,
        credentials,
        parser,
        new CertificateReader(credentials, timeout));
  }

  /**
   * Creates a client for the key that {@code can-stop --hold} uses as a lock. The client connects
   * to the given endpoint.
   *
   * @throws IllegalArgumentException if the endpoint is not a client URL. The message is meant for
   *     the user.
   */
  public HoldKey hold(URI endpoint) {
    return new HoldKey(new MemberGrpc(endpoint, credentials, timeout, threads));
  }

  /** Creates a client that compacts and defragments the member at an endpoint. */
  public MemberDatabase database(URI endpoint) {
    return new MemberDatabase(new MemberGrpc(endpoint, credentials, timeout, threads));
  }

  /** Creates a reader that counts one member's stored keys. The caller closes it. */
  public StoredKeys storedKeys(URI endpoint) {
    return new StoredKeys(new MemberGrpc(endpoint, credentials, timeout, threads));
  }

  /** Returns the startup flags of the member at an endpoint, or null if they are not readable. */
  @Nullable StartSettings startSettings(URI endpoint) {
    return metricsEndpoints.machine().start(endpoint);
  }

  /** Requests the member list at a peer URL, on a new connection. */
  public ReadResult<List<MemberInfo>> peerMembers(String url) throws InterruptedException {
    long start = System.nanoTime();
    try {
      credentials.refresh();
      List<MemberInfo> members = MemberHttp.members(credentials, URI.create(url), timeout);
      return ReadResult.answered(start, System.nanoTime(), members);
    } catch (SourceException failed) {
      return ReadResult.failed(start, System.nanoTime(), failed.error());
    }
  }

  /**
   * Returns the member list at port 2380 of an endpoint's host. Returns none if the request fails,
   * or if the endpoint does not use the default client port.
   */
  public List<MemberInfo> membersAtDefaultPeerPort(URI endpoint) throws InterruptedException {
    ClientUrl client = ClientUrl.of(endpoint);
    String peer = new ClientUrl(client.secure(), client.host(), PEER_PORT).toString();
    List<MemberInfo> members = client.port() == CLIENT_PORT ? peerMembers(peer).answer() : null;
    return members == null ? List.of() : members;
  }

  /** Returns the credentials that the clients share. */
  public Credentials credentials() {
    return credentials;
  }

  /** Returns the timeout of each request. */
  public Duration timeout() {
    return timeout;
  }

  private MemberHttp http(URI address) {
    return new MemberHttp(this::tls, address, timeout, credentials.access().names());
  }

  private SSLContext tls() {
    credentials.refresh();
    return credentials.sslContext();
  }

  @Override
  public void close() {
    threads.close();
  }
}
