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
 * @param etcdctl the variables that etcdctl needs in the pod, and that are not set there
 */
record PodCredentials(Access access, String lacking, boolean locked, Map<String, String> etcdctl) {

  /** The variable in which Bitnami's image gets the password of the user root. */
  private static final String ROOT_PASSWORD = "ETCD_ROOT_PASSWORD";

  static PodCredentials of(Access given, EtcdPod pod, PodFiles files, NameService tunnels)
      throws InterruptedException {
    Map<Path, String> inMemory = new HashMap<>();
    Map<String, String> etcdctl = new HashMap<>();
    Map<String, Path> paths = new HashMap<>();
    boolean secure = pod.endpoint().secure();
    for (Map.Entry<String, String> each :
        Map.of(
                "ETCDCTL_CACERT",
                "trusted-ca-file",
                "ETCDCTL_CERT",
                "cert-file",
                "ETCDCTL_KEY",
                "key-file")
            .entrySet()) {
      String set = pod.environment().get(each.getKey());
      String path = set != null ? set : pod.flags().value(each.getValue());
      boolean authority = each.getKey().equals("ETCDCTL_CACERT");
      if (!secure || path == null || !(authority || pod.needsCertificate())) {
        continue;
      }
      if (set == null) {
        etcdctl.put(each.getKey(), path);
      }
      boolean own = (authority ? given.trustedCa() : given.certificate()) != null;
      String text = own ? null : files.file(pod.json(), pod.container(), path);
      if (text != null) {
        Path name = Path.of(pod.name() + ":" + path);
        inMemory.put(name, text);
        paths.put(each.getKey(), name);
      }
    }
    if (secure && !pod.environment().containsKey("ETCDCTL_ENDPOINTS")) {
      etcdctl.put("ETCDCTL_ENDPOINTS", pod.endpoint().toString());
    }
    boolean pair = paths.containsKey("ETCDCTL_CERT") && paths.containsKey("ETCDCTL_KEY");
    Path authority = paths.getOrDefault("ETCDCTL_CACERT", given.trustedCa());
    String password = given.user() == null ? rootPassword(pod, files) : null;
    if (password != null || given.user() != null) {
      etcdctl.put("ETCDCTL_USER", Objects.requireNonNullElse(given.user(), "root"));
    }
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
    return new PodCredentials(access, lacking, locked, etcdctl);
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
