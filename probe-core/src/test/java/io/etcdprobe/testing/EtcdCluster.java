package io.etcdprobe.testing;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A real etcd cluster on the loopback interface, with members m1, m2 and so on. */
public final class EtcdCluster implements AutoCloseable {

  private static final Map<String, EtcdCluster> SHARED = new HashMap<>();

  private final List<EtcdMember> members;

  /** Starts a cluster with the etcd build on the PATH. */
  public EtcdCluster(Path directory, int size, String... flags)
      throws IOException, InterruptedException {
    this(EtcdBuild.onPath(), directory, size, flags);
  }

  /**
   * Starts members and waits until they serve.
   *
   * @param build the build to run; the test is skipped if it is missing
   * @param flags for all members; {@code {port}} stands for the member's client port
   */
  public EtcdCluster(EtcdBuild build, Path directory, int size, String... flags)
      throws IOException, InterruptedException {
    build.require();
    members = EtcdMember.prepare(build, directory, "http", size, flags);
    try {
      for (EtcdMember member : members) {
        member.begin();
      }
      for (EtcdMember member : members) {
        member.awaitHealthy();
      }
    } catch (IOException | InterruptedException failed) {
      close();
      throw failed;
    }
  }

  /**
   * Returns the three-member cluster that all read-only tests of this process share. Its data is in
   * memory, and it stops when the process exits.
   *
   * @param build the build to run; the test is skipped if it is missing
   */
  public static EtcdCluster shared(EtcdBuild build) throws IOException, InterruptedException {
    build.require();
    synchronized (SHARED) {
      EtcdCluster cluster = SHARED.get(build.toString());
      if (cluster == null) {
        Path directory = MemoryDirectory.create();
        cluster = new EtcdCluster(build, directory, 3, "--log-level=error");
        SHARED.put(build.toString(), cluster);
        EtcdCluster started = cluster;
        Runtime.getRuntime().addShutdownHook(new Thread(() -> started.remove(directory)));
      }
      return cluster;
    }
  }

  private void remove(Path directory) {
    try {
      close();
      for (EtcdMember member : members) {
        Files.delete(member.log());
      }
      Files.delete(directory);
    } catch (IOException left) {
      System.err.println("etcd-probe-test: " + directory + " is left: " + left);
    }
  }

  /** Returns the client URLs in the format of {@code --endpoints}. */
  public String endpoints() {
    return members.stream().map(EtcdMember::url).collect(joining(","));
  }

  public List<EtcdMember> members() {
    return members;
  }

  /**
   * Returns a member.
   *
   * @param index 0 for m1, 1 for m2 and so on
   */
  public EtcdMember member(int index) {
    return members.get(index);
  }

  public String url(int index) {
    return member(index).url();
  }

  /** Moves the leadership to a member. All members must be running. */
  public void lead(int index) throws IOException, InterruptedException {
    String id = member(index).id();
    for (EtcdMember member : members) {
      if (member.ctl("endpoint", "status").matches("(?s).*, true, false, .*")) {
        member.ctl("move-leader", id);
        return;
      }
    }
    throw new IOException("no member leads");
  }

  /** Restores each member from its own snapshot, and waits until all members serve. */
  public void restore(Path... snapshots) throws IOException, InterruptedException {
    members.forEach(EtcdMember::close);
    for (int i = 0; i < members.size(); i++) {
      EtcdMember member = member(i);
      member.ctl(
          "snapshot",
          "restore",
          snapshots[i].toString(),
          "--name=" + member.name(),
          "--data-dir=" + member.data(),
          "--initial-cluster=" + member.flag("--initial-cluster"),
          "--initial-advertise-peer-urls=" + member.flag("--initial-advertise-peer-urls"));
      member.restart();
    }
    for (EtcdMember member : members) {
      member.awaitHealthy();
    }
  }

  /** Kills all members and deletes their data, but keeps their logs. */
  @Override
  public void close() {
    members.forEach(EtcdMember::close);
  }
}
