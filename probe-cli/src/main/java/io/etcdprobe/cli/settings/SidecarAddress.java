package io.etcdprobe.cli.settings;

import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.sidecar.SidecarVerdict;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.access.Credentials;
import io.etcdprobe.watch.client.access.NameService;
import io.etcdprobe.watch.client.http.SidecarHttp;
import io.etcdprobe.watch.client.parse.SourceException;
import io.etcdprobe.watch.discovery.LocalMachine;
import io.etcdprobe.watch.trace.Input;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Queries a running sidecar at the address given with {@code --sidecar}. */
public final class SidecarAddress {

  /** A week is about a hundred times larger than a report. */
  private static final Duration HISTORY_TIMEOUT = Duration.ofSeconds(10);

  private static final Input<SidecarVerdict> VERDICT =
      Input.of("report of sidecar", SidecarVerdict.class).as(Input.Role.STEP);

  private static final Input<HistoryOption.Found> HISTORY =
      Input.of("history of sidecar", HistoryOption.Found.class);

  private static final Path STATE_DIRECTORY = Path.of("/var/lib/etcd-probe");

  private SidecarAddress() {}

  /**
   * Requests the sidecar's latest report.
   *
   * @param access the certificates and user for the sidecar
   * @param maxAge the maximum age of an acceptable report
   * @param inspect whether to ask the sidecar to refresh the data that {@code can-stop} needs. The
   *     new data appears only in later reports
   * @throws ProbeException if the sidecar returns no report
   */
  public static SidecarVerdict ask(
      String address, AccessOptions access, Duration maxAge, boolean inspect)
      throws UsageException, ProbeException, InterruptedException {
    Credentials credentials;
    URI url;
    try {
      credentials = access.credentials();
      url = url(address, access);
    } catch (UsageException refused) {
      throw new UsageException("--sidecar: " + refused.getMessage());
    }
    return access
        .inputs()
        .request(
            VERDICT,
            () -> {
              try {
                return SidecarHttp.lastVerdict(
                    credentials,
                    names(credentials, url, access),
                    url,
                    access.timeout(),
                    maxAge,
                    inspect);
              } catch (SourceException silent) {
                throw new ProbeException(String.valueOf(silent.getMessage()), silent);
              }
            });
  }

  /** Returns the URL of the sidecar's status page, without a final slash. */
  public static URI url(String address, AccessOptions access) throws UsageException {
    return Endpoints.parse(List.of(address), access.impliesTls()).getFirst();
  }

  /** Requests the sidecar's history. A failed request is a problem in the result. */
  public static HistoryOption.Reading history(String address, AccessOptions access)
      throws UsageException, ProbeException {
    Credentials credentials = access.credentials();
    URI url = url(address, access);
    Duration timeout = Collections.max(List.of(access.timeout(), HISTORY_TIMEOUT));
    return now ->
        access
            .inputs()
            .read(
                HISTORY,
                () -> {
                  try {
                    History week =
                        SidecarHttp.history(
                            credentials, names(credentials, url, access), url, timeout);
                    return new HistoryOption.Found(week.at(now), null);
                  } catch (SourceException failed) {
                    return new HistoryOption.Found(
                        History.empty(now),
                        "cannot get the sidecar's history: " + failed.getMessage());
                  }
                });
  }

  /**
   * Checks a local server's owner, unless its certificate proves who it is. Any user can take a
   * free port.
   */
  private static NameService names(Credentials credentials, URI url, AccessOptions access) {
    return ClientUrl.of(url).secure() && credentials.access().verifiesServer()
        ? NameService.SYSTEM
        : byOwner(access.machine());
  }

  /**
   * Returns a name service that trusts a server on this machine only if its owner may run the
   * sidecar.
   */
  public static NameService byOwner(LocalMachine machine) {
    return new NameService() {
      @Override
      public List<InetAddress> addresses(String host) throws UnknownHostException {
        return SYSTEM.addresses(host);
      }

      @Override
      public @Nullable String distrust(Socket connection, long nanos) throws InterruptedException {
        return machine.finder().distrust(connection, nanos, STATE_DIRECTORY);
      }
    };
  }
}
