package io.etcdprobe.lab.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.etcdprobe.testing.Require;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Runs podman with private image and container storage in a directory. No registry is needed,
 * because base images are built from programs on this machine. All containers use the host network.
 */
final class Podman implements AutoCloseable {

  private static final String BASE_IMAGE =
      """
      set -eu
      root=$1 libraries=$2
      shift 2
      mkdir -p "$root/tmp" "$root/usr/bin" "$root/usr/lib" "$root/usr/lib64"
      for each in bin lib lib64; do ln -s "usr/$each" "$root/$each"; done
      for program; do
        cp -L "$(command -v "$program")" "$root/usr/bin"
        libraries="$libraries $(ldd "$root/usr/bin/$program" | grep -o '/[^ ]*')"
      done
      cp -L --parents $libraries "$root"
      tar -C "$root" -cf "$root.tar" .
      """;

  private final Path directory;

  Podman(Path directory) throws IOException {
    this.directory = directory;
    // Prefer runc, because crun rejects some cgroup layouts. Set ulimits, because podman's defaults
    // may exceed the limits of this process.
    Files.writeString(
        directory.resolve("containers.conf"),
        """
        [containers]
        default_ulimits = ["nofile=4096:4096", "nproc=4096:4096"]
        [engine]
        runtime = "%s"
        lock_type = "file"
        """
            .formatted(Require.onPath("runc") ? "runc" : "crun"));
  }

  /**
   * Creates a container image that contains the given programs and libraries. The shared libraries
   * that the programs need are added too.
   */
  void makeBaseImage(String name, List<String> libraries, String... programs) throws Exception {
    Path root = Files.createTempDirectory(directory, "base");
    List<String> command = new ArrayList<>(List.of("sh", "-c", BASE_IMAGE, "sh", root.toString()));
    command.add(String.join(" ", libraries));
    command.addAll(List.of(programs));
    Tool.Result made = Tool.run(command);
    if (made.status() != 0) {
      throw new IOException(made.output());
    }
    run("import", "--change=ENV PATH=/usr/bin", root + ".tar", name);
  }

  /**
   * Starts a pod from a manifest, after removing the parts that podman cannot handle.
   *
   * <p>Health probes are removed, because podman needs systemd to run them. Podman also cannot set
   * environment variables from node fields, and it rejects ports in pods on the host network. Init
   * containers are removed too, because podman 4.3 sometimes fails to delete them after they exit.
   *
   * @param node the directory that acts as the root of the node's file system
   */
  void play(String manifest, Path node) throws Exception {
    JsonNode pod = Yaml.documents(manifest).getFirst();
    ((ObjectNode) pod.path("spec")).remove("initContainers");
    for (JsonNode container : pod.path("spec").path("containers")) {
      ((ObjectNode) container)
          .remove(List.of("ports", "startupProbe", "livenessProbe", "readinessProbe"));
      container.path("env").forEach(variable -> ((ObjectNode) variable).remove("valueFrom"));
    }
    for (JsonNode volume : pod.path("spec").path("volumes")) {
      if (volume.path("hostPath") instanceof ObjectNode hostPath) {
        hostPath.put("path", node + hostPath.path("path").asText());
      }
    }
    Path file = Files.createTempFile(directory, "pod", ".yaml");
    new ObjectMapper().writeValue(file.toFile(), pod);
    run("play", "kube", file.toString());
  }

  /**
   * Runs podman and returns its standard output and standard error. Throws an exception if podman
   * fails.
   */
  String run(String... arguments) throws Exception {
    Tool.Result result = result(arguments);
    if (result.status() != 0) {
      throw new IOException("podman " + String.join(" ", arguments) + ": " + result.output());
    }
    return result.output().strip();
  }

  /** Runs podman and returns its output and exit status, even if it fails. */
  Tool.Result result(String... arguments) throws Exception {
    List<String> command =
        new ArrayList<>(
            List.of(
                "podman",
                "--root=" + directory.resolve("images"),
                "--runroot=" + directory.resolve("run"),
                "--tmpdir=" + directory.resolve("tmp"),
                "--cgroup-manager=cgroupfs",
                "--events-backend=none"));
    command.addAll(Arrays.asList(arguments));
    ProcessBuilder process = new ProcessBuilder(command).redirectErrorStream(true);
    process.environment().put("CONTAINERS_CONF", directory.resolve("containers.conf").toString());
    process.environment().put("TMPDIR", directory.toString());
    return Tool.run(process);
  }

  /** Stops and removes all pods and containers. */
  void removeContainers() throws Exception {
    run("pod", "rm", "--all", "--force", "--time=0");
    run("rm", "--all", "--force", "--time=0");
  }

  @Override
  public void close() throws IOException {
    try {
      removeContainers();
      run("rmi", "--all", "--force");
    } catch (IOException failed) {
      throw failed;
    } catch (Exception interrupted) {
      throw new IOException(interrupted);
    }
  }
}
