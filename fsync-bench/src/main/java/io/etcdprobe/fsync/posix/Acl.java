package io.etcdprobe.fsync.posix;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A file's access control list (acl(5)), in the format of linux/posix_acl_xattr.h. */
public final class Acl {
  private static final int MAX_BYTES = 65536;
  private static final int USER = 2;
  private static final int OWNING_GROUP = 4;
  private static final int GROUP = 8;

  private record Entry(int tag, int rights, long id) {}

  private final List<Entry> entries = new ArrayList<>();

  /** Reads the list of a file, which is empty if the file has none. */
  public Acl(Path file) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment value = arena.allocate(MAX_BYTES, Integer.BYTES);
      long size =
          LibC.GETXATTR.call(
              LibC.newState(),
              arena.allocateFrom(file.toString()).address(),
              arena.allocateFrom("system.posix_acl_access").address(),
              value.address(),
              MAX_BYTES);
      for (long at = 4; at < size; at += 8) {
        entries.add(
            new Entry(
                value.get(JAVA_SHORT, at),
                value.get(JAVA_SHORT, at + 2),
                Integer.toUnsignedLong(value.get(JAVA_INT, at + 4))));
      }
    }
  }

  /**
   * Returns whether the entries for a user, or else those for its groups, grant an access. It is
   * empty if there are no such entries. The file's group bits, which are the mask, must allow it
   * too.
   *
   * @param access the sum of 4 to read, 2 to write and 1 to search
   */
  public Optional<Boolean> grants(long uid, Set<Long> groups, long owningGroup, int access) {
    boolean named = entries.stream().anyMatch(each -> each.tag == USER && each.id == uid);
    return entries.stream()
        .filter(each ->
            switch (each.tag) {
              case USER -> each.id == uid;
              case OWNING_GROUP -> !named && groups.contains(owningGroup);
              case GROUP -> !named && groups.contains(each.id);
              default -> false;
            })
        .map(each -> (each.rights & access) == access)
        .reduce(Boolean::logicalOr);
  }
}
