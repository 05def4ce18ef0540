package io.etcdprobe.watch.kubernetes;

import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.core.common.json.StoredJson;
import io.etcdprobe.core.common.json.StoredJson.UnreadableException;
import io.etcdprobe.fsync.host.UnreadableFiles;
import io.etcdprobe.watch.client.access.ClientUrl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What the plugin remembers about a control plane, for the time when its API server is down.
 *
 * @param nodes the nodes that run a member
 * @param chart whether the chart's sidecars ran on them
 * @param runtime the container runtime, such as containerd or cri-o; empty if unknown
 */
record KnownNodes(List<Node> nodes, boolean chart, String runtime) {

  /**
   * A node.
   *
   * @param member the name of its member; empty if unknown
   * @param page the URL of its sidecar, without a final slash
   */
  record Node(String member, String page) {

    Node {
      if (ClientUrl.unusable(page) != null) {
        throw new IllegalArgumentException("not a URL");
      }
    }

    String name() {
      return member.isEmpty() ? ClientUrl.of(page).authority() : member;
    }
  }

  KnownNodes {
    nodes = List.copyOf(nodes);
  }

  /**
   * Returns the nodes in a file, or empty if it is missing or unreadable.
   *
   * @param notices receives one line if the file is damaged or from a newer version
   */
  static Optional<KnownNodes> read(Path file, Consumer<String> notices) {
    try {
      return Optional.of(StoredJson.read(Files.readAllBytes(file), KnownNodes.class));
    } catch (UnreadableException unreadable) {
      notices.accept(
          file + " " + unreadable.getMessage() + ", so the nodes of the last run are unknown.");
      return Optional.empty();
    } catch (IOException missing) {
      return Optional.empty();
    }
  }

  /** Saves the nodes in a file that only this user can read, if that is possible. */
  void write(Path file) {
    Optional<KnownNodes> before = read(file, _ -> {});
    if (before.equals(Optional.of(this))) {
      return;
    }
    try {
      Path directory = Files.createDirectories(file.resolveSibling(""));
      Path draft = Files.createTempFile(directory, "nodes", ".tmp");
      try {
        Files.write(draft, Json.mapper().writeValueAsBytes(this));
        if (before.isEmpty()) {
          UnreadableFiles.setAside(file);
        }
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
      } finally {
        Files.deleteIfExists(draft);
      }
    } catch (IOException readOnly) {
      // The user can still pass --nodes, which the error then says.
    }
  }
}
