package io.etcdprobe.cli.common;

import io.etcdprobe.fsync.posix.Posix;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Gives a fleet a larger heap. Only the parsed options and configuration show whether a command
 * watches a fleet, and a running JVM cannot raise its heap limit. So the process starts again with
 * other flags, and keeps its PID and standard streams.
 */
public final class FleetJvm {

  /** The serial collector would fill the whole heap. G1 is told to collect more often instead. */
  private static final String HEAP =
      "-Xms64m -Xmx2g -XX:-UseSerialGC -XX:+UseG1GC -XX:GCTimeRatio=2 -XX:MaxNewSize=64m"
          + " -XX:MinHeapFreeRatio=20 -XX:MaxHeapFreeRatio=40";

  /** A sidecar is busy for months, so the optimizing compiler is worth its cost. */
  private static final String SIDECAR =
      " -XX:TieredStopAtLevel=4 -XX:MaxDirectMemorySize=64m -XX:TrimNativeHeapInterval=10000";

  private FleetJvm() {}

  /**
   * Restarts the command if the JVM has one of the launcher's small heaps, and otherwise returns.
   * Call it before the command prints or creates anything.
   */
  public static void require() throws UsageException {
    try {
      String line = Files.readString(Path.of("/proc/self/cmdline"), StandardCharsets.ISO_8859_1);
      List<String> command = new ArrayList<>(List.of(line.split("\0", -1)));
      command.removeLast();
      for (int i = 0; i < command.indexOf("-jar"); i++) {
        if (command.get(i).matches("(?s)@.*/lib/(command|sidecar)[.]args")) {
          boolean sidecar = command.remove(i).endsWith("sidecar.args");
          command.addAll(i, List.of((sidecar ? HEAP + SIDECAR : HEAP).split(" ", -1)));
          if (sidecar) {
            Posix.ignoreHangup();
          }
          closeJarsOnExec();
          Posix.exec(command);
        }
      }
    } catch (IOException failed) {
      throw new UsageException(
          "cannot restart with the larger heap for a fleet: " + failed.getMessage());
    }
  }

  /** Other descriptors stay open, because the user may have passed one, as in /dev/fd/3. */
  private static void closeJarsOnExec() throws IOException {
    try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
      for (Path descriptor : descriptors) {
        if (descriptor.toFile().getCanonicalPath().endsWith(".jar")) {
          Posix.closeOnExec(Integer.parseInt(descriptor.toFile().getName()));
        }
      }
    }
  }
}
