package io.etcdprobe.core.attribution.host;

import io.etcdprobe.core.common.storage.Layer;
import io.etcdprobe.core.common.text.Argument.Trusted;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Contributor;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where the load of another process can be limited.
 *
 * @param unit the systemd unit that is its cgroup; null if there is none
 * @param directory the cgroup's directory in cgroup v2; null with cgroup v1
 * @param disks the devices on which a limit protects etcd; empty if it would not
 */
public record Throttle(@Nullable String unit, @Nullable String directory, List<Layer> disks) {

  /** Matches the processes and kernel threads that a node or its control plane needs. */
  private static final Pattern ESSENTIAL =
      Pattern.compile(
          // The control plane and the runtimes.
          "(etcd|k3s|rke2|k0s|kube|hyperkube|containerd|crio|conmon|docker|runc|patroni"
              // The system.
              + "|systemd|dbus|sshd|rsyslog|auditd|chronyd|ntpd|watchdog|corosync|pacemaker"
              // The path to etcd and the API server.
              + "|haproxy|keepalived|nginx|envoy|coredns|dnsmasq|unbound|NetworkManager|dhclient"
              + "|cilium|calico|flanneld|bird|ovs|ovn|openvpn|charon|tailscaled"
              // The path to the disk.
              + "|multipathd|iscsi|dmeventd|lvm|mdadm|mdmon|drbd|rbd|ceph|gluster|longhorn|rpc[.b]"
              + "|kworker|kswapd|jbd2|xfsaild|btrfs-|md\\d|txg_|z_).*");

  private static final Pattern ESSENTIAL_POD =
      Pattern.compile("(kube-system|openshift-[\\w-]+)/.*");

  private static final int CPU_PERIOD_MICROS = 100_000;

  /** Returns whether a limit must not hit the process or unit with this name. */
  public static boolean isEssential(String name) {
    return ESSENTIAL.matcher(name).matches();
  }

  /**
   * Returns the step that halves a load, unless the node or the cluster needs its source.
   * Priorities and weights do next to nothing for a disk without the bfq scheduler, so it is a hard
   * limit.
   *
   * @param perSecond the load, in bytes per second or CPUs
   */
  Optional<Step> step(Contributor source, double perSecond) {
    if (Stream.of(source.process(), source.unit())
            .anyMatch(name -> name != null && isEssential(name))
        || ESSENTIAL_POD.matcher(Objects.requireNonNullElse(source.pod(), "")).matches()) {
      return Optional.empty();
    }
    Step step =
        Step.of(
            "If %s can run slower, limit it to half of that until the next reboot"
                .formatted(source.name(Step::name)));
    long percent = Math.max(10, Math.round(50 * perSecond));
    long kilobytes = Math.max(100, Math.round(perSecond / 2e5) * 100);
    return switch (source.use()) {
      case CPU ->
          unit != null
              ? setProperty(step, List.of("CPUQuota=" + percent + "%"))
              : write(
                  step,
                  "cpu.max",
                  List.of(percent * CPU_PERIOD_MICROS / 100 + " " + CPU_PERIOD_MICROS));
      case DISK_WRITES -> io(step, "IOWriteBandwidthMax", "wbps", kilobytes);
      case DISK_READS -> io(step, "IOReadBandwidthMax", "rbps", kilobytes);
      case MEMORY, IMAGE_PULL, CONTAINER_REMOVAL -> Optional.empty();
    };
  }

  private Optional<Step> io(Step step, String property, String key, long kilobytes) {
    if (disks.isEmpty()) {
      return Optional.empty();
    }
    return unit != null
        ? setProperty(
            step,
            disks.stream()
                .map(each -> property + "=/dev/" + each.device() + " " + kilobytes + "K")
                .toList())
        : write(
            step,
            "io.max",
            disks.stream()
                .map(each -> each.number() + " " + key + "=" + 1000 * kilobytes)
                .toList());
  }

  private Optional<Step> setProperty(Step empty, List<String> settings) {
    Step step =
        empty
            .words("sudo systemctl set-property --runtime")
            .value(new Trusted(Objects.requireNonNull(unit)));
    for (String setting : settings) {
      step = step.value(new Trusted(setting));
    }
    return Optional.of(step);
  }

  private Optional<Step> write(Step empty, String file, List<String> lines) {
    if (directory == null) {
      return Optional.empty();
    }
    Step step = empty;
    for (String line : lines) {
      step =
          step.words(step.command().isEmpty() ? "echo" : "&& echo")
              .value(new Trusted(line))
              .words("| sudo tee")
              .value(new Trusted(directory + "/" + file));
    }
    return Optional.of(step);
  }
}
