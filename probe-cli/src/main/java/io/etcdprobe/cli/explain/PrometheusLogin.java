package io.etcdprobe.cli.explain;

import io.etcdprobe.cli.common.DurationText;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.settings.AccessOptions;
import io.etcdprobe.cli.settings.PrometheusOptions;
import io.etcdprobe.logs.metrics.PrometheusServer;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.client.access.AccessException;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The connection options of {@code explain}, which has no other server than Prometheus. */
final class PrometheusLogin {

  @Option(
      names = "--cacert",
      paramLabel = "FILE",
      description = "CA certificate to verify the server (PEM)")
  private @Nullable Path trustedCa;

  @Option(names = "--cert", paramLabel = "FILE", description = "client certificate (PEM)")
  private @Nullable Path certificate;

  @Option(names = "--key", paramLabel = "FILE", description = "client key (PEM)")
  private @Nullable Path key;

  @Option(names = AccessOptions.INSECURE, description = "accept any server certificate (not safe)")
  private boolean insecure;

  @Option(names = "--user", paramLabel = "NAME", description = "user name")
  private @Nullable String user;

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description = "file with the password in its first line")
  private @Nullable Path passwordFile;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = DurationText.class,
      defaultValue = "60s",
      description = "timeout of each request (default: ${DEFAULT-VALUE})")
  private Duration timeout = PrometheusOptions.TIMEOUT;

  PrometheusServer server(PrometheusOptions prometheus) throws UsageException, AccessException {
    return prometheus.server(
        new Access(trustedCa, certificate, key, null, user, null, passwordFile), insecure, timeout);
  }
}
