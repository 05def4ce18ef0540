package io.etcdprobe.watch.live.loop;

import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.start.StartSettings;
import java.net.URI;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Members' HTTP addresses ({@code /metrics}, {@code /health}, {@code /debug/vars}), if not their
 * client URLs: with {@code --listen-client-http-urls}, as in k3s and RKE2, or with a {@code
 * --listen-metrics-urls} that requires no client certificate, as with kubeadm.
 *
 * @param byEndpoint the address by the member's endpoint
 * @param everywhere an address whose port all other members use, each at its own host; null for
 *     none
 * @param machine has the start options of members on this machine, with their HTTP addresses, in
 *     case none was given
 */
public record MetricsEndpoints(
    Map<URI, URI> byEndpoint, @Nullable URI everywhere, Machine machine) {

  /** This machine. */
  @FunctionalInterface
  public interface Machine {
    /**
     * The start options of the member at an endpoint; null if it does not run here or they are not
     * readable. May block while the member hangs.
     */
    @Nullable StartSettings start(URI endpoint);
  }

  /** All members serve HTTP at their client URLs. */
  public static final MetricsEndpoints NONE =
      new MetricsEndpoints(Map.of(), null, endpoint -> null);

  /** Takes a copy of the map. */
  public MetricsEndpoints {
    byEndpoint = Map.copyOf(byEndpoint);
  }

  /** The HTTP address of the member at an endpoint; null for the endpoint itself. */
  public @Nullable URI of(URI endpoint) {
    URI apart = byEndpoint.get(endpoint);
    if (apart != null || everywhere == null) {
      return apart;
    }
    ClientUrl port = ClientUrl.of(everywhere);
    return URI.create(
        new ClientUrl(port.secure(), ClientUrl.of(endpoint).host(), port.port()).toString());
  }
}
