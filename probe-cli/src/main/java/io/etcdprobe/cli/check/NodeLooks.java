package io.etcdprobe.cli.check;

import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.core.check.Topic;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.InterfaceReading;
import io.etcdprobe.core.finding.PeersReport;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.look.Look;
import io.etcdprobe.core.look.Seen;
import io.etcdprobe.core.look.Share;
import io.etcdprobe.fsync.host.look.Processes;
import io.etcdprobe.fsync.host.look.Sockets;
import io.etcdprobe.fsync.host.look.VolumeSearch;
import io.etcdprobe.watch.discovery.LocalEtcd;
import io.etcdprobe.watch.discovery.LocalMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Does the steps of a result that only look at this node, and puts the fix in their place.
 *
 * @param local this node's member; null if it has never stored anything
 */
record NodeLooks(
    CheckReport report,
    LocalMachine machine,
    Installation installation,
    @Nullable LocalEtcd local) {

  /** Matches Go's error for a port that is in use. */
  private static final Pattern BIND = Pattern.compile(":(\\d{1,5}): bind");

  /** The longest search for the processes that own sockets. */
  private static final Duration OWNERS = Duration.ofSeconds(2);

  CheckReport resolve() throws InterruptedException {
    List<Step> steps = new ArrayList<>();
    for (Step step : report.next()) {
      boolean here = step.node() == null || step.isOn(installation.member());
      Look look = here ? Look.of(step).orElse(null) : null;
      Seen seen =
          look == null
              ? null
              : look == Look.INTERFACE ? errors() : machine.look(look, () -> read(look));
      steps.addAll(look == null || seen == null ? List.of(step) : look.resolve(step, seen));
    }
    return report.withNext(steps.stream().distinct().toList());
  }

  private @Nullable Seen read(Look look) throws IOException, InterruptedException {
    Processes processes = Processes.SYSTEM;
    int port = local == null ? -1 : local.endpoint().getPort();
    return switch (look) {
      case SPACE, INODES -> volume(look == Look.INODES);
      case CPU -> processes.busiest();
      case MEMORY -> processes.largest();
      case ETCD_PROCESSES -> processes.named("etcd");
      case CONNECTIONS -> new Sockets(processes, OWNERS).connections(port);
      case SEND_QUEUES -> new Sockets(processes, OWNERS).sendQueues(port);
      case LISTENER -> takenPort().map(new Sockets(processes, OWNERS)::listener).orElse(null);
      case INTERFACE -> errors();
    };
  }

  /** Searches the fuller one if the WAL has a volume of its own. */
  private @Nullable Seen volume(boolean countsFiles) throws IOException, InterruptedException {
    Path directory =
        Stream.ofNullable(local)
            .flatMap(each ->
                Stream.concat(
                    Stream.ofNullable(each.dataDirectory()),
                    Stream.ofNullable(each.usableWalDirectory())))
            .filter(each -> each.toFile().exists())
            .min(Comparator.comparingLong(each -> each.toFile().getUsableSpace()))
            .orElse(null);
    return directory == null ? null : VolumeSearch.of(directory, countsFiles);
  }

  private Optional<Integer> takenPort() {
    return report.items().stream()
        .filter(each -> each.topic() == Topic.LOG)
        .flatMap(each -> BIND.matcher(each.text()).results())
        .map(each -> Integer.valueOf(each.group(1)))
        .findFirst();
  }

  /** The watch has read the interface already. */
  private @Nullable Seen errors() {
    return Optional.ofNullable(report.watch())
        .map(WatchReport::peers)
        .map(PeersReport::device)
        .filter(InterfaceReading::carrier)
        .map(each -> Seen.of(Stream.of(new Share(each.name(), 0, each.errors()))))
        .orElse(null);
  }
}
