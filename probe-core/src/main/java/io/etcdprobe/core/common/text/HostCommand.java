package io.etcdprobe.core.common.text;

import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The commands of other programs that advice can contain, apart from those that depend on the
 * installation and some in {@code messages.txt}. A test runs each one. A word in capitals is for
 * the user to fill in, and some commands get a last argument from the rule. Code finds the step of
 * a command by its {@link Step#origin}.
 */
public enum HostCommand {
  KERNEL_ERRORS("sudo dmesg --level err,warn | tail"),
  OOM_KILLS("sudo dmesg | grep -i oom"),
  FREE_SPACE("df -h"),
  FREE_INODES("df -i"),
  FREE_SPACE_AND_INODES("sudo df -h DATA_DIR; sudo df -i DATA_DIR"),
  FILE_ACCESS("namei -l FILE"),
  CHANGE_DATA_OWNER("sudo chown -R USER: DATA_DIR"),
  FAIL_RAID_DISK("sudo mdadm /dev/ARRAY --fail"),
  LIMIT_RAID_SYNC("echo SPEED | sudo tee /sys/block/ARRAY/md/sync_speed_max"),
  LOGICAL_VOLUMES("sudo lvs"),
  VOLUME_HEALTH("sudo lvs -a -o name,devices,health_status"),
  EXTEND_POOL("sudo lvextend -L +SIZEg"),
  EXTEND_POOL_METADATA("sudo lvextend --poolmetadatasize +SIZEm"),
  RESUME_DEVICE("sudo dmsetup resume"),
  REFRESH_VOLUME("sudo lvchange --refresh"),
  DEVICE_TABLES("sudo dmsetup info -c -o name,tables_loaded"),
  SWAP_OFF("sudo swapoff -a"),
  ZFS_SYNC("sudo zfs set sync=standard DATASET"),
  THAW_FILE_SYSTEM("sudo fsfreeze --unfreeze"),
  UNMOUNT("sudo umount MOUNT_POINT"),
  UNMOUNT_AND_CHECK("sudo umount MOUNT_POINT && sudo e2fsck -p DEVICE"),
  MOUNT("sudo mount DEVICE MOUNT_POINT"),
  DATA_MOUNT("findmnt -T DATA_DIR"),
  MOUNT_OPTIONS("findmnt -o TARGET,OPTIONS -T DATA_DIR"),
  REMOUNT_WRITABLE("sudo mount -o remount,rw \"$( findmnt -fno TARGET -T DATA_DIR )\""),
  END_FSTRIM("sudo pkill -x fstrim"),
  CPU_USERS("ps -eo pcpu,pid,comm --sort=-pcpu | head"),
  MEMORY_USERS("ps -eo rss,pid,comm --sort=-rss | head"),
  ETCD_PROCESSES("pgrep -a etcd"),
  RESUME_PROCESS("sudo kill -CONT"),
  TIMERS("systemctl list-timers"),
  BOOTS("journalctl --list-boots"),
  TIME_STATUS("timedatectl"),
  TIME_SYNC("sudo timedatectl set-ntp true"),
  INTERFACES("ip link"),
  ADDRESSES("ip -brief address"),
  INTERFACE_ERRORS("ip -s link"),
  LINK_CHANGES("ip monitor link route"),
  BLACKHOLE_ROUTES("ip route show table all type blackhole"),
  REMOVE_ROUTE("sudo ip route del SUBNET dev INTERFACE"),
  CLEAR_CACHED_MTU("sudo ip route flush cache"),
  MTU_PROBING("sudo sysctl -w net.ipv4.tcp_mtu_probing=1"),
  SET_SYSCTL("sudo sysctl -w"),
  HOST_DROPS("cat /proc/net/softnet_stat"),
  CONNECTION_RATES("sudo ss -tinp"),
  CONNECTIONS("sudo ss -tnp"),
  SEND_QUEUES("sudo ss -tnpo"),
  CONNECTION_DETAILS("ss -ti"),
  CLOSE_PEER_CONNECTIONS("sudo ss -K state established '( sport = :2380 or dport = :2380 )'"),
  LISTENERS("sudo ss -ltnp"),
  LOOK_UP_NAME("getent hosts NAME"),
  PEER_MEMBERS("curl PEER_URL/members"),
  CERTIFICATE_DETAILS("openssl x509 -noout -text -in FILE"),

  CERTIFICATE_NAMES("openssl x509 -noout -ext subjectAltName -in FILE"),
  CERTIFICATE_USAGES("openssl x509 -noout -ext extendedKeyUsage -in FILE"),
  GATEWAY_USAGES("openssl x509 -noout -ext extendedKeyUsage -in FILE"),
  CERTIFICATE_ISSUER("openssl verify -CAfile CA_FILE FILE"),
  KEY_PAIR("openssl x509 -noout -pubkey -in FILE; openssl pkey -pubout -in KEY"),
  V2_STORE("sudo etcdutl check v2store --data-dir DATA_DIR");

  private static final List<HostCommand> ALL = List.of(values());

  @SuppressWarnings("ImmutableEnumChecker") // The list is unmodifiable.
  private final List<String> words;

  HostCommand(String line) {
    words = Step.split(line).toList();
  }

  List<String> words() {
    return words;
  }

  /** Returns the entry with these words, apart from sudo and filled-in words, or else null. */
  static @Nullable HostCommand of(List<String> command) {
    List<String> given = withoutSudo(command);
    return given.isEmpty()
        ? null
        : ALL.stream().filter(each -> each.matches(given)).findFirst().orElse(null);
  }

  private boolean matches(List<String> given) {
    if (!words.contains(given.getFirst())) {
      return false;
    }
    List<String> own = withoutSudo(words);
    return own.size() == given.size()
        && IntStream.range(0, own.size())
            .allMatch(i -> own.get(i).equals(given.get(i)) || own.get(i).matches("[A-Z_]{3,}:?"));
  }

  private static List<String> withoutSudo(List<String> command) {
    return command.stream().filter(word -> !word.equals("sudo")).toList();
  }
}
