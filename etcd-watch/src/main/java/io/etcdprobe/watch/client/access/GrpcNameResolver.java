package io.etcdprobe.watch.client.access;

import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.grpc.SynchronizationContext;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the host of one member for gRPC. gRPC's built-in resolver is not used, because it
 * rejects IPv6 addresses in brackets and names that contain an underscore.
 */
public final class GrpcNameResolver extends NameResolver.Factory {

  private final ClientUrl url;
  private final NameService names;
  private final Executor blocking;
  private volatile int count = 1;

  /**
   * Creates a resolver factory for the host of a URL.
   *
   * @param blocking runs the blocking name lookups
   */
  public GrpcNameResolver(ClientUrl url, NameService names, Executor blocking) {
    this.url = url;
    this.names = names;
    this.blocking = blocking;
  }

  /**
   * Returns the number of addresses that the last lookup found. Returns 1 if no address has been
   * found.
   */
  public int count() {
    return count;
  }

  @Override
  public NameResolver newNameResolver(URI target, NameResolver.Args arguments) {
    return new Resolver(arguments.getSynchronizationContext());
  }

  @Override
  public String getDefaultScheme() {
    return "etcd-probe";
  }

  private StatusOr<List<EquivalentAddressGroup>> addresses() {
    try {
      List<InetSocketAddress> addresses = names.route(url);
      count = Math.max(1, addresses.size());
      return StatusOr.fromValue(addresses.stream().map(EquivalentAddressGroup::new).toList());

    } catch (UnknownHostException | RuntimeException failed) {
      return StatusOr.fromStatus(
          Status.UNAVAILABLE
              .withDescription("Unable to resolve host " + url.host())
              .withCause(failed));
    }
  }

  /**
   * Resolves the host for one channel. All methods except {@link #resolve} run in the channel's
   * synchronization context.
   */
  private final class Resolver extends NameResolver {

    private final SynchronizationContext channel;
    private @Nullable Listener2 listener;
    private boolean resolving;
    private boolean ended;

    Resolver(SynchronizationContext channel) {
      this.channel = channel;
    }

    @Override
    public String getServiceAuthority() {
      return url.authority();
    }

    @Override
    public void start(Listener2 receiver) {
      listener = receiver;
      refresh();
    }

    @Override
    public void refresh() {
      if (!resolving && !ended) {
        resolving = true;
        blocking.execute(this::resolve);
      }
    }

    private void resolve() {
      StatusOr<List<EquivalentAddressGroup>> found = addresses();
      channel.execute(() -> publish(found));
    }

    private void publish(StatusOr<List<EquivalentAddressGroup>> found) {
      resolving = false;
      Listener2 receiver = listener;
      if (!ended && receiver != null) {
        receiver.onResult2(ResolutionResult.newBuilder().setAddressesOrError(found).build());
      }
    }

    @Override
    public void shutdown() {
      ended = true;
    }
  }
}
