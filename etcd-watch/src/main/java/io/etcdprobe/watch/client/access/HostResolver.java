package io.etcdprobe.watch.client.access;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Resolves a member's host. A lookup cannot be cancelled, so it runs on a separate thread, one at a
 * time.
 */
public final class HostResolver {

  private final ClientUrl url;
  private final NameService names;
  private volatile @Nullable InetAddress answered;
  private @Nullable CompletableFuture<List<InetAddress>> underWay;

  public HostResolver(ClientUrl url, NameService names) {
    this.url = url;
    this.names = names;
  }

  /**
   * The host's addresses, at least one. The address that {@linkplain #answered answered} last comes
   * first; the others follow in the name service's order.
   *
   * @throws UnknownHostException if it has none
   * @throws TimeoutException if the lookup takes too long
   */
  public List<InetAddress> addresses(long nanosLeft)
      throws UnknownHostException, TimeoutException, InterruptedException {
    if (url.numeric()) {
      return List.of(InetAddress.ofLiteral(url.host()));
    }
    List<InetAddress> addresses = resolved(nanosLeft);
    InetAddress known = answered;
    if (known == null || !addresses.contains(known)) {
      return addresses;
    }
    List<InetAddress> ordered = new ArrayList<>(addresses);
    ordered.remove(known);
    ordered.addFirst(known);
    return ordered;
  }

  /** Records a connection to this address. */
  public void answered(InetAddress address) {
    answered = address;
  }

  private List<InetAddress> resolved(long nanosLeft)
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

  private synchronized CompletableFuture<List<InetAddress>> lookUp() {
    CompletableFuture<List<InetAddress>> lookUp = underWay;
    if (lookUp == null || lookUp.isDone()) {
      lookUp = new CompletableFuture<>();
      CompletableFuture<List<InetAddress>> lookup = lookUp;
      // The system's resolver would hold up all virtual threads.
      Thread.ofPlatform().daemon().name("etcd-probe-name").start(() -> resolve(lookup));
      underWay = lookUp; // only after the start, which the machine may refuse
    }
    return lookUp;
  }

  private void resolve(CompletableFuture<List<InetAddress>> lookup) {
    try {
      lookup.complete(names.addresses(url.host()));
    } catch (UnknownHostException | RuntimeException | Error failed) {
      lookup.completeExceptionally(failed);
    }
  }
}
