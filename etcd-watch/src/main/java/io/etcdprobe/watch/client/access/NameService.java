package io.etcdprobe.watch.client.access;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;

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
}
