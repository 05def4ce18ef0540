package io.etcdprobe.watch.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.client.access.NameService;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The credentials for a cluster in pods: the user's own, completed from the Secrets that a pod
 * refers to.
 *
 * @param lacking why etcd will reject us; empty if nothing is known to be missing
 * @param locked whether the client port would already reject the TLS handshake
 */
record PodCredentials(Access access, String lacking, boolean locked) {

  /** The variable in which Bitnami's image gets the password of the user root. */
  private static final String ROOT_PASSWORD = "ETCD_ROOT_PASSWORD";

  static PodCredentials of(Access given, EtcdPod pod, PodFiles files, NameService tunnels)
      throws InterruptedException {
    Map<Path, String> inMemory = new HashMap<>();
    Map<String, Path> paths = new HashMap<>();
    for (Map.Entry<String, String> each : tlsFiles(pod).entrySet()) {
      String path = each.getValue();
      boolean authority = each.getKey().equals("ETCDCTL_CACERT");
      boolean own = (authority ? given.trustedCa() : given.certificate()) != null;
      String text = own ? null : files.file(pod.json(), pod.container(), path);
      if (text != null) {
        Path name = Path.of(pod.name() + ":" + path);
        inMemory.put(name, text);
        paths.put(each.getKey(), name);
      }
    }
    boolean pair = paths.containsKey("ETCDCTL_CERT") && paths.containsKey("ETCDCTL_KEY");
    Path authority = paths.getOrDefault("ETCDCTL_CACERT", given.trustedCa());
    String password = given.user() == null ? rootPassword(pod, files) : null;
    Access access =
        new Access(
            authority,
            pair ? paths.get("ETCDCTL_CERT") : given.certificate(),
            pair ? paths.get("ETCDCTL_KEY") : given.key(),
            given.serverName(),
            password == null ? given.user() : "root",
            password == null ? given.password() : password,
            given.passwordFile(),
            file -> {
              String text = inMemory.get(file);
              return text == null
                  ? given.opener().open(file)
                  : new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
            },
            // The API server has already made sure that the tunnel ends in this pod.
            given.verifiesServer() && authority != null && pod.advertised() != null,
            tunnels);
    boolean locked = pod.needsCertificate() && access.certificate() == null;
    String lacking =
        !files.problem().isEmpty()
            ? files.problem()
            : locked ? "etcd's client certificate is not in a Secret." : "";
    return new PodCredentials(access, lacking, locked);
  }

  /**
   * Returns the variables that etcdctl needs in a pod, and that are not set there. It reads no
   * Secret.
   *
   * @param connected the credentials in use; null if the command only reads logs
   */
  static Map<String, String> etcdctl(EtcdPod pod, @Nullable PodCredentials connected) {
    Map<String, String> variables = tlsFiles(pod);
    if (pod.endpoint().secure()) {
      variables.put("ETCDCTL_ENDPOINTS", pod.endpoint().toString());
    }
    variables.keySet().removeAll(pod.environment().keySet());
    String user = connected != null ? connected.access.user() : hasPassword(pod) ? "root" : null;
    if (user != null) {
      variables.put("ETCDCTL_USER", user);
    }
    return variables;
  }

  /** Returns the paths of the files that a client needs in a pod, by etcdctl's variable. */
  private static Map<String, String> tlsFiles(EtcdPod pod) {
    Map<String, String> paths = new HashMap<>();
    Map.of(
            "ETCDCTL_CACERT", "trusted-ca-file",
            "ETCDCTL_CERT", "cert-file",
            "ETCDCTL_KEY", "key-file")
        .forEach((variable, flag) -> {
          String set = pod.environment().get(variable);
          String path = set != null ? set : pod.flags().value(flag);
          boolean needed = variable.equals("ETCDCTL_CACERT") || pod.needsCertificate();
          if (pod.endpoint().secure() && path != null && needed) {
            paths.put(variable, path);
          }
        });
    return paths;
  }

  private static boolean hasPassword(EtcdPod pod) {
    return EtcdPod.named(pod.container().path("env"), ROOT_PASSWORD).has("valueFrom")
        || Stream.of(ROOT_PASSWORD, ROOT_PASSWORD + "_FILE")
            .anyMatch(name -> !pod.environment().getOrDefault(name, "").isEmpty());
  }

  private static @Nullable String rootPassword(EtcdPod pod, PodFiles files)
      throws InterruptedException {
    JsonNode key =
        EtcdPod.named(pod.container().path("env"), ROOT_PASSWORD).at("/valueFrom/secretKeyRef");
    String password =
        key.isMissingNode()
            ? files.file(
                pod.json(), pod.container(), pod.environment().get(ROOT_PASSWORD + "_FILE"))
            : files.data(true, key.path("name").asText()).get(key.path("key").asText());
    return Stream.of(password, pod.environment().get(ROOT_PASSWORD))
        .filter(Objects::nonNull)
        .flatMap(text -> text.lines().limit(1))
        .filter(text -> !text.isEmpty())
        .findFirst()
        .orElse(null);
  }
}
