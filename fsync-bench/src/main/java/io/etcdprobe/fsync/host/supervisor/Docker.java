package io.etcdprobe.fsync.host.supervisor;

import io.etcdprobe.core.check.Supervision.Exit;
import io.etcdprobe.core.check.Supervision.How;
import io.etcdprobe.core.check.Supervision.State;
import io.etcdprobe.core.check.Supervision.Unit;
import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.stall.LimitOwner;
import io.etcdprobe.core.common.stall.WaitDetail;
import io.etcdprobe.fsync.host.facts.ProcFs;
import io.etcdprobe.fsync.host.noise.HostTotals;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Asks Docker about etcd's container. Each method returns within a second. */
public final class Docker {

  private static final Pattern ETCD =
      Pattern.compile("(?m)^(?!k8s_)(\\w[\\w.-]*) \"(?:\\S*/)?etcd[ \"]");
  private static final String FORMAT =
      "{{.State.OOMKilled}} {{.State.Status}} {{.State.FinishedAt}} {{.HostConfig.Memory}}";
  private static final Pattern OUT_OF_MEMORY =
      Pattern.compile("true (exited|restarting) (\\d{4}-[\\dT:.-]+Z) (\\d{1,18})\n");
  private static final long LEAST_MEMORY = 512 << 20;

  private Docker() {}

  /** Returns the name of the newest container in which etcd has exited. */
  public static Optional<String> exited() {
    String all =
        ask(
            "ps",
            "--no-trunc",
            "--filter=status=exited",
            "--filter=status=restarting",
            "--format={{.Names}} {{.Command}}");
    return ETCD.matcher(all).results().map(each -> each.group(1)).findFirst();
  }

  /** Returns a container that was killed for lack of memory, which its log cannot show, or null. */
  public static @Nullable Unit unit(String container) {
    return unit(container, ask("inspect", "--format=" + FORMAT, container));
  }

  static @Nullable Unit unit(String container, String inspected) {
    Matcher state = OUT_OF_MEMORY.matcher(inspected);
    if (!state.matches()) {
      return null;
    }
    long bytes = Long.parseLong(state.group(3));
    return new Unit(
        "etcd's container",
        state.group(1).equals("exited") ? State.STOPPED : State.RESTARTING,
        new Exit(How.OUT_OF_MEMORY, "", 1, Instant.parse(state.group(2))),
        bytes == 0
            ? null
            : new WaitDetail("", ValueText.bytes((double) bytes), "")
                .with(moreMemory(container, bytes)),
        List.of(),
        null);
  }

  private static String ask(String... arguments) {
    // A request to its socket would start a daemon that someone has stopped.
    return Files.exists(Path.of("/run/docker.pid"))
        ? Query.start(Stream.concat(Stream.of("docker"), Stream.of(arguments)).toList()).join()
        : "";
  }

  /** Docker can raise a limit, but it ignores a request to remove one. */
  static LimitOwner moreCpu(String container) {
    return owner(container, "cpus=" + HostTotals.cpuCount(ProcFs.SYSTEM.cpu()));
  }

  static LimitOwner moreMemory(String container, long bytes) {
    long mebibytes = Math.max(LEAST_MEMORY, 2 * bytes) >> 20;
    return owner(container, "memory=" + mebibytes + "m", "memory-swap=" + 2 * mebibytes + "m");
  }

  static LimitOwner moreWeight(String container) {
    return owner(container, "cpu-shares=10240");
  }

  private static LimitOwner owner(String container, String... options) {
    return new LimitOwner(LimitOwner.Kind.DOCKER, container, List.of(options), List.of());
  }
}
