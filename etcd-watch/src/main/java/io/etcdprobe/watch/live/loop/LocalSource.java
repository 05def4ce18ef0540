package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.sidecar.DiskProbeReport;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.sidecar.TcpConnection;
import io.etcdprobe.core.watch.window.ProbeDelay;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/**
 * Provides readings of the local member's machine. The local member is the one at the first
 * endpoint.
 */
public interface LocalSource {

  /** Provides the kernel's statistics for the TCP connections in this network namespace. */
  @FunctionalInterface
  interface Connections {

    /**
     * Returns the sockets that use one of the given ports at either end. Never blocks.
     *
     * @param ports the ports, at most 64
     * @throws IOException if the statistics are unavailable. The message gives the reason.
     */
    List<TcpConnection> read(Set<Integer> ports) throws IOException;
  }

  /** Returns the source of this machine's TCP connection statistics. */
  Connections connections();

  /** Takes a reading of the machine. This is usually fast, but may block if a file system hangs. */
  ReadResult<HostReading> host();

  /** Returns the report of the low-rate disk probe. Never blocks. */
  DiskProbeReport probe();

  /** Returns the recent scheduling delays of this process, oldest first. Never blocks. */
  List<ProbeDelay> probeDelays();
}
