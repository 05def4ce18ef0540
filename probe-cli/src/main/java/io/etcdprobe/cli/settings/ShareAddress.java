package io.etcdprobe.cli.settings;

import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.watch.peer.Route;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Where a sidecar shares its view with the other sidecars.
 *
 * @param automatic whether the address follows that of the pages
 * @param given the address that the user chose; null if it is automatic or off
 */
public record ShareAddress(boolean automatic, @Nullable ListenAddress given) {

  private static final int LAST_PORT = 65_535;

  static ShareAddress parse(String text) throws UsageException {
    if (text.equals("auto")) {
      return new ShareAddress(true, null);
    }
    ListenAddress address = ListenAddress.parseOrOff(text);
    if (address != null && address.port() == 0) {
      throw new UsageException("the other sidecars cannot find port 0. Use one such as :10579.");
    }
    return new ShareAddress(false, address);
  }

  /**
   * Returns the address, or empty if the sidecar does not share.
   *
   * @param pages the address of the sidecar's pages; null if it has none
   * @param mayLeaveLoopback whether peers on other machines need it, and TLS protects it
   */
  public Optional<ListenAddress> resolve(@Nullable ListenAddress pages, boolean mayLeaveLoopback) {
    if (!automatic || pages == null) {
      return Optional.ofNullable(given);
    }
    int port = pages.port() + Route.PORT_OFFSET;
    String host = mayLeaveLoopback && pages.loopback() ? "" : pages.host();
    return pages.port() == 0 || port > LAST_PORT
        ? Optional.empty()
        : Optional.of(new ListenAddress(host, port));
  }

  @Override
  public String toString() {
    return automatic ? "auto" : Objects.toString(given, "off");
  }
}
