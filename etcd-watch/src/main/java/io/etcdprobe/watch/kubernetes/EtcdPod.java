package io.etcdprobe.watch.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.watch.pod.PodState;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.start.StartSettings;
import java.net.URI;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A pod that runs an etcd member, with the settings that its specification shows. A start script
 * can set others, which are not visible here.
 *
 * @param json the pod, or its template if it does not exist
 * @param container the specification of etcd's container
 * @param environment that container's variables, without those that come from a Secret
 */
record EtcdPod(
    JsonNode json, JsonNode container, Map<String, String> environment, StartSettings flags) {

  private static final Pattern ETCD = Pattern.compile("(.*/)?etcd([:@].*)?");

  /** Matches Kubernetes' $(NAME), and a shell's ${NAME} and $NAME. */
  private static final Pattern VARIABLE = Pattern.compile("\\$(?:[({](\\w+)[)}]|(\\w+))");

  private static final Pattern QUANTITY =
      Pattern.compile("([0-9.]+(?:e\\d+)?)(?:(m)|([kKMGT])(i?))?");
  private static final int CLIENT_PORT = 2379;

  /** Returns the container that runs etcd in a pod or its template, or null if there is none. */
  static @Nullable JsonNode container(JsonNode pod) {
    return pod.at("/spec/containers")
        .valueStream()
        .filter(each ->
            ETCD.matcher(each.path("image").asText()).matches()
                || each.path("name").asText().equals("etcd")
                || ETCD.matcher(each.at("/command/0").asText()).matches())
        .min(Comparator.comparing(each -> !each.path("name").asText().equals("etcd")))
        .orElse(null);
  }

  /** Returns the element of a list that has this name, or a missing node. */
  static JsonNode named(JsonNode list, String name) {
    return list.valueStream()
        .filter(each -> each.path("name").asText().equals(name))
        .findFirst()
        .orElse(MissingNode.getInstance());
  }

  /** Reads the settings of a pod that has an etcd {@link #container}. */
  static EtcdPod of(JsonNode pod, PodFiles files) throws InterruptedException {
    JsonNode container = Objects.requireNonNull(container(pod));
    Map<String, String> environment =
        new HashMap<>(Map.of("HOSTNAME", pod.at("/metadata/name").asText()));
    for (JsonNode source : container.path("envFrom")) {
      if (source.has("configMapRef")) {
        files
            .data(false, source.at("/configMapRef/name").asText())
            .forEach(
                (name, value) -> environment.put(source.path("prefix").asText() + name, value));
      }
    }
    for (JsonNode variable : container.path("env")) {
      JsonNode field = variable.at("/valueFrom/fieldRef/fieldPath");
      JsonNode key = variable.at("/valueFrom/configMapKeyRef");
      String value =
          !field.isMissingNode()
              ? pod.at("/" + field.asText().replace('.', '/')).textValue()
              : !key.isMissingNode()
                  ? files.data(false, key.path("name").asText()).get(key.path("key").asText())
                  : variable.has("valueFrom")
                      ? null
                      : expand(variable.path("value").asText(), environment);
      if (value != null) {
        environment.put(variable.path("name").asText(), value);
      }
    }
    return new EtcdPod(pod, container, environment, flags(container, environment));
  }

  private static StartSettings flags(JsonNode container, Map<String, String> environment) {
    // The flags are often in a script for sh -c.
    List<String> line =
        Stream.concat(container.path("command").valueStream(), container.path("args").valueStream())
            .flatMap(word -> Stream.of(expand(word.asText(), environment).split("[\\s\\\\]+")))
            .map(word -> word.replaceAll("[\"']", ""))
            .dropWhile(word -> !word.startsWith("--"))
            .toList();
    List<String> commandLine = Stream.concat(Stream.of("etcd"), line.stream()).toList();
    Map<String, String> variables = new HashMap<>(environment);
    variables.keySet().removeIf(name -> !name.startsWith("ETCD_"));
    return StartSettings.configFile(commandLine, variables) == null
        ? StartSettings.of(commandLine, variables)
        : StartSettings.of(commandLine);
  }

  private static String expand(String text, Map<String, String> environment) {
    return VARIABLE
        .matcher(text)
        .replaceAll(found ->
            Matcher.quoteReplacement(
                environment.getOrDefault(
                    Objects.requireNonNullElse(found.group(1), found.group(2)), found.group())));
  }

  String name() {
    return json.at("/metadata/name").asText();
  }

  String namespace() {
    return json.at("/metadata/namespace").asText();
  }

  String uid() {
    return json.at("/metadata/uid").asText();
  }

  String node() {
    return json.at("/spec/nodeName").asText();
  }

  String nodeAddress() {
    return json.at("/status/hostIP").asText();
  }

  /** Returns the name of the container runtime, or "" if no container has started. */
  String runtime() {
    return status().path("containerID").asText().replaceFirst("://.*", "");
  }

  /** Returns the name of the container in which etcd runs. */
  String containerName() {
    return container.path("name").asText();
  }

  /** Returns how many members its --initial-cluster names. */
  int initialMembers() {
    return (int)
        Stream.of(Objects.requireNonNullElse(flags.value("initial-cluster"), "").split(","))
            .filter(entry -> entry.contains("="))
            .map(entry -> entry.replaceFirst("=.*", ""))
            .distinct()
            .count();
  }

  /** Returns whether any flag is set in the container's command or arguments. */
  boolean hasArguments() {
    return Stream.of("command", "args")
        .anyMatch(list -> container.path(list).toString().contains("--"));
  }

  /** Returns whether etcd is one of the control plane's static pods. */
  boolean isStatic() {
    return json.at("/metadata/annotations").has("kubernetes.io/config.mirror");
  }

  /** Returns the advertised client URL that leads only to this pod, or null if there is none. */
  @Nullable ClientUrl advertised() {
    return flags.urls("advertise-client-urls").stream()
        .filter(this::isOwn)
        .findFirst()
        .orElse(null);
  }

  private boolean isOwn(ClientUrl url) {
    return (url.host() + ".").startsWith(name() + ".")
        || url.host().equals(json.at("/status/podIP").asText());
  }

  /** Returns the URL to poll. Without an advertised one, the host is the pod's name. */
  ClientUrl endpoint() {
    ClientUrl advertised = advertised();
    List<ClientUrl> listening = flags.urls("listen-client-urls");
    return advertised != null
        ? advertised
        : listening.isEmpty()
            ? new ClientUrl(isStatic() || flags.value("cert-file") != null, name(), CLIENT_PORT)
            : new ClientUrl(listening.getFirst().secure(), name(), listening.getFirst().port());
  }

  /** Returns the advertised peer URL, or null if it is unknown. */
  @Nullable ClientUrl peer() {
    return flags.urls("initial-advertise-peer-urls").stream().findFirst().orElse(null);
  }

  /** Returns a URL that serves the metrics without TLS, or null if there is none. */
  @Nullable ClientUrl metrics() {
    JsonNode probe = container.at("/livenessProbe/httpGet");
    return flags.urls("listen-metrics-urls").stream()
        .filter(url -> !url.secure())
        .map(ClientUrl::port)
        .findFirst()
        // RKE2 has its settings in a file on the node.
        .or(() ->
            Optional.of(probe.path("port").asInt())
                .filter(port -> port > 0 && !probe.path("scheme").asText().equals("HTTPS")))
        .map(port -> new ClientUrl(false, endpoint().host(), port))
        .orElse(null);
  }

  /** Returns whether the client port rejects a client without a certificate. */
  boolean needsCertificate() {
    return endpoint().secure()
        && (isStatic()
            || flags.value("trusted-ca-file") != null
            || "true".equals(flags.value("client-cert-auth")));
  }

  private JsonNode status() {
    return named(json.at("/status/containerStatuses"), containerName());
  }

  PodState.Phase phase() {
    JsonNode state = status().path("state");
    if (uid().isEmpty()) {
      return PodState.Phase.MISSING;
    }
    if (!state.has("running")) {
      return exit() == null ? PodState.Phase.PENDING : PodState.Phase.EXITED;
    }
    // When a node fails, only the pod's condition changes.
    boolean nodeLost =
        condition(json, "ContainersReady").path("status").asText().equals("True")
            && condition(json, "Ready").path("status").asText().equals("False");
    return status().path("ready").asBoolean()
            && !nodeLost
            && !json.path("metadata").has("deletionTimestamp")
        ? PodState.Phase.READY
        : PodState.Phase.NOT_READY;
  }

  /** Returns a condition of a pod or a node, or a missing node. */
  static JsonNode condition(JsonNode object, String type) {
    return object
        .at("/status/conditions")
        .valueStream()
        .filter(each -> each.path("type").asText().equals(type))
        .findFirst()
        .orElse(MissingNode.getInstance());
  }

  PodState.@Nullable Exit exit() {
    JsonNode now = status().at("/state/terminated");
    JsonNode ended = now.isMissingNode() ? status().at("/lastState/terminated") : now;
    String time = ended.path("finishedAt").textValue();
    return time == null
        ? null
        : new PodState.Exit(
            ended.path("reason").asText().equals("OOMKilled"),
            ended.path("exitCode").asInt(),
            Instant.parse(time));
  }

  /** Returns the name of the data directory's PersistentVolumeClaim, or "" if it has none. */
  String claim() {
    JsonNode volume = dataVolume();
    return volume == null ? "" : volume.at("/persistentVolumeClaim/claimName").asText();
  }

  /**
   * Returns the volume of the data directory, or a missing node if that is in the container itself.
   * Returns null if it is unknown, because a step may delete this volume.
   */
  private @Nullable JsonNode dataVolume() {
    String directory = flags.value("data-dir");
    if (directory != null && directory.startsWith("/")) {
      JsonNode mount = PodFiles.mount(container, directory);
      return mount == null ? MissingNode.getInstance() : PodFiles.volume(json, mount);
    }
    // A start script chooses the directory.
    JsonNode mount = named(container.path("volumeMounts"), "data");
    return mount.isMissingNode() ? null : PodFiles.volume(json, mount);
  }

  /**
   * Returns what the API server says about the pod.
   *
   * @param claimed its {@link #claim}, or a missing node if that is unknown
   */
  PodState state(URI endpoint, JsonNode claimed) {
    JsonNode waiting = status().at("/state/waiting");
    String reason =
        condition(json, "PodScheduled")
            .path("message")
            .asText(waiting.path("message").asText(waiting.path("reason").asText()));
    JsonNode limits =
        status().has("resources")
            ? status().at("/resources/limits")
            : container.at("/resources/limits");
    String member = Objects.requireNonNullElse(flags.value("name"), "$");
    JsonNode volume = dataVolume();
    boolean ephemeral =
        volume != null
            && (volume.isMissingNode() || volume.has("emptyDir") || volume.has("ephemeral"));
    ClientUrl peer = peer();
    return new PodState(
        name(),
        member.contains("$") ? name() : OneLine.brief(member),
        endpoint.toString(),
        peer == null ? "" : peer.toString(),
        node(),
        containerName(),
        phase(),
        // The rest of the scheduler's message is about preemption.
        OneLine.cut(
            OneLine.of(reason.replaceFirst("\\.? (no new claims|preemption:).*|\\.$", "")), 200),
        status().path("restartCount").asInt(),
        exit(),
        new PodState.Limits(
            quantity(limits.path("cpu").asText()),
            Math.round(quantity(limits.path("memory").asText())),
            json.at("/status/qosClass").asText().equals("Guaranteed")),
        uid().isEmpty() || volume == null
            ? null
            : new PodState.Volume(
                ephemeral,
                claim(),
                claimed.at("/spec/storageClassName").asText(),
                Math.round(quantity(claimed.at("/spec/resources/requests/storage").asText()))));
  }

  /** Parses a Kubernetes quantity, such as 250m or 1Gi. Returns 0 if there is none. */
  static double quantity(String text) {
    Matcher parts = QUANTITY.matcher(text);
    if (!parts.matches()) {
      return 0;
    }
    double number = Double.parseDouble(parts.group(1));
    if (parts.group(3) == null) {
      return parts.group(2) == null ? number : number / 1000;
    }
    int power = 1 + "KMGT".indexOf(parts.group(3).toUpperCase(Locale.ROOT));
    return number * Math.pow(parts.group(4).isEmpty() ? 1000 : 1024, power);
  }
}
