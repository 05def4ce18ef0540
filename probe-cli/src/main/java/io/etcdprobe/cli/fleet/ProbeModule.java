package io.etcdprobe.cli.fleet;

import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.settings.Endpoints;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.live.fleet.ClusterPlan;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A way to reach clusters that a scraper names ({@code /probe?target=...&module=...}). It has a
 * certificate or a password of ours, so it defines which targets may get them.
 *
 * @param plan how to reach them; its endpoints are only an example
 * @param targets {@code HOST:PORT} with {@code *} for any characters
 */
public record ProbeModule(ClusterPlan plan, List<String> targets) {

  /**
   * Members of one target. etcd's FAQ recommends at most seven for a cluster; each may be named by
   * an address of IPv4 and one of IPv6.
   */
  private static final int MOST_MEMBERS = 14;

  /** Takes a copy of the list. */
  public ProbeModule {
    targets = List.copyOf(targets);
  }

  /** The name that a scraper gives. */
  public String name() {
    return plan.name();
  }

  /**
   * The plan for a target. Members that the target itself lists are not asked: it could list others
   * than the module is for.
   *
   * @param target addresses of members, with commas
   * @param name of the cluster in the fleet
   * @throws UsageException if it is no address, it names too many members, or the module is not for
   *     it; the message is for the scraper
   */
  ClusterPlan planFor(String target, String name) throws UsageException {
    boolean httpsByDefault = plan.endpoints().getFirst().getScheme().equals("https");
    List<URI> endpoints = Endpoints.parse(List.of(target.split(",", -1)), httpsByDefault);
    boolean tls = plan.access().trustedCa() != null || plan.access().certificate() != null;
    if (endpoints.size() > MOST_MEMBERS) {
      throw new UsageException(
          "the target lists %s members, but the limit is %s. Use one target for each cluster."
              .formatted(endpoints.size(), MOST_MEMBERS));
    }
    for (URI endpoint : endpoints) {
      if (!endpoint.getScheme().equals(tls ? "https" : "http")) {
        throw new UsageException(
            "module "
                + name()
                + (tls
                    ? " uses TLS. Use an https:// target."
                    : " has no cacert. Use an http:// target."));
      }
      if (!allowed(endpoint)) {
        throw new UsageException(
            "module " + name() + " does not allow " + endpoint + ". Check its targets.");
      }
    }
    return new ClusterPlan(
        name,
        Map.of(),
        endpoints,
        plan.access(),
        plan.timeout(),
        plan.metricsEndpoints(),
        plan.canary(),
        false,
        plan.timing(),
        plan.sidecars());
  }

  private boolean allowed(URI endpoint) {
    ClientUrl url = ClientUrl.of(endpoint);
    String address = url.authority();
    return targets.stream()
        // 10.0.* means addresses, and not the name 10.0.somebody.example.
        .filter(target -> url.numeric() || !Character.isDigit(target.charAt(0)))
        .anyMatch(target -> pattern(target).matcher(address).matches());
  }

  private static Pattern pattern(String target) {
    return Pattern.compile(
        List.of(target.split("\\*", -1)).stream()
            .map(Pattern::quote)
            .collect(Collectors.joining(".*")),
        Pattern.CASE_INSENSITIVE);
  }
}
