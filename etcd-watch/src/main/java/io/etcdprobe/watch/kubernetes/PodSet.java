package io.etcdprobe.watch.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The pods of one etcd cluster, which are those of a StatefulSet or the control plane's.
 *
 * @param statefulSet the StatefulSet, or a missing node for the control plane
 */
record PodSet(Kubectl kubectl, String namespace, JsonNode statefulSet) {

  private static final String SYSTEM = "kube-system";

  /**
   * Finds the cluster.
   *
   * @param namespace the namespace; empty for that of the context
   * @param name the name of a StatefulSet. If it is empty, the namespace must have exactly one that
   *     runs etcd, and no namespace means the control plane
   * @throws KubernetesException if there is none or there are several
   */
  static PodSet find(Kubectl kubectl, String namespace, String name) throws InterruptedException {
    if (isControlPlane(namespace, name)) {
      return new PodSet(kubectl, SYSTEM, MissingNode.getInstance());
    }
    JsonNode all = kubectl.get(namespace, "statefulsets").path("items");
    List<JsonNode> candidates =
        all.valueStream()
            .filter(set -> EtcdPod.container(set.at("/spec/template")) != null)
            .toList();
    List<JsonNode> chosen =
        candidates.stream().filter(set -> name.isEmpty() || nameOf(set).equals(name)).toList();
    if (chosen.size() == 1) {
      return new PodSet(
          kubectl, chosen.getFirst().at("/metadata/namespace").asText(), chosen.getFirst());
    }
    String place = namespace.isEmpty() ? "the current namespace" : "namespace " + namespace;
    String choice =
        candidates.isEmpty()
            ? "Pass etcd's namespace with -n."
            : "Pass "
                + candidates.stream()
                    .map(set -> "statefulset/" + nameOf(set))
                    .collect(Collectors.joining(" or "))
                + ".";
    if (name.isEmpty()) {
      throw new KubernetesException(
          "%s has %s etcd. %s"
              .formatted(
                  place,
                  chosen.isEmpty() ? "no StatefulSet that runs" : "several StatefulSets that run",
                  choice));
    }
    throw new KubernetesException(
        all.valueStream().anyMatch(set -> nameOf(set).equals(name))
            ? "statefulset/%s has no etcd container. %s".formatted(name, choice)
            : "%s has no statefulset/%s. %s".formatted(place, name, choice));
  }

  /** Returns whether the arguments of {@link #find} select the control plane. */
  static boolean isControlPlane(String namespace, String name) {
    return name.isEmpty() && (namespace.isEmpty() || namespace.equals(SYSTEM));
  }

  private static String nameOf(JsonNode object) {
    return object.at("/metadata/name").asText();
  }

  /** Returns the name of the StatefulSet, or "" for the control plane. */
  String name() {
    return nameOf(statefulSet);
  }

  /**
   * Returns the pods by name. A pod that should exist and does not is its template, without a UID.
   *
   * @throws KubernetesException if there is none
   */
  List<JsonNode> list() throws InterruptedException {
    String selector =
        name().isEmpty()
            ? "component=etcd"
            : statefulSet
                .at("/spec/selector/matchLabels")
                .propertyStream()
                .map(label -> label.getKey() + "=" + label.getValue().asText())
                .collect(Collectors.joining(","));
    Map<String, JsonNode> pods = new TreeMap<>();
    for (int i = 0; i < statefulSet.at("/spec/replicas").asInt(); i++) {
      ObjectNode missing = statefulSet.at("/spec/template").deepCopy();
      String pod = name() + "-" + (statefulSet.at("/spec/ordinals/start").asInt() + i);
      missing.putObject("metadata").put("name", pod).put("namespace", namespace);
      pods.put(pod, missing);
    }
    for (JsonNode pod : kubectl.get(namespace, "pods", "--selector=" + selector).path("items")) {
      if (EtcdPod.container(pod) != null
          && (name().isEmpty() || nameOf(pod).matches(Pattern.quote(name()) + "-\\d+"))) {
        pods.put(nameOf(pod), pod);
      }
    }
    if (pods.isEmpty()) {
      throw new KubernetesException(
          name().isEmpty()
              ? "the control plane has no etcd pods, as in k3s and managed clusters. For an"
                  + " application's etcd, pass -n NAMESPACE."
              : "statefulset/" + name() + " is scaled to 0, so there is nothing to check.");
    }
    return List.copyOf(pods.values());
  }
}
