package io.etcdprobe.cli.common;

import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.installation.InstallationKind;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.InterfaceReading;
import io.etcdprobe.core.finding.PeersReport;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.look.CertificateFault;
import io.etcdprobe.core.look.Look;
import io.etcdprobe.core.look.Seen;
import io.etcdprobe.core.look.Share;
import io.etcdprobe.fsync.host.facts.Mount;
import io.etcdprobe.fsync.host.facts.TargetInspector;
import io.etcdprobe.fsync.host.look.Processes;
import io.etcdprobe.fsync.host.look.Sockets;
import io.etcdprobe.fsync.host.look.VolumeSearch;
import io.etcdprobe.watch.discovery.LocalEtcd;
import io.etcdprobe.watch.discovery.LocalMachine;
import java.io.IOException;
import java.net.NetworkInterface;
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
 * @param errors what the result quotes from etcd's log
 * @param watch what was measured on this node; null if nothing was
 */
public record NodeLooks(
    LocalMachine machine,
    Installation installation,
    @Nullable LocalEtcd local,
    List<String> errors,
    @Nullable WatchReport watch) {

  /** Matches Go's error for a port that is in use. */
  private static final Pattern BIND = Pattern.compile(":(\\d{1,5}): bind");

  /** The longest search for the processes that own sockets. */
  private static final Duration OWNERS = Duration.ofSeconds(2);

  /** Returns the steps, which must be fitted already. They stay if the thread is interrupted. */
  public List<Step> resolve(List<Step> steps) {
    List<Step> resolved = new ArrayList<>();
    try {
      for (Step step : steps) {
        boolean here = step.node() == null || step.isOn(installation.member());
        resolved.addAll(here ? resolve(step) : List.of(step));
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return steps;
    }
    return resolved.stream().distinct().toList();
  }

  private List<Step> resolve(Step step) throws InterruptedException {
    if (CertificateFault.concern(step)) {
      List<CertificateFault> faults = machine.certificateFaults(installation, local);
      return faults == null ? List.of(step) : CertificateFault.resolve(step, faults);
    }
    Look look = Look.of(step).orElse(null);
    Seen seen =
        look == null
            ? null
            : look == Look.INTERFACE ? interfaceErrors() : machine.look(look, () -> read(look));
    if (look == null || seen == null) {
      return List.of(step);
    }
    List<Step> fix = look.resolve(step, seen);
    return look == Look.MOUNT ? installation.fit(fix) : fix;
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
      case INTERFACE -> interfaceErrors();
      // A container has its own addresses and mounts.
      case ADDRESSES -> installation.kind() == InstallationKind.DOCKER ? null : addresses();
      case MOUNT -> installation.kind() == InstallationKind.DOCKER ? null : mount();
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

  private static Seen addresses() throws IOException {
    List<Share> all =
        NetworkInterface.networkInterfaces()
            .sorted(Comparator.comparingInt(NetworkInterface::getIndex))
            .flatMap(NetworkInterface::inetAddresses)
            .filter(each -> !each.isLoopbackAddress() && !each.isLinkLocalAddress())
            .map(each -> new Share(each.getHostAddress().replaceFirst("%.*", ""), 0, 1))
            .toList();
    return Seen.of(all.stream());
  }

  private @Nullable Seen mount() throws IOException {
    String data = installation.dataDirectory().text();
    Mount mount = data.isEmpty() ? null : new TargetInspector().mountOf(Path.of(data));
    return mount == null
        ? null
        : Seen.of(
            Stream.of(
                new Share(
                    mount.mountPoint().toString(), 0, mount.options().contains("ro") ? 1 : 0)));
  }

  private Optional<Integer> takenPort() {
    return errors.stream()
        .flatMap(each -> BIND.matcher(each).results())
        .map(each -> Integer.valueOf(each.group(1)))
        .findFirst();
  }

  /** The watch has read the interface already. */
  private @Nullable Seen interfaceErrors() {
    return Optional.ofNullable(watch)
        .map(WatchReport::peers)
        .map(PeersReport::device)
        .filter(InterfaceReading::carrier)
        .map(each -> Seen.of(Stream.of(new Share(each.name(), 0, each.errors()))))
        .orElse(null);
  }
}
