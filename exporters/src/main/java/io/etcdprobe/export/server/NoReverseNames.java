package io.etcdprobe.export.server;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.util.stream.Stream;

/**
 * Disables reverse name lookups for the process. The JDK's HTTPS server looks up the name of each
 * client's address before the handshake, and does not use it. DNS may depend on the failing etcd;
 * then a scrape would wait for the lookup, and block a carrier thread of other virtual threads.
 *
 * <p>The JDK finds this class by {@code META-INF/services} and uses it for the whole process.
 */
public final class NoReverseNames extends InetAddressResolverProvider {

  @Override
  public InetAddressResolver get(Configuration configuration) {
    InetAddressResolver builtin = configuration.builtinResolver();
    return new InetAddressResolver() {
      @Override
      public Stream<InetAddress> lookupByName(String host, LookupPolicy policy)
          throws UnknownHostException {
        return builtin.lookupByName(host, policy);
      }

      @Override
      public String lookupByAddress(byte[] address) throws UnknownHostException {
        throw new UnknownHostException("reverse name lookups are disabled");
      }
    };
  }

  @Override
  public String name() {
    return "etcd-probe, without reverse look-ups";
  }
}
