package io.etcdprobe.lab.cluster;

import io.etcdprobe.testing.Mounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Shows a command what it would see on one member's node. The member runs in its own PID namespace,
 * so the other members' processes are hidden. Its flags and its log are where kubeadm keeps them,
 * so they can be found while it is down.
 */
public final class NodeView {

  private static final long START_WITHIN_NANOS = TimeUnit.SECONDS.toNanos(30);
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
  private static final String MOUNTS =
      "mount -t overlay -o \"lowerdir=$0/etc:/etc\" overlay /etc && "
          + Mounts.over("/var/log", "--bind \"$0\"/log")
          + " && "
          + Mounts.over("/var/lib", "--bind \"$0\"/lib")
          + " && exec \"$@\"";

  /** etcd needs the namespace's /proc, because its metrics read its start time from there. */
  private static final String START = "unshare --mount-proc \"$@\" & wait 2>/dev/null";

  private final Path root;
  private final long pid;

  /**
   * Creates a node without etcd.
   *
   * @param root a new directory for the node's files
   * @param group the cgroups of the namespace's first process. Closing them removes the namespace
   * @param ownNetwork whether the node gets a network namespace too
   */
  public NodeView(Path root, Group group, boolean ownNetwork) throws IOException {
    this.root = root;
    for (String directory : List.of("etc", "log", "lib")) {
      Files.createDirectories(root.resolve(directory));
    }
    Process first =
        group.start(
            List.of("unshare", ownNetwork ? "-pn" : "-p", "--fork", "sleep", "inf"),
            new ProcessBuilder());
    pid = child(first).pid();
  }

  /** Returns the process that holds the node's namespaces. */
  long pid() {
    return pid;
  }

  /** Writes a member's manifest, and returns the command that starts it as a child on this node. */
  List<String> install(List<String> etcd, Path log) throws IOException {
    Path manifests = Files.createDirectories(root.resolve("etc/kubernetes/manifests"));
    Files.write(manifests.resolve("etcd.yaml"), etcd.stream().map(word -> "- " + word).toList());
    Path pod = Files.createDirectories(root.resolve("log/pods/kube-system_etcd-lab_0/etcd"));
    Files.deleteIfExists(pod.resolve("0.log"));
    Files.createSymbolicLink(pod.resolve("0.log"), log);
    // If nsenter were the parent, it would stop itself whenever etcd is paused.
    return Stream.concat(
            Stream.of(
                "nsenter",
                "--no-fork",
                "--pid",
                "--net",
                "--target=" + pid,
                "sh",
                "-c",
                START,
                "sh"),
            etcd.stream())
        .toList();
  }

  /** Returns the words that run the command after them on this node. */
  public List<String> prefix() {
    return List.of(
        "nsenter",
        "--pid",
        "--net",
        "--target=" + pid,
        "unshare",
        "--mount-proc",
        "sh",
        "-c",
        MOUNTS,
        root.toString());
  }

  /**
   * Requests a URL from inside the node, because a sidecar shows its details only there.
   *
   * @throws IOException if there is no successful response within 5s
   */
  public String get(String url) throws IOException {
    return Shell.run(
        "nsenter",
        "--net",
        "--target=" + pid,
        "curl",
        "-fsS",
        "--noproxy",
        "*",
        "--max-time",
        "5",
        url);
  }

  /** Returns a builder whose environment has no settings of etcd or etcd-probe. */
  public static ProcessBuilder withoutSettings() {
    ProcessBuilder builder = new ProcessBuilder();
    builder.environment().keySet().removeIf(key -> key.startsWith("ETCD"));
    return builder;
  }

  /** Returns the directory that the node sees as {@code /var/lib}. */
  public Path state() {
    return root.resolve("lib");
  }

  /** Waits until a process has a child, and returns it. */
  public static ProcessHandle child(Process parent) throws IOException {
    long deadline = System.nanoTime() + START_WITHIN_NANOS;
    while (parent.isAlive() && deadline - System.nanoTime() > 0) {
      Optional<ProcessHandle> child = parent.children().findAny();
      if (child.isPresent()) {
        return child.get();
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
    throw new IOException("could not start a process in a PID namespace");
  }
}
