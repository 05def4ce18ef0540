package io.etcdprobe.lab.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Require;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the unit file under a real systemd that runs as PID 1 in its own namespaces. Its root file
 * system is an in-memory overlay on top of this system's files.
 */
@Nightly
class BootedSystemdIT {

  /**
   * A shell script that boots systemd in new namespaces. It kills systemd when the test steps are
   * done. Its arguments are the etcd-probe installation directory, the unit file and a temporary
   * directory.
   */
  private static final String OUTSIDE =
      """
      set -eu
      groups=$3/groups
      mkdir "$groups" "$3/root"
      mount -t cgroup2 none "$groups"
      group=$groups/etcd-probe-test-$$
      mkdir "$group"
      (
        echo 0 >"$group/cgroup.procs"
        exec unshare --mount --uts --ipc --net --pid --cgroup --fork --propagation=private sh "$3/boot" "$@"
      ) >"$3/booted" 2>&1 &
      pid=$!
      tries=0
      until grep -qs '^done' "$3/said" || [ $tries -ge 900 ]; do
        tries=$((tries + 1))
        sleep 0.1
      done
      kill -KILL $(cat /proc/$pid/task/$pid/children) || true
      wait $pid || true
      cat "$3/booted" "$3/said" "$3/log"
      until find "$group" -depth -type d -exec rmdir {} + 2>/dev/null; do sleep 0.1; done
      """;

  private static final String BOOT =
      """
      set -eu
      home=$1 unit=$2 scratch=$3 root=$3/root layers=$3/layers
      mount --mkdir -t tmpfs none "$layers"
      mkdir "$layers/upper" "$layers/work"
      mount -t overlay none -o "lowerdir=/,upperdir=$layers/upper,workdir=$layers/work" "$root"
      mount -t proc proc "$root/proc"
      mount --bind "$root/proc/sys" "$root/proc/sys"
      mount -o remount,bind,ro "$root/proc/sys"
      mount -t sysfs -o ro sysfs "$root/sys"
      mount -t cgroup2 none "$root/sys/fs/cgroup"
      for folder in dev run tmp opt var/lib mnt etc/systemd/system; do
        mount -t tmpfs -o mode=755 none "$root/$folder"
      done
      for device in null zero full random urandom tty; do
        touch "$root/dev/$device"
        mount --bind "/dev/$device" "$root/dev/$device"
      done
      mkdir "$root/dev/pts" "$root/dev/shm" "$root/dev/mqueue" "$root/dev/hugepages"
      mount -t devpts -o newinstance,ptmxmode=0666 devpts "$root/dev/pts"
      ln -s pts/ptmx "$root/dev/ptmx"
      ln -s /proc/self/fd "$root/dev/fd"
      mkdir -p "$root/opt/etcd-probe" "$root/etc/etcd-probe" "$root/var/lib/etcd"
      cp "$(command -v etcd)" "$root/opt/etcd"
      mount --bind "$home" "$root/opt/etcd-probe"
      mount --bind "$scratch" "$root/mnt"
      cp "${unit%/*}/probe.yaml" "$root/etc/etcd-probe/"
      cd "$root/etc/systemd/system"
      cp "$unit" .
      mkdir etcd-probe.service.d
      cat >etcd-probe.service.d/test.conf <<END
      [Service]
      User=nobody
      Group=
      RestartSec=100ms
      StandardOutput=append:/mnt/log
      StandardError=append:/mnt/log
      END
      cat >steps.service <<END
      [Unit]
      DefaultDependencies=no
      [Service]
      ExecStart=/bin/sh /mnt/steps
      StandardOutput=append:/mnt/said
      StandardError=append:/mnt/said
      END
      printf '[Unit]\\nWants=steps.service\\n' >steps.target
      cd /
      exec env -i container=test PATH="$PATH" setpriv --bounding-set=-sys_time,-sys_module,-sys_boot \\
        chroot "$root" /lib/systemd/systemd --unit=steps.target --log-target=null
      """;

  private static final String STEPS =
      """
      of() { systemctl show -p "$1" --value etcd-probe; }
      runs() { until [ "$(grep -c ': running' /mnt/log)" -ge "$1" ]; do sleep 0.1; done; }
      start_etcd() {
        mount -t tmpfs -o mode=700,uid=65534 volume /var/lib/etcd
        setpriv --reuid=65534 --regid=65534 --clear-groups /opt/etcd --data-dir /var/lib/etcd >/dev/null 2>&1 &
      }
      ip link set lo up
      # systemd does this itself when it is not in a container.
      mount --make-rshared /
      start_etcd
      systemctl start etcd-probe
      runs 1
      touch "/proc/$(of MainPID)/root/var/new" || echo "it cannot write elsewhere"
      kill $!
      until [ "$(ls -A /var/lib/etcd)" = member ] && umount /var/lib/etcd; do sleep 0.1; done
      grep ' volume ' "/proc/$(of MainPID)/mountinfo" || echo "the volume is free"
      start_etcd
      runs 2
      systemctl restart etcd-probe
      systemctl reload etcd-probe
      runs 3
      echo "after an early reload it is $(of ActiveState)"
      systemctl stop etcd-probe
      sleep 1
      echo "after a stop it is $(of ActiveState)"

      echo "no-such-key: 1" >>/etc/etcd-probe/probe.yaml
      systemctl start etcd-probe
      until [ "$(of ActiveState)" = failed ]; do sleep 0.1; done
      sleep 1
      echo "after status $(of ExecMainStatus) it is $(of ActiveState)"
      echo done
      """;

  @Test
  void serviceReleasesEtcdsVolumeSurvivesEarlyReloadAndStaysDownOnBadConfig(@TempDir Path scratch)
      throws Exception {
    Require.root();
    Require.programs("systemctl", "unshare", "setpriv", "etcd");
    Files.writeString(scratch.resolve("boot"), BOOT);
    Files.writeString(scratch.resolve("steps"), STEPS);

    Tool.Result result =
        Tool.run(
            "unshare",
            "--mount",
            "--propagation=private",
            "sh",
            "-c",
            OUTSIDE,
            "sh",
            Tool.distribution().toString(),
            Path.of("../examples/systemd/etcd-probe.service").toRealPath().toString(),
            scratch.toString());

    assertThat(result.output())
        .contains("it cannot write elsewhere\n", "the volume is free\n")
        .contains("after an early reload it is active\n")
        .contains("after a stop it is inactive\n")
        .contains("after status 3 it is failed\n");
  }
}
