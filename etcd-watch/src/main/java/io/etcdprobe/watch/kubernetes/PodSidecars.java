package io.etcdprobe.watch.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.pod.PodState;
import io.etcdprobe.core.watch.sidecar.SidecarVerdict;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.client.access.AccessException;
import io.etcdprobe.watch.client.access.Credentials;
import io.etcdprobe.watch.client.access.NameService;
import io.etcdprobe.watch.client.http.SidecarHttp;
import io.etcdprobe.watch.client.parse.SourceException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Asks our sidecars, in the members' pods or on the control plane's nodes. */
final class PodSidecars {

  private static final String NAME = "etcd-probe";
  private static final String CHART = "--selector=app.kubernetes.io/name=" + NAME;
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final Tunnels tunnels;

  /** The pods of the chart, which are not those of the members. */
  private final List<JsonNode> onNodes;

  private final Map<String, SidecarVerdict> verdicts = new ConcurrentHashMap<>();
  private final Set<String> refused = ConcurrentHashMap.newKeySet();

  PodSidecars(List<JsonNode> onNodes, Tunnels tunnels) {
    this.onNodes = onNodes;
    this.tunnels = tunnels;
  }

  /** Returns the pods of the chart, or none for a StatefulSet. */
  static List<JsonNode> ofChart(PodSet set) throws InterruptedException {
    if (!set.name().isEmpty()) {
      return List.of();
    }
    try {
      // Anyone can give a pod our label in a namespace of their own.
      return set.kubectl()
          .get(set.namespace(), "pods", CHART)
          .path("items")
          .valueStream()
          .filter(pod -> pod.at("/metadata/namespace").asText().equals(set.namespace()))
          .toList();
    } catch (KubernetesException notAllowed) {
      // The result says that no sidecar was used.
      return List.of();
    }
  }

  /** Returns the port of a member's running sidecar, or null if it has none. */
  Tunnels.@Nullable Target target(EtcdPod member) {
    return Stream.concat(
            Stream.of(member.json()),
            onNodes.stream()
                .filter(pod -> pod.at("/spec/hostNetwork").asBoolean())
                .filter(pod -> pod.at("/spec/nodeName").asText().equals(member.node())))
        .flatMap(pod -> Stream.ofNullable(port(pod)))
        .findFirst()
        .orElse(null);
  }

  private static Tunnels.@Nullable Target port(JsonNode pod) {
    for (String kind : List.of("container", "initContainer")) {
      if (EtcdPod.named(pod.at("/status/" + kind + "Statuses"), NAME)
          .path("state")
          .has("running")) {
        JsonNode ports = EtcdPod.named(pod.at("/spec/" + kind + "s"), NAME).path("ports");
        return new Tunnels.Target(
            pod.at("/metadata/namespace").asText(),
            pod.at("/metadata/name").asText(),
            pod.at("/metadata/uid").asText(),
            ports.at("/0/containerPort").asInt(WorkloadFinder.SIDECAR_PORT));
      }
    }
    return null;
  }

  /** Returns the local URL of a member's sidecar, or null if it has none that can be reached. */
  @Nullable URI url(EtcdPod member) throws InterruptedException {
    Tunnels.Target target = target(member);
    OptionalInt port = target == null ? OptionalInt.empty() : tunnels.open(target);
    return port.isEmpty() ? null : URI.create("http://127.0.0.1:" + port.getAsInt());
  }

  /**
   * Asks a member's sidecar for its report. One that needs TLS or a password is not used.
   *
   * @return whether its node responded
   */
  boolean ask(EtcdPod member, List<PodState> all) throws InterruptedException {
    URI url = url(member);
    long asked = System.nanoTime();
    SidecarVerdict verdict = url == null ? null : verdict(url, TIMEOUT).orElse(null);
    if (verdict == null) {
      verdicts.remove(member.name());
      return url != null && System.nanoTime() - asked < TIMEOUT.toNanos();
    }
    String own =
        all.stream()
            .filter(pod -> pod.name().equals(member.name()))
            .map(PodState::member)
            .findFirst()
            .orElse("");
    if (verdict.watches(all.stream().map(PodState::member).toList(), own)) {
      refused.remove(member.name());
      verdicts.put(member.name(), verdict);
    } else {
      refused.add(member.name());
      verdicts.remove(member.name());
    }
    return true;
  }

  /** Returns a sidecar's report, or empty if it has no current one or does not respond in time. */
  static Optional<SidecarVerdict> verdict(URI url, Duration timeout) throws InterruptedException {
    try {
      return Optional.of(
          SidecarHttp.lastVerdict(
              Credentials.of(Access.PLAIN),
              NameService.SYSTEM,
              url,
              timeout,
              SidecarHttp.MAX_REPORT_AGE,
              false));
    } catch (SourceException | AccessException silent) {
      return Optional.empty();
    }
  }

  /** Returns the members' pods whose sidecars do not show that they watch this cluster. */
  List<String> refused() {
    return refused.stream().sorted().toList();
  }

  /** Returns the latest reports, by the name of the member's pod. */
  Map<String, SidecarVerdict> verdicts() {
    return new TreeMap<>(verdicts);
  }

  private static Optional<History> history(URI url) throws InterruptedException {
    try {
      return Optional.of(
          SidecarHttp.history(Credentials.of(Access.PLAIN), NameService.SYSTEM, url, TIMEOUT));
    } catch (SourceException | AccessException silent) {
      return Optional.empty();
    }
  }

  /** Returns the histories of several sidecars, without those that are not available. */
  static List<History> histories(List<URI> urls, Calls calls) throws InterruptedException {
    List<Future<Optional<History>>> asked =
        urls.stream().map(url -> calls.start(() -> history(url))).toList();
    List<History> all = new ArrayList<>();
    for (Future<Optional<History>> each : asked) {
      Calls.await(each).ifPresent(all::add);
    }
    return all;
  }
}
