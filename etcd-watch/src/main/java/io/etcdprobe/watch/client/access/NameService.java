package io.etcdprobe.watch.client.access;

import io.etcdprobe.core.member.ReadError;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Resolves host names. A lookup may be slow and cannot be canceled. */
@FunctionalInterface
public interface NameService {

  /**
   * The operating system's resolver. Addresses are returned in the order that the system provides.
   */
  NameService SYSTEM = host -> List.of(InetAddress.getAllByName(host));

  /**
   * Returns all addresses of a host.
   *
   * @return at least one address, in the order in which they should be tried
   * @throws UnknownHostException if the host has no address
   */
  List<InetAddress> addresses(String host) throws UnknownHostException;

  /**
   * Returns where to connect for a URL. With a tunnel, that is another address and port.
   *
   * @return at least one address, in the order in which they should be tried
   * @throws UnknownHostException if the host has no address
   */
  default List<InetSocketAddress> route(ClientUrl url) throws UnknownHostException {
    return (url.numeric() ? List.of(InetAddress.ofLiteral(url.host())) : addresses(url.host()))
        .stream().map(address -> new InetSocketAddress(address, url.port())).toList();
  }

  /** Returns whether {@link #route} can block for this URL. */
  default boolean blocks(ClientUrl url) {
    return !url.numeric();
  }

  /** Returns why no request may be sent to a URL, or null if it may. */
  default @Nullable ReadError refusal(ClientUrl url) {
    return null;
  }

  /**
   * Returns why no HTTP request may be sent over a new connection, or null if it may.
   *
   * @param nanos how long to wait for the server to accept the connection
   */
  default @Nullable String distrust(Socket connection, long nanos) throws InterruptedException {
    return null;
  }
}
