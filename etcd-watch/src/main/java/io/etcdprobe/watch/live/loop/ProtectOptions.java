package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.finding.Protection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The options of {@code --protect}.
 *
 * @param stateDirectory holds the limits across restarts. Only the mode {@code on} uses it
 */
public record ProtectOptions(Protection.Mode mode, Path stateDirectory) {

  /**
   * Creates the state directory if the mode needs it.
   *
   * @throws IOException if it cannot be written, with a line for the user
   */
  public void prepare() throws IOException {
    if (mode != Protection.Mode.ON) {
      return;
    }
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
