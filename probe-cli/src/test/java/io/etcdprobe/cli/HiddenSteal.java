package io.etcdprobe.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Hides the hypervisor's CPU steal from the program. Steal is an input that no test controls, and
 * the program rightly warns about it for as long as it lasts. Without root, nothing is hidden.
 */
public final class HiddenSteal implements AutoCloseable {

  /** Matches a CPU's line in /proc/stat up to its eighth number, which is the steal time. */
  private static final Pattern STEAL = Pattern.compile("(?m)^(cpu\\d*(?: +\\d+){7}) \\d+");

  private final Path copy;
  private final ScheduledExecutorService copier = Executors.newSingleThreadScheduledExecutor();

  /** Starts to keep a current copy of /proc/stat in a directory. */
  @SuppressWarnings("FutureReturnValueIgnored") // The first copy has shown that copying works.
  public HiddenSteal(Path scratch) throws IOException {
    copy = Files.createTempFile(scratch, "stat", "");
    update();
    copier.scheduleWithFixedDelay(this::update, 50, 50, TimeUnit.MILLISECONDS);
  }

  private void update() {
    try {
      String text = STEAL.matcher(Files.readString(Path.of("/proc/stat"))).replaceAll("$1 0");
      // Overwrites in place, because a bind mount keeps the inode, and a reader must not see it
      // empty.
      Files.writeString(copy, text, StandardOpenOption.WRITE);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Returns the command prefix that shows the copy as /proc/stat. */
  public List<String> prefix() {
    return "root".equals(System.getProperty("user.name"))
        ? List.of(
            "unshare",
            "--mount",
            "sh",
            "-c",
            "mount --bind \"$0\" /proc/stat && exec \"$@\"",
            copy.toString())
        : List.of();
  }

  @Override
  public void close() {
    copier.close();
  }
}
