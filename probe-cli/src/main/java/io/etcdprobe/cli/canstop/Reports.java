package io.etcdprobe.cli.canstop;

import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.settings.AccessOptions;
import io.etcdprobe.cli.settings.SidecarAddress;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.sidecar.SidecarVerdict;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.watch.live.loop.Watch;
import java.net.URI;
import java.time.Duration;

/** The reports that {@code can-stop} answers from: those of its own watch, or a sidecar's. */
interface Reports {

  /**
   * Returns the latest report, and has new readings taken for the next ones.
   *
   * @throws ProbeException if there is none
   */
  WatchReport next() throws UsageException, ProbeException, InterruptedException;

  /** Returns the member that the user means by default; empty if it is not known yet. */
  String defaultMember();

  /** Returns whether each member has been asked once, and has responded or failed. */
  boolean ready();

  /** Returns whether the readings cover enough time to show a problem. */
  boolean mature();

  /** The reports of a watch that has just started. */
  final class OfWatch implements Reports {

    /** A watch needs this long if anything is unusual. */
    private static final Duration LOOK = Duration.ofSeconds(10);

    private final Watch watch;
    private final URI endpoint;
    private final LocalSpace space = new LocalSpace();
    private final long began = System.nanoTime();

    /**
     * @param endpoint of the default member
     */
    OfWatch(Watch watch, URI endpoint) {
      this.watch = watch;
      this.endpoint = endpoint;
    }

    @Override
    public WatchReport next() {
      watch.inspect();
      return space.complete(watch.judge());
    }

    @Override
    public String defaultMember() {
      return endpoint.toString();
    }

    @Override
    public boolean ready() {
      return watch.ready();
    }

    @Override
    public boolean mature() {
      return System.nanoTime() - began >= LOOK.toNanos() || watch.settled(LOOK);
    }
  }

  /** The reports of a running sidecar. */
  final class OfSidecar implements Reports {

    /** A sidecar makes a report every second or two. */
    private static final Duration OLDEST = Duration.ofSeconds(5);

    private final String address;
    private final AccessOptions access;
    private String member = "";

    /**
     * @param access the certificates and user for the sidecar
     */
    OfSidecar(String address, AccessOptions access) {
      this.address = address;
      this.access = access;
    }

    @Override
    public WatchReport next() throws UsageException, ProbeException, InterruptedException {
      SidecarVerdict latest = SidecarAddress.ask(address, access, OLDEST, true);
      member = latest.member();
      return latest.watch();
    }

    @Override
    public String defaultMember() {
      return member;
    }

    @Override
    public boolean ready() {
      return true;
    }

    @Override
    public boolean mature() {
      return true;
    }
  }
}
