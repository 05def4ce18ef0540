package io.etcdprobe.core.common.stall;

import io.etcdprobe.core.common.json.Keyed;
import java.util.List;

/**
 * What sets a cgroup's limit, and would undo a write to the cgroup's file.
 *
 * @param kind the kind of owner
 * @param name the unit or container. For a shared limit on memory, it is what holds the most. It is
 *     empty if unknown
 * @param settings the arguments of the owner's command that remove or raise the limit
 * @param files the unit's drop-in files that would set the limit again
 */
public record LimitOwner(Kind kind, String name, List<String> settings, List<String> files) {

  /** The kinds of owner, each of which has another fix. */
  public enum Kind implements Keyed {
    /** A unit of the system's systemd. */
    UNIT,
    /** The resources of a pod. */
    POD,
    /** A Docker container. */
    DOCKER,
    /** Another container, or a user's unit. */
    OTHER,
    /** A cgroup that is meant for other processes too, such as kubepods. */
    SHARED
  }

  /** Copies the lists. */
  public LimitOwner {
    settings = List.copyOf(settings);
    files = List.copyOf(files);
  }

  /** Returns an owner for which there is no command. */
  public static LimitOwner of(Kind kind, String name) {
    return new LimitOwner(kind, name, List.of(), List.of());
  }
}
