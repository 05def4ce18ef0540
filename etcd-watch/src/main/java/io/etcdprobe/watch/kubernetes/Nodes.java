package io.etcdprobe.watch.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.core.watch.pod.NodeState;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/** Reads the API server's Node objects. */
final class Nodes {

  private Nodes() {}

  /** Returns when each node last rebooted, by name, from a list of its kubelet's events. */
  static Map<String, Instant> reboots(JsonNode events) {
    Map<String, Instant> reboots = new HashMap<>();
    for (JsonNode event : events.path("items")) {
      Instant time = time(event.path("firstTimestamp"));
      if (time != null) {
        reboots.merge(
            event.at("/involvedObject/name").asText(),
            time,
            BinaryOperator.maxBy(Instant::compareTo));
      }
    }
    return reboots;
  }

  static NodeState state(JsonNode node, @Nullable Instant rebooted) {
    JsonNode ready = EtcdPod.condition(node, "Ready");
    NodeState.Readiness readiness =
        switch (ready.path("status").asText()) {
          case "False" -> NodeState.Readiness.NOT_READY;
          case "Unknown" -> NodeState.Readiness.SILENT;
          default -> NodeState.Readiness.READY;
        };
    return new NodeState(
        readiness,
        time(ready.path("lastTransitionTime")),
        time(node.at("/metadata/creationTimestamp")),
        node.at("/spec/unschedulable").asBoolean(),
        rebooted);
  }

  private static @Nullable Instant time(JsonNode text) {
    return text.isTextual() ? Instant.parse(text.asText()) : null;
  }
}
