package io.etcdprobe.lab;

import io.etcdprobe.lab.cluster.Cgroups;
import io.etcdprobe.lab.cluster.Scratch;
import io.etcdprobe.lab.cluster.Shell;
import io.etcdprobe.lab.kubernetes.ControlPlane;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options of the commands that start a cluster, and the checks of the machine. */
@SuppressWarnings("SystemOut") // This is a command-line program.
final class LabOptions {

  /** The root of the clone, which {@code lab/run} passes as a system property. */
  static final Path ROOT = Path.of(System.getProperty("lab.root", "."));

  @Option(
      names = "--etcd",
      paramLabel = "DIR",
      converter = Arguments.Etcd.class,
      description = "the directory of another etcd than that on the PATH")
  Path etcd = Path.of("etcd");

  @Option(
      names = "--disks",
      paramLabel = "DIR",
      converter = Arguments.Directory.class,
      description = "the directory for the members' disk images")
  Path disks = Path.of(System.getProperty("java.io.tmpdir"));

  @Option(names = "--probe", paramLabel = "PROGRAM", description = "the etcd-probe to test")
  String probe = ROOT.resolve("etcd-probe").toString();

  Testbed testbed() {
    return new Testbed(disks, etcd);
  }

  /** Checks that this machine can run a cluster, and cleans up after earlier runs. */
  void prepareMachine() throws IOException {
    Optional<String> missing = missing();
    if (missing.isPresent()) {
      throw new IOException(missing.get());
    }
    for (String leftover : Scratch.removeLeftovers(disks)) {
      System.err.println("lab: removed " + leftover + ", left by a run that was killed");
    }
  }

  /** Prepares the machine, and checks that it can also run a Kubernetes control plane. */
  void prepareKubernetes() throws IOException {
    prepareMachine();
    Optional<String> missing = ControlPlane.missing();
    if (missing.isPresent()) {
      throw new IOException("this command " + missing.get());
    }
  }

  /** Returns one line that describes the missing requirements, or empty if nothing is missing. */
  static Optional<String> missing() throws IOException {
    if (!Shell.run("id", "-u").equals("0")) {
      return Optional.of("root is needed: loop devices, mounts and cgroups");
    }
    List<String> lacking = new ArrayList<>();
    for (Cgroups.Controller controller : Cgroups.Controller.values()) {
      if (Cgroups.mount(controller).isEmpty()) {
        lacking.add("a mounted hierarchy of cgroup v1 for " + controller);
      }
    }
    for (String command :
        List.of(
            "losetup",
            "fsfreeze",
            "mkfs.ext4",
            "mkfs.xfs",
            "mount",
            "umount",
            "strace",
            "fio",
            "openssl")) {
      if (!onPath(command)) {
        lacking.add(command);
      }
    }
    return lacking.isEmpty()
        ? Optional.empty()
        : Optional.of("missing: " + String.join(", ", lacking));
  }

  private static boolean onPath(String command) throws IOException {
    Process process =
        new ProcessBuilder("sh", "-c", "command -v \"$1\"", "sh", command)
            .redirectErrorStream(true)
            .start();
    return !new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).isEmpty();
  }
}
