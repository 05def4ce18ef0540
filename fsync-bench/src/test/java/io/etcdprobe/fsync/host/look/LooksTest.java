package io.etcdprobe.fsync.host.look;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.look.LocalPorts;
import io.etcdprobe.core.look.Seen;
import io.etcdprobe.core.look.Share;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LooksTest {

  private static final Duration PATIENT = Duration.ofMinutes(5);
  private static final long SELF = ProcessHandle.current().pid();

  @TempDir Path root;

  /** Writes random bytes, which no file system can compress. */
  private Path write(String path, int kilobytes) throws IOException {
    Path file = root.resolve(path);
    Files.createDirectories(file.resolveSibling(""));
    byte[] bytes = new byte[kilobytes << 10];
    new Random(1).nextBytes(bytes);
    return Files.write(file, bytes);
  }

  @Test
  void namesTheLargestAndTheGrowingDirectoryButNotThoseOfEtcdOrOtherMounts() throws Exception {
    write("backup/daily/old.tar", 900);
    write("app/log/a.log", 10);
    write("etcd/member/snap/db", 2000);
    write("nfs/large", 2000);

    Seen seen =
        new VolumeSearch(root, Set.of(root.resolve("nfs")), false, PATIENT)
            .run(
                null,
                () -> {
                  write("app/log/b.log", 200);
                  write("etcd/member/wal/0.tmp", 500);
                });

    assertThat(seen.largest()).extracting(Share::name).containsExactly(root + "/backup/daily");
    assertThat(seen.growing()).extracting(Share::name).isEqualTo(root + "/app/log");
    assertThat(seen.extent()).isEqualTo(Seen.Extent.ALL);
  }

  @Test
  void countsFilesForInodes() throws Exception {
    write("backup/old.tar", 100);
    for (int i = 0; i < 20; i++) {
      write("spool/" + i, 0);
    }

    Seen seen = new VolumeSearch(root, Set.of(), true, PATIENT).run(null, () -> {});

    assertThat(seen.largest()).containsExactly(new Share(root + "/spool", 0, 20));
    assertThat(seen.growing()).isNull();
  }

  @Test
  void claimsNoGrowthWhenTheTimeRunsOut() throws Exception {
    write("a/file", 100);

    Seen seen =
        new VolumeSearch(root, Set.of(), false, Duration.ZERO).run(null, () -> write("b", 100));

    assertThat(seen.extent()).isEqualTo(Seen.Extent.PART);
    assertThat(seen.growing()).isNull();
  }

  @Test
  void findsTheProcessThatKeepsADeletedFileOpen() throws Exception {
    Path file = root.resolve("rotated.log");
    try (OutputStream out = Files.newOutputStream(file)) {
      out.write(1);
      Files.delete(file);

      assertThat(
              new VolumeSearch(root.toRealPath(), Set.of(), false, PATIENT)
                  .readOpenFiles(Processes.SYSTEM))
          .extracting(Share::pid)
          .isEqualTo(SELF);
    }
  }

  @Test
  void aReadThatHangsTimesOut() throws Exception {
    Semaphore hang = new Semaphore(0);

    Seen seen =
        TimeLimit.read(
            Duration.ofMillis(1),
            () -> {
              hang.acquireUninterruptibly();
              return null;
            });
    hang.release();

    assertThat(seen).isEqualTo(Seen.TIMED_OUT);
  }

  @Test
  void namesTheListenerAndTheClientsOfAPort() throws Exception {
    Files.createDirectories(root.resolve("7/fd"));
    Files.writeString(root.resolve("7/comm"), "etcd");
    Files.createSymbolicLink(root.resolve("7/fd/3"), Path.of("socket:[1]"));
    Files.createDirectories(root.resolve("8/fd"));
    Files.writeString(root.resolve("8/comm"), "client");
    Files.createSymbolicLink(root.resolve("8/fd/3"), Path.of("socket:[3]"));
    Files.writeString(
        Files.createDirectory(root.resolve("net")).resolve("tcp"),
        """
        sl local_address rem_address st tx_queue rx_queue tr tm->when retrnsmt uid timeout inode
        0: 00000000:094B 00000000:0000 0A 00000000:00000000 00:0 0 0 0 1
        1: 0100007F:094B 0100007F:9000 01 00100000:00000000 00:0 0 0 0 2
        2: 0100007F:9000 0100007F:094B 01 00000000:00000000 00:0 0 0 0 3
        3: 010200C0:094B 090200C0:9001 01 00000000:00000000 00:0 0 0 0 4
        4: 010200C0:094B 090200C0:9002 01 00000000:00000000 00:0 0 0 0 5
        """);

    Sockets sockets = new Sockets(new Processes(root), PATIENT);

    assertThat(sockets.listener(2379).largest()).containsExactly(new Share("etcd", 7, 2379));
    assertThat(sockets.connections(2379).largest())
        .containsExactly(new Share("192.0.2.9", 0, 2), new Share("client", 8, 1));
    assertThat(sockets.sendQueues(2379).largest()).startsWith(new Share("client", 8, 1 << 20));
  }

  @Test
  void namesTheProcessThatHasUsedUpTheLocalPorts() throws Exception {
    Files.createDirectories(root.resolve("8/fd"));
    Files.writeString(root.resolve("8/comm"), "shipper");
    Files.createSymbolicLink(root.resolve("8/fd/3"), Path.of("socket:[1]"));
    Files.createSymbolicLink(root.resolve("8/fd/4"), Path.of("socket:[2]"));
    Files.writeString(
        Files.createDirectory(root.resolve("net")).resolve("tcp"),
        """
        sl local_address rem_address st tx_queue rx_queue tr tm->when retrnsmt uid timeout inode
        0: 010200C0:9000 090200C0:13B4 01 00000000:00000000 00:0 0 0 0 1
        1: 010200C0:9001 090200C0:13B4 01 00000000:00000000 00:0 0 0 0 2
        2: 010200C0:9002 090200C0:13B4 06 00000000:00000000 00:0 0 0 0 0
        """);
    Path range =
        Files.createDirectories(root.resolve("sys/net/ipv4")).resolve("ip_local_port_range");
    Sockets sockets = new Sockets(new Processes(root), PATIENT);

    Files.writeString(range, "36864\t36866\n");
    assertThat(sockets.usedUpPorts()).contains(new LocalPorts(3, 3, 1, new Share("shipper", 8, 2)));
    Files.writeString(range, "32768\t60999\n");
    assertThat(sockets.usedUpPorts()).isEmpty();
  }

  @Test
  void readsThisMachinesSockets() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Socket client = new Socket(server.getInetAddress(), server.getLocalPort());
        Socket accepted = server.accept()) {
      Sockets sockets = new Sockets(Processes.SYSTEM, PATIENT);

      assertThat(
              List.of(
                  sockets.listener(client.getPort()), sockets.connections(accepted.getLocalPort())))
          .flatExtracting(Seen::largest)
          .extracting(Share::pid)
          .containsExactly(SELF, SELF);
    }
  }

  @Test
  void ranksProcessesByMemoryWithoutThePageCache() throws IOException {
    for (String process : List.of("7 etcd 10 900", "8 java 500 1")) {
      String[] parts = process.split(" ", -1);
      Path directory = Files.createDirectory(root.resolve(parts[0]));
      Files.writeString(directory.resolve("comm"), parts[1]);
      Files.writeString(
          directory.resolve("status"),
          "RssAnon:\t%s kB\nRssFile:\t%s kB\n".formatted(parts[2], parts[3]));
    }

    assertThat(new Processes(root).largest().largest()).startsWith(new Share("java", 8, 500 << 10));
  }

  @Test
  void takesAListenerForAnotherProgramOnlyIfItIsVisibleAndIsNoEtcd() throws Exception {
    process(11, "haproxy", "socket:[1]");
    process(12, "etcd", "socket:[2]");
    process(13, "renamed", "socket:[3]", "/data/member/snap/db");
    Processes processes = new Processes(root);

    assertThat(LongStream.rangeClosed(1, 4).filter(each -> processes.isOtherProgram(each, PATIENT)))
        .containsExactly(1L);
  }

  private void process(int pid, String name, String... open) throws IOException {
    Path descriptors = Files.createDirectories(root.resolve(pid + "/fd"));
    Files.writeString(descriptors.resolveSibling("comm"), name + "\n");
    for (int i = 0; i < open.length; i++) {
      Files.createSymbolicLink(descriptors.resolve(String.valueOf(i)), Path.of(open[i]));
    }
  }
}
