package io.etcdprobe.watch.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.jspecify.annotations.Nullable;

/**
 * Reads the Secrets and ConfigMaps that a pod refers to, each once and only when it is needed. They
 * stay in memory. Any thread may use this class.
 */
final class PodFiles {

  private final Kubectl kubectl;
  private final String namespace;
  private final Map<String, Map<String, String>> objects = new HashMap<>();
  private final Set<String> secrets = new ConcurrentSkipListSet<>();
  private volatile String problem = "";

  PodFiles(Kubectl kubectl, String namespace) {
    this.kubectl = kubectl;
    this.namespace = namespace;
  }

  /** Returns the names of the Secrets that were read. */
  List<String> secrets() {
    return List.copyOf(secrets);
  }

  /** Returns why a Secret could not be read, or "" if all could. */
  String problem() {
    return problem;
  }

  /** Returns the values of a Secret or ConfigMap by key, or none if it cannot be read. */
  synchronized Map<String, String> data(boolean secret, String name) throws InterruptedException {
    String id = (secret ? "secret/" : "configmap/") + name;
    if (!objects.containsKey(id)) {
      Map<String, String> values = new HashMap<>();
      try {
        for (Map.Entry<String, JsonNode> each :
            kubectl.get(namespace, id).path("data").properties()) {
          String text = each.getValue().asText();
          values.put(
              each.getKey(),
              secret
                  ? new String(Base64.getMimeDecoder().decode(text), StandardCharsets.UTF_8)
                  : text);
        }
        if (secret) {
          secrets.add(name);
        }
      } catch (KubernetesException failed) {
        problem = secret ? "cannot read " + id + ": " + failed.getMessage() : problem;
      }
      objects.put(id, values);
    }
    return objects.get(id);
  }

  /** Returns a file of a container, or null unless it comes from a Secret or a ConfigMap. */
  @Nullable String file(JsonNode pod, JsonNode container, @Nullable String path)
      throws InterruptedException {
    JsonNode mount = path == null ? null : mount(container, path);
    if (path == null || mount == null) {
      return null;
    }
    String inVolume =
        Path.of(mount.path("subPath").asText())
            .resolve(Path.of(mount.path("mountPath").asText()).relativize(Path.of(path)))
            .toString();
    JsonNode volume = volume(pod, mount);
    for (JsonNode source :
        volume.has("projected") ? volume.at("/projected/sources") : List.of(volume)) {
      boolean secret = source.has("secret");
      JsonNode object = source.path(secret ? "secret" : "configMap");
      String key = object.has("items") ? null : inVolume;
      for (JsonNode item : object.path("items")) {
        key = item.path("path").asText().equals(inVolume) ? item.path("key").asText() : key;
      }
      String name = object.path("secretName").asText(object.path("name").asText());
      String text = key == null || name.isEmpty() ? null : data(secret, name).get(key);
      if (text != null) {
        return text;
      }
    }
    return null;
  }

  /** Returns the innermost mount that has a path, or null if it is in the container's own files. */
  static @Nullable JsonNode mount(JsonNode container, String path) {
    return container
        .path("volumeMounts")
        .valueStream()
        .filter(mount -> Path.of(path).startsWith(mount.path("mountPath").asText()))
        .max(Comparator.comparingInt(mount -> mount.path("mountPath").asText().length()))
        .orElse(null);
  }

  /** Returns the volume of a mount, or a missing node. */
  static JsonNode volume(JsonNode pod, JsonNode mount) {
    return EtcdPod.named(pod.at("/spec/volumes"), mount.path("name").asText());
  }
}
