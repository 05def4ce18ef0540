package io.etcdprobe.cli.settings;

import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.watch.discovery.EtcdFinder;
import io.etcdprobe.watch.discovery.LocalEtcd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The directory to measure when the user does not pass one. It is where etcd stores its data, or
 * where etcd will store it later. The fallback is the working directory.
 *
 * @param path an existing directory
 * @param live whether a running member uses the disk of this directory
 * @param timing the local member's heartbeat interval and election timeout, or null if unknown
 * @param reason one line that tells the user which directory is measured, and why
 */
public record DefaultDirectory(
    Path path, boolean live, @Nullable ElectionTiming timing, String reason) {

  /** Chooses the directory on this machine. */
  public static DefaultDirectory find(EtcdFinder finder) {
    EtcdFinder.Found found;
    try {
      found = finder.only();
    } catch (ProbeException several) {
      return current(
          "several etcd processes are running here. Pass a directory to measure etcd's disk");
    }
    if (found == null || !found.etcd().ofNode()) {
      // Another etcd does not decide where we write, but it may be using the same disk.
      Path future = finder.futureDataDirectory();
      DefaultDirectory parent = holding(future, found != null);
      // The test of a read-only volume says what is wrong with it.
      return Files.isWritable(parent.path) || isReadOnly(future)
          ? parent
          : current(
              "etcd would use "
                  + future
                  + ", which this user can't write to. Run with sudo to test it");
    }
    LocalEtcd etcd = found.etcd();
    Path directory = etcd.usableWalDirectory();
    return directory != null && Files.isWritable(directory)
        ? new DefaultDirectory(
            directory,
            etcd.running(),
            etcd.timing(),
            OneLine.of("Found " + etcd.name() + ". Testing its disk in " + directory))
        : current(
            "this user can't write to the disk of "
                + etcd.name()
                + ". Run with sudo, or pass a directory");
  }

  /** Returns the directory on etcd's disk that the chart gives to a sidecar's pod. */
  public static DefaultDirectory inPod(Path directory) {
    return new DefaultDirectory(
        directory, true, null, OneLine.of("Testing " + directory + ", which is on etcd's disk"));
  }

  /**
   * Returns the directory that stands in for etcd's data directory before that exists. Returns null
   * for any other path, because a typo or a missing mount must not test another disk.
   */
  public static @Nullable DefaultDirectory insteadOf(Path given, EtcdFinder finder) {
    Path path = given.toAbsolutePath().normalize();
    return Files.notExists(path, LinkOption.NOFOLLOW_LINKS)
            && (path.equals(Path.of("/var/lib/etcd")) || path.equals(finder.futureDataDirectory()))
        ? holding(path, false)
        : null;
  }

  private static boolean isReadOnly(Path directory) {
    try {
      return Files.getFileStore(directory).isReadOnly();
    } catch (IOException missing) {
      return false;
    }
  }

  private static DefaultDirectory holding(Path future, boolean live) {
    Path existing = future;
    while (!Files.isDirectory(existing) && existing.getParent() != null) {
      existing = existing.getParent();
    }
    String why =
        existing.equals(future) ? ", where etcd would store its data" : ", the disk for " + future;
    return new DefaultDirectory(existing, live, null, "Testing " + existing + why);
  }

  private static DefaultDirectory current(String reason) {
    return new DefaultDirectory(
        Path.of("."), false, null, "Testing the current directory, because " + reason);
  }
}
