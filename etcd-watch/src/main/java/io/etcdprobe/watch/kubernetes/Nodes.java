package io.etcdprobe.watch.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.core.common.text.OneLine;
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
        readiness == NodeState.Readiness.NOT_READY
            ? OneLine.cut(OneLine.of(ready.path("message").asText()), 200)
            : "",
        time(node.at("/metadata/creationTimestamp")),
        node.at("/status/nodeInfo/bootID").asText(),
        node.at("/spec/unschedulable").asBoolean());
  }

  private static @Nullable Instant time(JsonNode text) {
    return text.isTextual() ? Instant.parse(text.asText()) : null;
  }
}
