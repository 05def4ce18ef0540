package io.etcdprobe.fsync.probe;

import io.etcdprobe.fsync.posix.Volume;
import io.etcdprobe.fsync.workspace.ReservedSpace;
import java.nio.file.Path;

/** Keeps the disk probe from using the {@link ReservedSpace}. */
final class SpaceGuard {

  /**
   * To start again, this many times the file's size must be free in addition, so that the file is
   * not removed and made again repeatedly.
   */
  private static final int TO_BEGIN = 4;

  private SpaceGuard() {}

  /**
   * @param fileBytes what the probe will take
   * @throws ProbeUnavailableException if there is too little space to begin
   */
  static void requireToBegin(Path directory, Volume volume, long fileBytes)
      throws ProbeUnavailableException {
    require(directory, volume, ReservedSpace.bytes(volume.sizeBytes()) + TO_BEGIN * fileBytes);
  }

  /**
   * @throws ProbeUnavailableException if there is too little space to stay
   */
  static void requireToGoOn(Path directory, Volume volume) throws ProbeUnavailableException {
    require(directory, volume, ReservedSpace.bytes(volume.sizeBytes()));
  }

  private static void require(Path directory, Volume volume, long needed)
      throws ProbeUnavailableException {
    if (volume.isKnown() && volume.freeBytes() < needed) {
      throw new ProbeUnavailableException(
          directory
              + " has "
              + (volume.freeBytes() >> 20)
              + " MiB free; below "
              + (needed >> 20)
              + " MiB the probe does not write");
    }
  }
}
