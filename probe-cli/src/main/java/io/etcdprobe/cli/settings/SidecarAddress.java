package io.etcdprobe.cli.settings;

import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.core.watch.sidecar.SidecarVerdict;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.watch.client.http.SidecarHttp;
import io.etcdprobe.watch.client.parse.SourceException;
import java.time.Duration;
import java.util.List;

/** The address of a running sidecar, as {@code --sidecar} gives it. */
public final class SidecarAddress {

  private SidecarAddress() {}

  /**
   * Asks the sidecar for its latest report.
   *
   * @param access certificates and user for the sidecar
   * @param oldest age of a report that still counts
   * @param inspect whether the sidecar should take new readings for its next reports
   * @throws ProbeException if it gives none
   */
  public static SidecarVerdict ask(
      String address, AccessOptions access, Duration oldest, boolean inspect)
      throws UsageException, ProbeException, InterruptedException {
    try {
      return SidecarHttp.lastVerdict(
          access.credentials(),
          Endpoints.parse(List.of(address), access.impliesTls()).getFirst(),
          access.timeout(),
          oldest,
          inspect);
    } catch (UsageException refused) {
      throw new UsageException("--sidecar: " + refused.getMessage());
    } catch (SourceException silent) {
      throw new ProbeException(String.valueOf(silent.getMessage()), silent);
    }
  }
}
