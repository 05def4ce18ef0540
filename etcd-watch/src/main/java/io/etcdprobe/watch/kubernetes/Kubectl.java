package io.etcdprobe.watch.kubernetes;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.watch.kubernetes.KubernetesException.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs kubectl, which knows the user's kubeconfig and its credential plugins.
 *
 * @param program the program and the options that select the cluster
 */
public record Kubectl(List<String> program) {

  /** How long a call may take. kubectl's own timeout applies to each of its retries. */
  static final Duration TIMEOUT = Duration.ofSeconds(20);

  /**
   * Ends a command when its standard input closes. That also happens if our process is killed, so
   * no kubectl is ever left behind.
   */
  private static final String TIED_TO_US =
      "exec 3<&0; { read -r _ <&3; kill $$; } >/dev/null 2>&1 & exec \"$@\" </dev/null 3<&-";

  private static final int NOT_FOUND = 127;

  private static final Pattern FORBIDDEN =
      Pattern.compile(
          "(?:\"([^\"]+)\" is forbidden: .*)?cannot (\\w+) resource \"([^\"]+)\"(?: in API group"
              + " \"([^\"]*)\")?(?: in the namespace \"([^\"]+)\")?");

  /** Matches the API server's failure to connect to a kubelet. */
  private static final Pattern NODE_DOWN =
      Pattern.compile("error dialing backend|Error from server.*(dial tcp|: Get \"https://)");

  private static final Pattern API_SERVER_DOWN =
      Pattern.compile(
          "connection to the server .* was refused|Unable to connect to the server:"
              + " (dial|EOF|net/http|context|read)|\\((ServiceUnavailable|InternalError|Timeout)\\)|etcdserver:"
              + " ");

  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * Returns a command line.
   *
   * @param namespace the namespace; empty for that of the context
   */
  List<String> command(String namespace, String... arguments) {
    List<String> command = new ArrayList<>(program);
    if (!namespace.isEmpty()) {
      command.add("--namespace=" + namespace);
    }
    command.addAll(List.of(arguments));
    return command;
  }

  /** Starts a command that ends with this process at the latest. */
  Process start(String namespace, String... arguments) {
    List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", TIED_TO_US, "sh"));
    command.addAll(command(namespace, arguments));
    try {
      return new ProcessBuilder(command).start();
    } catch (IOException failed) {
      throw new KubernetesException("cannot run kubectl: " + failed.getMessage());
    }
  }

  /**
   * Returns the output of {@code kubectl get}.
   *
   * @throws KubernetesException if it fails or takes more than 20s
   */
  JsonNode get(String namespace, String... arguments) throws InterruptedException {
    try {
      return JSON.readTree(
          run(
              namespace,
              Stream.concat(Stream.of("get", "--output=json"), Stream.of(arguments))
                  .toArray(String[]::new)));
    } catch (JsonProcessingException unreadable) {
      // The parser's message could quote a Secret.
      throw new KubernetesException("cannot read the output of kubectl get " + arguments[0]);
    }
  }

  /**
   * Returns the output of a command.
   *
   * @throws KubernetesException if it fails or takes more than 20s
   */
  String run(String namespace, String... arguments) throws InterruptedException {
    Process process = start(namespace, arguments);
    try {
      Future<String> out = read(process.getInputStream());
      Future<String> err = read(process.getErrorStream());
      String text = out.get(TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
      if (process.waitFor() != 0) {
        throw failure(process.exitValue(), err.get(TIMEOUT.toNanos(), TimeUnit.NANOSECONDS));
      }
      return text;
    } catch (TimeoutException hangs) {
      throw timedOut();
    } catch (ExecutionException unreadable) {
      throw new KubernetesException("cannot read the output of kubectl " + arguments[0]);
    } finally {
      process.destroy();
    }
  }

  /**
   * Returns a hash of the address and the CA of the selected cluster, without contacting it. The
   * address alone is the same for all clusters behind a local tunnel.
   */
  Optional<String> clusterKey() throws InterruptedException {
    try {
      String cluster =
          run(
              "",
              "config",
              "view",
              "--minify",
              "--flatten",
              "--output=jsonpath={.clusters[0].cluster}");
      return Optional.of(
              UUID.nameUUIDFromBytes(cluster.getBytes(StandardCharsets.UTF_8)).toString())
          .filter(_ -> !cluster.isBlank());
    } catch (KubernetesException noConfiguration) {
      return Optional.empty();
    }
  }

  private static Future<String> read(InputStream stream) {
    FutureTask<String> task =
        new FutureTask<>(() -> new String(stream.readAllBytes(), StandardCharsets.UTF_8));
    Thread.ofPlatform().daemon().name("kubectl").start(task);
    return task;
  }

  static KubernetesException timedOut() {
    return new KubernetesException(Kind.API_SERVER, "the API server did not respond within 20s");
  }

  /** Explains kubectl's error output. */
  static KubernetesException failure(int status, String errors) {
    String last = errors.strip().lines().reduce("", (_, line) -> line);
    Matcher forbidden = FORBIDDEN.matcher(errors);
    if (status == NOT_FOUND) {
      return new KubernetesException("kubectl is not installed. Add it to PATH.");
    }
    if (forbidden.find()) {
      return new KubernetesException(Kind.FORBIDDEN, missingRule(forbidden));
    }
    if (last.contains("localhost:8080")) {
      return new KubernetesException("found no kubeconfig. Pass --kubeconfig, or set KUBECONFIG.");
    }
    String failed = "kubectl failed: " + OneLine.cut(last.replaceFirst("^error: ", ""), 200);
    if (NODE_DOWN.matcher(last).find()) {
      return new KubernetesException(Kind.NODE, failed);
    }
    return API_SERVER_DOWN.matcher(last).find()
        ? new KubernetesException(Kind.API_SERVER, "cannot reach the API server")
        : new KubernetesException(failed);
  }

  private static String missingRule(Matcher forbidden) {
    String resource = forbidden.group(3);
    String namespace = forbidden.group(5);
    return ("you lack the permission to %s %s%s. Add this rule to your %s: {apiGroups: [\"%s\"],"
            + " resources: [%s]%s, verbs: [%s]}.")
        .formatted(
            forbidden.group(2),
            resource,
            namespace == null ? "" : " in namespace " + namespace,
            namespace == null ? "ClusterRole" : "Role",
            Objects.requireNonNullElse(forbidden.group(4), ""),
            resource,
            resource.equals("secrets") && forbidden.group(1) != null
                ? ", resourceNames: [" + forbidden.group(1) + "]"
                : "",
            // kubectl reads a pod before it forwards a port or prints the log.
            switch (resource) {
              case "pods/portforward" -> "get, create";
              case "pods", "nodes" -> "get, list";
              default -> forbidden.group(2);
            });
  }
}
