package io.etcdprobe.core.watch.sidecar;

import java.util.List;

/**
 * The bond that carries a member's peer traffic.
 *
 * @param name its name, such as {@code bond0}
 * @param links the number of its interfaces
 * @param down the names of those that the bond considers down
 */
public record Bond(String name, int links, List<String> down) {

  /** Copies the list. */
  public Bond {
    down = List.copyOf(down);
  }
}
