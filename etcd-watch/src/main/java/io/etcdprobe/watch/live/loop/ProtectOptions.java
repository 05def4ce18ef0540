package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.finding.Protection;
import io.etcdprobe.fsync.host.ForeignFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Holds the options of {@code --protect}, which moves the leadership away from an unhealthy member.
 *
 * @param stateDirectory the directory in which recent leader changes are saved, so that the limits
 *     on moving the leadership still apply after a restart. Only the mode {@code on} uses it.
 */
public record ProtectOptions(Protection.Mode mode, Path stateDirectory) {

  /**
   * Creates the state directory if the mode needs it.
   *
   * @throws IOException if the directory is not writable. The message is meant for the user.
   */
  public void prepare() throws IOException {
    if (mode != Protection.Mode.ON) {
      return;
    }
    ForeignFiles.requireOwnLinks(stateDirectory);
    try {
      Files.createDirectories(stateDirectory);
      if (!Files.isWritable(stateDirectory)) {
        throw new IOException("not writable");
      }
    } catch (IOException refused) {
      throw new IOException(
          "cannot write to "
              + stateDirectory
              + ", where protection keeps its limits. Run as root, or set --state-dir to a writable"
              + " directory.",
          refused);
    }
  }
}
