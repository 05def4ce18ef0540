package io.etcdprobe.watch.client.grpc;

import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.access.Credentials;
import io.etcdprobe.watch.client.access.GrpcNameResolver;
import io.etcdprobe.watch.client.access.Identity;
import io.etcdprobe.watch.client.access.NameService;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.Channel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Opens channels to one member. */
final class ChannelFactory {

  /** The response size limit, which is enough for a list of 1,000 members. */
  private static final int MAX_RESPONSE_BYTES = 1 << 20;

  private final ClientUrl url;
  private final Credentials credentials;
  private final Duration timeout;
  private final GrpcThreads threads;
  private final GrpcNameResolver addresses;
  private volatile @Nullable Long shutdownNanos;

  ChannelFactory(
      ClientUrl url,
      Credentials credentials,
      Duration timeout,
      GrpcThreads threads,
      NameService names) {
    this.url = url;
    this.credentials = credentials;
    this.timeout = timeout;
    this.threads = threads;
    this.addresses = new GrpcNameResolver(url, names, threads.resolvers());
  }

  /**
   * Rereads the credential files so that {@link #identity} is up to date. Does nothing if the files
   * were read in the last few seconds.
   */
  void refresh() {
    credentials.refresh();
  }

  /**
   * Returns the current client certificate, key and trusted CAs, or null if the endpoint does not
   * use TLS.
   */
  @Nullable Identity identity() {
    return url.secure() ? credentials.identity() : null;
  }

  /** Creates a channel that connects on its first call and does not retry calls. */
  @SuppressWarnings(
      "deprecation") // nameResolverFactory is deprecated, but its replacement is process-wide.
  ManagedChannel open(@Nullable Identity identity) {
    NettyChannelBuilder builder =
        NettyChannelBuilder.forTarget("etcd-probe:///member")
            .nameResolverFactory(addresses)
            .eventLoopGroup(threads.loops())
            .channelFactory(this::connection)
            .executor(threads.resolvers())
            .offloadExecutor(threads.resolvers())
            .disableRetry()
            .disableServiceConfigLookUp()
            .proxyDetector(address -> null)
            .maxInboundMessageSize(MAX_RESPONSE_BYTES)
            // Without a fixed flow control window, gRPC sends a ping after every response to tune
            // the window size.
            .flowControlWindow(MAX_RESPONSE_BYTES)
            .userAgent("etcd-probe");
    if (identity == null) {
      return builder.usePlaintext().build();
    }
    String serverName = credentials.access().serverName();
    if (serverName != null) {
      builder.overrideAuthority(authority(serverName));
    } else if (url.host().contains("_")) {
      // If the host name contains an underscore, gRPC would parse the port as part of the name.
      builder.overrideAuthority(url.host());
    }
    return builder.sslContext(identity.grpc()).build();
  }

  private static String authority(String serverName) {
    return serverName.indexOf(':') >= 0 && !serverName.startsWith("[")
        ? "[" + serverName + "]"
        : serverName;
  }

  /**
   * Creates a socket channel. Each IP address of the host gets an equal part of the timeout, so
   * that there is time to try them all.
   */
  private Channel connection() {
    NioSocketChannel channel = new NioSocketChannel();
    long millis = timeout.toMillis() / addresses.count();
    channel.config().setConnectTimeoutMillis(Math.clamp(millis, 1, Integer.MAX_VALUE));
    channel.pipeline().addFirst(new ShutdownNotice(() -> shutdownNanos = System.nanoTime()));
    return channel;
  }

  /** Returns when the member last announced a shutdown, or null if it has not. */
  @Nullable Long shutdownNanos() {
    return shutdownNanos;
  }
}
