package io.etcdprobe.fsync.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.watch.sidecar.Bond;
import io.etcdprobe.core.watch.sidecar.TableReading;
import io.etcdprobe.core.watch.sidecar.TableReading.Kind;
import io.etcdprobe.fsync.host.facts.ProcFs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TablesAndBondsTest {

  @TempDir Path root;

  private void write(String path, String text) throws IOException {
    Path file = root.resolve(path);
    Files.createDirectories(file.resolveSibling(""));
    Files.writeString(file, text + "\n");
  }

  @Test
  void readsTheTablesThatHaveALimit() throws IOException {
    write("sys/net/netfilter/nf_conntrack_max", "512");
    write("sys/net/netfilter/nf_conntrack_count", "512");
    write("net/stat/nf_conntrack", "entries drop early_drop\n0200 0010 07\n0200 000a 07");
    write("sys/net/ipv4/neigh/default/gc_thresh3", "1024");
    write("net/stat/arp_cache", "entries allocs table_fulls\n0400 01 02\n0400 01 03");
    write("sys/net/ipv4/tcp_mem", "300\t400\t600");
    write("net/sockstat", "sockets: used 9\nTCP: inuse 4 alloc 5 mem 12\nUDP: inuse 0 mem 99");
    write("sys/fs/file-max", Long.toString(Long.MAX_VALUE));
    write("sys/fs/file-nr", "1161\t0\t" + Long.MAX_VALUE);
    write("sys/kernel/pid_max", "32768");
    write("loadavg", "0.1 0.2 0.3 2/1431 9999");

    assertThat(new TableReader(new ProcFs(root)).read(0))
        .containsExactly(
            new TableReading(Kind.CONNTRACK, 512, 512, 26L),
            new TableReading(Kind.NEIGHBORS, 1024, 1024, 5L),
            new TableReading(Kind.TCP_MEMORY, 12, 600, null),
            new TableReading(Kind.PROCESS_IDS, 1431, 32768, null));
  }

  @Test
  void findsOnlyTheBondUnderAnInterface() throws IOException {
    write("bonding_masters", "bond1 bond0");
    write("bond0/bonding/slaves", "eth0 eth1");
    write("bond0/upper_bond0.7/ifindex", "5");
    write("bond0.7/upper_br0/ifindex", "6");
    write("eth0/bonding_slave/mii_status", "up");
    write("eth1/bonding_slave/mii_status", "down");

    assertThat(new Bonds(root).under("br0")).isEqualTo(new Bond("bond0", 2, List.of("eth1")));
    assertThat(new Bonds(root).under("eth5")).isNull();
  }
}
