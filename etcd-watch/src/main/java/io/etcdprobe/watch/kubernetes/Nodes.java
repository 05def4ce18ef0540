package io.etcdprobe.watch.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.core.watch.pod.NodeState;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Reads the API server's Node objects. */
final class Nodes {

  private Nodes() {}

  static NodeState state(JsonNode node) {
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
        node.at("/spec/unschedulable").asBoolean());
  }

  private static @Nullable Instant time(JsonNode text) {
    return text.isTextual() ? Instant.parse(text.asText()) : null;
  }
}
