package io.etcdprobe.cli;

import io.etcdprobe.testing.Mounts;
import java.nio.file.Path;
import java.util.List;

/** Command prefixes that hide parts of this machine from the program. They need root. */
public final class Namespaces {

  /** Hides the members' processes, so that only the network is left. */
  public static final List<String> REMOTE =
      List.of("unshare", "--pid", "--fork", "--kill-child", "--mount-proc");

  private Namespaces() {}

  /** Hides other processes and ports, and replaces /var and /etc with those in a directory. */
  public static List<String> node(Path root) {
    return List.of(
        "unshare",
        "--pid",
        "--net",
        "--fork",
        "--kill-child",
        "--mount-proc",
        "sh",
        "-c",
        Mounts.over("/var", "--bind \"$0\"/var")
            + " && "
            + Mounts.over("/etc", "--bind \"$0\"/etc")
            + " && exec \"$@\"",
        root.toString());
  }
}
