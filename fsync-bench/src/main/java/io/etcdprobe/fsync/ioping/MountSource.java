package io.etcdprobe.fsync.ioping;

import io.etcdprobe.fsync.host.facts.Mount;
import io.etcdprobe.fsync.host.facts.ProcFs;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The type and source of a mounted file system, such as ext4 and /dev/sda1. As in ioping, they come
 * from the first mount that has the given device number. If the source is a path, symbolic links in
 * it are resolved.
 *
 * @param type the file system type, or empty if unknown
 * @param source the mount source, or empty if unknown
 */
record MountSource(String type, String source) {

  static final MountSource UNKNOWN = new MountSource("", "");

  static MountSource of(String deviceNumber) {
    for (Mount mount : ProcFs.SYSTEM.ownMounts()) {
      if (mount.deviceNumber().equals(deviceNumber)) {
        return new MountSource(mount.type(), resolved(mount.source()));
      }
    }
    return UNKNOWN;
  }

  private static String resolved(String source) {
    if (!source.startsWith("/")) {
      return source;
    }
    try {
      return Path.of(source).toRealPath().toString();
    } catch (IOException gone) {
      return source;
    }
  }
}
