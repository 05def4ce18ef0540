package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.attribution.keys.KeyActivity;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.client.access.AccessException;
import io.etcdprobe.watch.client.access.Credentials;
import io.etcdprobe.watch.client.grpc.HoldKey;
import io.etcdprobe.watch.client.grpc.KeyWatch;
import io.etcdprobe.watch.client.grpc.MemberGrpc;
import io.etcdprobe.watch.client.http.CertificateReader;
import io.etcdprobe.watch.client.http.MemberHttp;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Creates the sources of a cluster's members, with shared credentials. */
public final class MemberSources implements AutoCloseable {

  private final Credentials credentials;
  private final Duration timeout;
  private final MetricsEndpoints metricsEndpoints;
  private final Transport transport;
  private final boolean alone;

  /**
   * For members that serve HTTP at their client URLs.
   *
   * @param timeout of each request
   * @throws AccessException if the certificates or keys cannot be used
   */
  public MemberSources(Access access, Duration timeout) throws AccessException {
    this(Credentials.of(access), timeout, MetricsEndpoints.NONE);
  }

  /**
   * For the only cluster of a process.
   *
   * @param credentials reloaded when their files change
   * @param timeout of each request
   * @param metricsEndpoints where members serve HTTP if they do not serve it together with gRPC
   */
  public MemberSources(
      Credentials credentials, Duration timeout, MetricsEndpoints metricsEndpoints) {
    this(credentials, timeout, metricsEndpoints, null);
  }

  /**
   * For one of several clusters.
   *
   * @param shared by all of them; the caller closes it. Null for the only cluster
   */
  public MemberSources(
      Credentials credentials,
      Duration timeout,
      MetricsEndpoints metricsEndpoints,
      @Nullable Transport shared) {
    this.credentials = credentials;
    this.timeout = timeout;
    this.metricsEndpoints = metricsEndpoints;
    this.transport = shared == null ? Transport.ofOne() : shared;
    this.alone = shared == null;
  }

  /**
   * Problems with the credential files, a line each. Until they are solved, the old content is
   * used.
   */
  public List<String> notices() {
    return credentials.notices();
  }

  /** Whether no request is possible yet, as the credential files were never valid. */
  public boolean lacking() {
    return credentials.lacking() != null;
  }

  /**
   * Creates the source of one member.
   *
   * @throws IllegalArgumentException if the endpoint is not a client URL; the message is for the
   *     user
   */
  public MemberSource source(URI endpoint) {
    URI apart = metricsEndpoints.of(endpoint);
    return new RemoteSource(
        System::nanoTime,
        new MemberGrpc(endpoint, credentials, timeout, transport.threads()),
        new MemberHttp(this::tls, endpoint, timeout),
        apart == null ? null : http(apart),
        () -> metricsEndpoints.machine().start(endpoint),
        this::http,
        credentials,
        transport.parser(),
        new CertificateReader(credentials, timeout));
  }

  /**
   * Reaches the permission to stop a member through the member at an endpoint.
   *
   * @throws IllegalArgumentException if the endpoint is not a client URL; the message is for the
   *     user
   */
  public HoldKey hold(URI endpoint) {
    return new HoldKey(new MemberGrpc(endpoint, credentials, timeout, transport.threads()));
  }

  /**
   * Creates a watch of one member's keys.
   *
   * @throws IllegalArgumentException if the endpoint is not a client URL; the message is for the
   *     user
   */
  public KeyWatch keyWatch(URI endpoint) {
    return new KeyWatch(endpoint, credentials, timeout, transport.threads());
  }

  /** Watches all keys of one member, for findings that they may explain. */
  public ReadResult<KeyActivity> watchKeys(URI endpoint, long nanos) throws InterruptedException {
    return keyWatch(endpoint).run(KeyWatch.Request.forFindings(), nanos);
  }

  private MemberHttp http(URI address) {
    return new MemberHttp(this::tls, address, timeout);
  }

  private SSLContext tls() {
    credentials.refresh();
    return credentials.sslContext();
  }

  @Override
  public void close() {
    if (alone) {
      transport.close();
    }
  }
}
