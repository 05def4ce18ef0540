package io.etcdprobe.watch.client.access;

import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the host of a member. A lookup cannot be canceled, so lookups run on a separate thread,
 * one at a time.
 */
public final class HostResolver {

  private final ClientUrl url;
  private final NameService names;
  private volatile @Nullable InetSocketAddress answered;
  private @Nullable CompletableFuture<List<InetSocketAddress>> pendingLookup;

  public HostResolver(ClientUrl url, NameService names) {
    this.url = url;
    this.names = names;
  }

  /**
   * Returns the host's addresses, at least one. The address that most recently {@linkplain
   * #answered accepted a connection} comes first. The others keep the order of the name service.
   *
   * @throws UnknownHostException if the host has no address
   * @throws TimeoutException if the lookup takes too long
   */
  public List<InetSocketAddress> addresses(long nanosLeft)
      throws UnknownHostException, TimeoutException, InterruptedException {
    if (!names.blocks(url)) {
      return names.route(url);
    }
    List<InetSocketAddress> addresses = resolved(nanosLeft);
    InetSocketAddress known = answered;
    if (known == null || !addresses.contains(known)) {
      return addresses;
    }
    List<InetSocketAddress> ordered = new ArrayList<>(addresses);
    ordered.remove(known);
    ordered.addFirst(known);
    return ordered;
  }

  /** Records that this address accepted a connection, so that it is tried first next time. */
  public void answered(InetSocketAddress address) {
    answered = address;
  }

  private List<InetSocketAddress> resolved(long nanosLeft)
      throws UnknownHostException, TimeoutException, InterruptedException {
    try {
      return lookUp().get(nanosLeft, TimeUnit.NANOSECONDS);
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof UnknownHostException unknown) {
        throw unknown;
      }
      throw new IllegalStateException(failed);
    }
  }

  private synchronized CompletableFuture<List<InetSocketAddress>> lookUp() {
    CompletableFuture<List<InetSocketAddress>> lookUp = pendingLookup;
    if (lookUp == null || lookUp.isDone()) {
      lookUp = new CompletableFuture<>();
      CompletableFuture<List<InetSocketAddress>> lookup = lookUp;
      // Use a platform thread. On a virtual thread, a slow system lookup would block all other
      // virtual threads.
      Thread.ofPlatform().daemon().name("etcd-probe-name").start(() -> resolve(lookup));
      pendingLookup = lookUp; // Set last, in case the thread fails to start.
    }
    return lookUp;
  }

  private void resolve(CompletableFuture<List<InetSocketAddress>> lookup) {
    try {
      lookup.complete(names.route(url));
    } catch (UnknownHostException | RuntimeException | Error failed) {
      lookup.completeExceptionally(failed);
    }
  }
}
