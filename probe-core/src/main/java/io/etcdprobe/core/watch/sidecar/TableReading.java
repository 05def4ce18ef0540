package io.etcdprobe.core.watch.sidecar;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.text.Argument;
import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Step;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How full one of the kernel's tables is. All programs of a node share it.
 *
 * @param kind which table it is
 * @param used the entries in use, or the pages for TCP's memory
 * @param limit the most that the kernel allows, above 0
 * @param refusals how often the kernel has refused an entry since the boot; null if unknown
 */
public record TableReading(Kind kind, long used, long limit, @Nullable Long refusals) {

  /** The highest value that kernel.pid_max accepts. */
  private static final long MOST_PROCESS_IDS = 1 << 22;

  /** The tables. Each has the setting for its limit, and a value that is usual on large nodes. */
  public enum Kind implements Keyed {
    /** The connections that netfilter tracks. */
    CONNTRACK("the conntrack table", "net.netfilter.nf_conntrack_max", 1 << 18),
    /** The ARP cache. */
    NEIGHBORS("the neighbor table", "net.ipv4.neigh.default.gc_thresh3", 1 << 13),
    /** The same for IPv6. */
    NEIGHBORS_IPV6("the IPv6 neighbor table", "net.ipv6.neigh.default.gc_thresh3", 1 << 13),
    /** The buffers of all TCP sockets. */
    TCP_MEMORY("TCP's memory", "net.ipv4.tcp_mem", 3 << 16),
    /** The open files of all processes. */
    FILES("the table of open files", "fs.file-max", 1 << 20),
    /** The processes and threads. */
    PROCESS_IDS("the table of process IDs", "kernel.pid_max", MOST_PROCESS_IDS);

    private final String text;
    private final String setting;
    private final long roomy;

    Kind(String text, String setting, long roomy) {
      this.text = text;
      this.setting = setting;
      this.roomy = roomy;
    }

    /** Returns a noun phrase, such as "the conntrack table". */
    public String text() {
      return text;
    }

    /** Returns the name of the sysctl that sets the limit. */
    public String setting() {
      return setting;
    }

    /** Returns whether the kernel drops packets while the table is full. */
    public boolean dropsPackets() {
      return this != FILES && this != PROCESS_IDS;
    }

    /** Returns whether entries can exceed the limit without harm, as permanent neighbors do. */
    public boolean overcounts() {
      return this == NEIGHBORS || this == NEIGHBORS_IPV6;
    }

    /** Returns a clause that says what happens while the table is full. */
    public String effect() {
      return switch (this) {
        case CONNTRACK -> "the kernel drops new connections";
        case NEIGHBORS, NEIGHBORS_IPV6 -> "the kernel drops packets, even to local addresses";
        case TCP_MEMORY -> "the kernel drops packets of large requests";
        case FILES -> "only root can open files and connections";
        case PROCESS_IDS -> "etcd exits when it needs another thread";
      };
    }
  }

  /** Returns whether less than half is used. Such a table is not judged, and is read less often. */
  public boolean roomy() {
    return used < limit / 2;
  }

  /** Returns the steps that raise the limit, now and after a reboot. */
  public List<Step> steps() {
    long higher = Math.max(kind.roomy, 2 * Math.max(used, limit));
    if (kind == Kind.PROCESS_IDS && limit >= MOST_PROCESS_IDS) {
      return List.of(Step.of("Restart the program that leaks threads or processes."));
    }
    List<String> settings =
        switch (kind) {
          // Above gc_thresh2, the kernel discards entries after 5s.
          case NEIGHBORS, NEIGHBORS_IPV6 ->
              List.of(
                  kind.setting.replace("thresh3", "thresh2") + "=" + higher / 2,
                  kind.setting + "=" + higher);
          // These are the kernel's own proportions (net/ipv4/tcp.c, tcp_init_mem).
          case TCP_MEMORY ->
              List.of(kind.setting + "=" + higher / 2 + " " + higher / 3 * 2 + " " + higher);
          case PROCESS_IDS -> List.of(kind.setting + "=" + MOST_PROCESS_IDS);
          case CONNTRACK, FILES -> List.of(kind.setting + "=" + higher);
        };
    Step raise = Step.run("Raise the limit, also for the next boot", HostCommand.SET_SYSCTL);
    for (String setting : settings) {
      raise = raise.value(new Argument.Trusted(setting));
    }
    // The files apply in the order of their names, and /etc/sysctl.conf counts as 99-sysctl.conf.
    raise =
        raise
            .words("| sudo tee")
            .value(new Argument.Trusted("/etc/sysctl.d/zz-" + kind.key() + ".conf"));
    // At boot, the setting exists only if its module is loaded first.
    return kind == Kind.CONNTRACK
        ? List.of(
            raise.words("&& echo nf_conntrack | sudo tee /etc/modules-load.d/zz-conntrack.conf"),
            Step.of("kube-proxy resets it when it starts, so raise its conntrack.min too."))
        : List.of(raise);
  }
}
