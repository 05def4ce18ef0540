package io.etcdprobe.fsync.host.supervisor;

import io.etcdprobe.core.check.Supervision.Exit;
import io.etcdprobe.core.check.Supervision.How;
import io.etcdprobe.core.check.Supervision.State;
import io.etcdprobe.core.check.Supervision.Unit;
import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.stall.LimitOwner;
import io.etcdprobe.core.common.stall.WaitDetail;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds what the log of etcd's static pod cannot show. It needs neither crictl nor an API server.
 */
public final class Kubelet {

  /**
   * Prints containerd's record of each of the pod's containers (store/container/status.go). An ID
   * has no hyphen, so a container such as etcd-probe is skipped.
   */
  private static final String RECORDS =
      """
      for log in "$1"/log/containers/etcd-*_kube-system_etcd-*.log; do
        id=${log##*_etcd-}
        case $id in *-*) continue ;; esac
        cat "$1/lib/containerd/io.containerd.grpc.v1.cri/containers/${id%.log}/status"; echo
      done\
      """;

  private static final Pattern FINISHED = Pattern.compile("\"FinishedAt\":(\\d{1,10})\\d{9}");
  private static final Pattern LIMIT = Pattern.compile("\"memory_limit_in_bytes\":(\\d{1,18})");

  private Kubelet() {}

  /**
   * Returns the kubelet if it does not run, or else the container if it was last killed for lack of
   * memory, or else null. It returns within a second.
   *
   * @param running whether etcd runs now
   */
  public static @Nullable Unit unit(boolean running) {
    // These files are often on etcd's disk, and a read of our own could keep us from exiting.
    CompletableFuture<String> records = Query.start(records("/var"));
    Unit kubelet = running ? null : Systemd.unit("kubelet.service");
    return kubelet != null && kubelet.state() != State.RUNNING
        ? new Unit(kubelet.name(), kubelet.state(), null, null, List.of(), null)
        : container(records.join(), running);
  }

  static List<String> records(String var) {
    return List.of("sh", "-c", RECORDS, "sh", var);
  }

  static @Nullable Unit container(String records, boolean running) {
    String last =
        records.lines().max(Comparator.comparingLong(each -> number(FINISHED, each))).orElse("");
    if (!last.contains("\"Reason\":\"OOMKilled\"")) {
      return null;
    }
    double bytes = (double) number(LIMIT, last);
    return new Unit(
        "etcd's container",
        running ? State.RUNNING : State.RESTARTING,
        new Exit(How.OUT_OF_MEMORY, "", 1, Instant.ofEpochSecond(number(FINISHED, last))),
        bytes == 0
            ? null
            : new WaitDetail("", ValueText.bytes(bytes), "")
                .with(LimitOwner.of(LimitOwner.Kind.POD, "")),
        List.of(),
        null);
  }

  private static long number(Pattern field, String record) {
    Matcher value = field.matcher(record);
    return value.find() ? Long.parseLong(value.group(1)) : 0;
  }
}
