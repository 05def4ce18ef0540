package io.etcdprobe.cli.watch;

import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.settings.AccessOptions;
import io.etcdprobe.cli.settings.SidecarAddress;
import io.etcdprobe.core.watch.sidecar.SidecarVerdict;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.watch.client.http.SidecarHttp;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The sidecar whose last verdict takes the place of a watch of our own. */
final class SidecarOption {

  /** The other options are for a watch of our own. */
  private static final Set<String> WITH_IT =
      Set.of(
          "--sidecar",
          "--once",
          "--local",
          "--format",
          "--no-color",
          "--cacert",
          "--cert",
          "--key",
          "--server-name",
          "--user",
          "--password-file",
          "--timeout");

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = "--sidecar",
      paramLabel = "URL",
      description =
          "with --once: print the latest report of the sidecar at this address"
              + " (http://127.0.0.1:9579) instead; certificates and user are then for the sidecar")
  private @Nullable String address;

  boolean given() {
    return address != null;
  }

  /** Asks for the verdict. */
  SidecarVerdict ask(AccessOptions access)
      throws UsageException, ProbeException, InterruptedException {
    for (OptionSpec other : command.commandLine().getParseResult().matchedOptions()) {
      if (!WITH_IT.contains(other.longestName())) {
        throw new UsageException(
            other.longestName()
                + " and --sidecar: the sidecar has watched already, by its own settings; leave out "
                + other.longestName());
      }
    }
    return SidecarAddress.ask(String.valueOf(address), access, SidecarHttp.OLDEST, false);
  }
}
