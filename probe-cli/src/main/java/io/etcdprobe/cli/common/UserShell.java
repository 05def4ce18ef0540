package io.etcdprobe.cli.common;

import io.etcdprobe.core.common.installation.ContainerRuntime;
import io.etcdprobe.core.common.installation.ControlPlane;
import io.etcdprobe.core.common.installation.Shell;
import io.etcdprobe.fsync.host.ProcessOwner;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes the shell from which the user ran this program. */
final class UserShell {

  /** Directories that are in root's PATH, but often not in that of the user who will run sudo. */
  private static final String SYSTEM_PATH = ":/usr/local/sbin:/usr/sbin:/sbin";

  private UserShell() {}

  /** Returns the shell, without any connection options. */
  static Shell of(Map<String, String> variables) {
    Path home = InstalledFiles.home();
    Path launcher = home == null ? null : home.resolve("bin/" + Shell.PROGRAM);
    Shell.User user =
        ProcessOwner.of(Path.of("/proc/self")).uid() != 0
            ? Shell.User.ORDINARY
            : variables.get("SUDO_USER") == null ? Shell.User.ROOT : Shell.User.SUDO;
    ControlPlane plane = controlPlane(variables);
    return new Shell(
        user,
        program -> has(program, variables),
        launcher == null || has(Shell.PROGRAM, variables)
            ? Shell.PROGRAM
            : variables.getOrDefault("ETCD_PROBE_COMMAND", launcher.toString()),
        plane != null ? Shell.RUNBOOK : InstalledFiles.page(Shell.RUNBOOK),
        List.of(),
        Map.of(),
        plane == null ? enter(variables) : List.of(),
        Shell.Plugin.NONE,
        plane);
  }

  /** Returns the control plane if this is a pod of the chart, which names the pod's node. */
  private static @Nullable ControlPlane controlPlane(Map<String, String> variables) {
    String namespace = variables.get("SIDECAR_NAMESPACE");
    String pod = variables.get("SIDECAR_POD");
    String node = variables.getOrDefault("SIDECAR_NODE", "");
    return namespace == null || pod == null || node.isEmpty()
        ? null
        : ControlPlane.inPod(namespace, pod, node, runtime());
  }

  private static ContainerRuntime runtime() {
    try {
      return ContainerRuntime.ofMounts(
          Files.readString(Path.of("/proc/self/mountinfo"), StandardCharsets.ISO_8859_1));
    } catch (IOException unreadable) {
      return ContainerRuntime.CONTAINERD;
    }
  }

  /** The examples name the sidecar's pod, which has no shell of its own. */
  private static List<String> enter(Map<String, String> variables) {
    String namespace = variables.get("SIDECAR_NAMESPACE");
    String pod = variables.get("SIDECAR_POD");
    return namespace == null || pod == null
        ? List.of()
        : List.of("kubectl", "exec", "-it", "-n", namespace, pod, "-c", Shell.PROGRAM, "--");
  }

  static boolean has(String program, Map<String, String> variables) {
    String path = variables.getOrDefault("PATH", "/usr/bin:/bin") + SYSTEM_PATH;
    return program.startsWith("/")
        ? new File(program).canExecute()
        : Stream.of(path.split(":"))
            .anyMatch(directory -> new File(directory, program).canExecute());
  }
}
