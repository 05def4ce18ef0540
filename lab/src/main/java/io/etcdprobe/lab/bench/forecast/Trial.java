package io.etcdprobe.lab.bench.forecast;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.lab.cluster.ClientLoad;
import io.etcdprobe.lab.cluster.Cluster;
import io.etcdprobe.lab.cluster.Group;
import io.etcdprobe.lab.cluster.Layout;
import io.etcdprobe.lab.cluster.LeaderRecorder;
import io.etcdprobe.lab.cluster.LoopDisk;
import io.etcdprobe.lab.cluster.Member;
import io.etcdprobe.lab.cluster.Scratch;
import io.etcdprobe.lab.process.Cleanup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Compares a forecast of the {@code disk} command with a real cluster, for one {@link
 * ForecastSetting}. A three-member cluster runs on stalling disks. The command measures a fourth
 * disk, which has the same kind of stalls at different times. The trial counts the cluster's late
 * heartbeats and leadership losses, and keeps counting after the command has finished.
 */
final class Trial {

  static final int MEMBERS = 3;
  private static final int DISK_MIB = 600;
  private static final int PUTS_PER_SECOND = 20;
  private static final int VALUE_BYTES = 256;

  /**
   * The size of the Raft proposal that etcd creates for one put with a value of {@code
   * VALUE_BYTES}. It was measured on a real member.
   */
  private static final int PROPOSAL_BYTES = 280;

  private static final int SETTLING_SECONDS = 5;
  private static final int PATIENCE_SECONDS = 60;
  private static final String LATE = "etcd_server_heartbeat_send_failures_total";

  private static final ObjectMapper JSON = new ObjectMapper();

  private final ForecastSetting setting;
  private final Path directory;
  private final Path etcd;
  private final String probe;
  private final long seed;

  /**
   * Prepares a trial.
   *
   * @param directory holds the backing files of the loop devices
   * @param etcd the etcd executable
   * @param probe the etcd-probe executable
   * @param seed the random seed for the times of the disk stalls
   */
  Trial(ForecastSetting setting, Path directory, Path etcd, String probe, long seed) {
    this.setting = setting;
    this.directory = directory;
    this.etcd = etcd;
    this.probe = probe;
    this.seed = seed;
  }

  /**
   * The forecast and the observed counts of one trial.
   *
   * @param forecast the {@code forecast} object from the JSON report of the {@code disk} command
   * @param seconds how long late heartbeats and leadership losses were counted
   * @param late the number of heartbeats that the members counted as late
   * @param losses the number of times that a leader lost its leadership
   * @param load a summary of the clients' requests
   */
  record Result(JsonNode forecast, double seconds, long late, long losses, String load) {}

  Result run(int probeSeconds, int countSeconds) throws IOException, InterruptedException {
    try (Cleanup cleanup = new Cleanup("bench")) {
      Scratch scratch = cleanup.own(new Scratch(directory));
      Cluster.Plan plan = new Cluster.Plan(Layout.PLAIN, 0, flags(setting.timing()));
      Cluster cluster = new Cluster(cleanup, scratch, etcd, plan);
      cluster.start();
      LeaderRecorder referee = cleanup.own(new LeaderRecorder(cluster.members(), null));
      ClientLoad load =
          cleanup.own(
              ClientLoad.puts(cluster.gateway(), cluster.gateways(), PUTS_PER_SECOND, VALUE_BYTES));
      LoopDisk own =
          cleanup.own(
              new LoopDisk(scratch.directory(), "probe", LoopDisk.FileSystem.EXT4, DISK_MIB));
      Group group = cleanup.own(new Group(scratch.name(), "probe"));
      long moments = seed;
      List<StallingDisk> stalling = new ArrayList<>();
      for (Member member : cluster.members()) {
        stalling.add(
            cleanup.own(
                new StallingDisk(member.group(), member.disk(), setting.stalls(), ++moments)));
      }
      stalling.add(cleanup.own(new StallingDisk(group, own, setting.stalls(), ++moments)));
      TimeUnit.SECONDS.sleep(SETTLING_SECONDS);

      long begin = System.nanoTime();
      double lateBefore = late(cluster);
      JsonNode report = disk(cleanup, scratch, group, own, probeSeconds);
      long end = begin + TimeUnit.SECONDS.toNanos(countSeconds);
      for (long left = end - System.nanoTime(); left > 0; left = end - System.nanoTime()) {
        LockSupport.parkNanos(left);
        if (Thread.interrupted()) {
          throw new InterruptedException();
        }
      }
      double lateAfter = late(cluster);
      long now = System.nanoTime();
      long losses =
          referee.history().changes().stream()
              .filter(change -> change.from() != null)
              .filter(change -> change.atNanos() - begin > 0 && change.atNanos() - now < 0)
              .count();
      for (StallingDisk disk : stalling) {
        disk.requireStalls();
      }
      return new Result(
          report.path("forecast"),
          (now - begin) / 1e9,
          Math.round(lateAfter - lateBefore),
          losses,
          load.summary());
    }
  }

  private static List<String> flags(ElectionTiming timing) {
    return List.of(
        "--heartbeat-interval=" + timing.heartbeat().toMillis(),
        "--election-timeout=" + timing.election().toMillis());
  }

  private JsonNode disk(Cleanup cleanup, Scratch scratch, Group group, LoopDisk own, int seconds)
      throws IOException, InterruptedException {
    Path output = scratch.directory().resolve("disk.json");
    Path errors = scratch.directory().resolve("disk.err");
    List<String> command = new ArrayList<>(List.of(probe, "disk", "--full", "--format", "json"));
    command.addAll(
        List.of("--duration", seconds + "s", "--rate", Integer.toString(PUTS_PER_SECOND)));
    command.addAll(
        List.of(
            "--size", Integer.toString(PROPOSAL_BYTES), "--members", Integer.toString(MEMBERS)));
    command.addAll(List.of("--heartbeat-interval", setting.timing().heartbeat().toMillis() + "ms"));
    command.addAll(List.of("--election-timeout", setting.timing().election().toMillis() + "ms"));
    command.add(own.mount().toString());
    Process process =
        group.start(
            command,
            new ProcessBuilder().redirectOutput(output.toFile()).redirectError(errors.toFile()));
    cleanup.own(() -> Cleanup.terminate(process));
    if (!process.waitFor(seconds + PATIENCE_SECONDS, TimeUnit.SECONDS) || Files.size(output) == 0) {
      throw new IOException("disk gave no report: " + Files.readString(errors).strip());
    }
    return JSON.readTree(output.toFile());
  }

  private static double late(Cluster cluster) throws IOException, InterruptedException {
    double sum = 0;
    for (Member member : cluster.members()) {
      sum += cluster.metric(member, LATE);
    }
    return sum;
  }
}
