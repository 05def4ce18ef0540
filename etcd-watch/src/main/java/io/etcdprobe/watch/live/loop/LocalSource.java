package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.sidecar.DiskProbeReport;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.sidecar.TcpConnection;
import io.etcdprobe.core.watch.window.ProbeDelay;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/** Readings of the local member's machine. The local member is that of the first endpoint. */
public interface LocalSource {

  /** The kernel's figures of the TCP connections in this network namespace. */
  @FunctionalInterface
  interface Connections {

    /**
     * The sockets that have one of the ports at either end. Never blocks.
     *
     * @param ports at most 64
     * @throws IOException if they are unavailable, with the reason
     */
    List<TcpConnection> read(Set<Integer> ports) throws IOException;
  }

  /** The connections on this machine. */
  Connections connections();

  /** Reads the machine now. Fast, but may block on a hanging file system. */
  ReadResult<HostReading> host();

  /** The low-rate probe's report. Never blocks. */
  DiskProbeReport probe();

  /** Returns the recent delays of this process, oldest first. Never blocks. */
  List<ProbeDelay> probeDelays();
}
