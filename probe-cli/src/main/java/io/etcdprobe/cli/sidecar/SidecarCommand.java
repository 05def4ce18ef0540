package io.etcdprobe.cli.sidecar;

import io.etcdprobe.cli.common.CarrierWatchdog;
import io.etcdprobe.cli.common.ExitStatus;
import io.etcdprobe.cli.common.FaultsException;
import io.etcdprobe.cli.common.LibraryLogs;
import io.etcdprobe.cli.common.ProbeCommand;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.settings.Secrets;
import io.etcdprobe.cli.settings.Setting;
import io.etcdprobe.cli.settings.SettingOptions;
import io.etcdprobe.cli.settings.Settings;
import io.etcdprobe.cli.settings.SidecarOptions;
import io.etcdprobe.core.common.text.OneLine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code etcd-probe sidecar}: runs beside a member and reports to Prometheus and people. */
@Command(
    name = "sidecar",
    description = {
      "Runs beside an etcd member: watches the cluster, writes to the disk at a low rate, and"
          + " serves metrics and a status page. With --fleet it runs anywhere and watches many"
          + " clusters.",
      "",
      "SIGHUP reads the configuration again; SIGTERM ends it.",
      ""
    },
    footer = {
      "",
      "Each option is also a key of the file (--probe-interval: interval below probe) and an"
          + " environment variable (ETCD_PROBE_PROBE_INTERVAL; for the file itself"
          + " ETCD_PROBE_CONFIG). The first of these that is set counts: option, variable, file,"
          + " etcdctl's variable (ETCDCTL_ENDPOINTS, ETCDCTL_CACERT, ETCDCTL_CERT, ETCDCTL_KEY,"
          + " ETCDCTL_USER, ETCDCTL_PASSWORD), default."
    },
    exitCodeList = {
      "0:ended by SIGTERM or SIGINT; with --check-config: the configuration is valid",
      "3:an error in the configuration or a key, or a port in use",
      "75:temporary failure, for example too few threads; start it again"
    })
public final class SidecarCommand extends ProbeCommand {

  @Spec private CommandSpec spec;

  @Option(names = "--config", paramLabel = "FILE", description = "YAML file with the keys below")
  private @Nullable Path config;

  @Option(
      names = "--check-config",
      description = "print each setting and its origin, or a line for each fault, and end")
  private boolean checkConfig;

  @Mixin private final SettingOptions settings = SettingOptions.overriding();

  /** Known only so that it can be refused without repeating the value. */
  @Option(
      names = {"--password", "--pass", "--token"},
      arity = "0..1",
      fallbackValue = "",
      hidden = true)
  private @Nullable String secret;

  @Override
  public Integer call() throws Exception {
    LibraryLogs.silence();
    CarrierWatchdog.start();
    if (secret != null) {
      throw new UsageException("--password: " + Secrets.ADVICE);
    }
    Map<Setting<?>, String> given = settings.given();
    Sidecar.Configuration source = () -> Settings.of(config, System.getenv(), given);
    if (checkConfig) {
      return check(source);
    }
    awaitConfiguration();
    try {
      if (SidecarOptions.of(source.read()).fleet().clusters() == null) {
        try (Sidecar sidecar = Sidecar.open(source)) {
          sidecar.run();
        }
      } else {
        try (FleetSidecar fleet = FleetSidecar.open(source)) {
          fleet.run();
        }
      }
    } catch (FaultsException refused) {
      throw new UsageException(String.valueOf(refused.getMessage()));
    }
    return ExitStatus.OK;
  }

  /** Waits for the configuration file, which may be on a volume that is mounted later. */
  private void awaitConfiguration() throws InterruptedException {
    Path file = Settings.file(config, System.getenv());
    for (boolean logged = false; file != null && Files.notExists(file); logged = true) {
      if (!logged) {
        logChanges(List.of(file + " does not exist; waiting for it"));
      }
      TimeUnit.SECONDS.sleep(1);
    }
  }

  private int check(Sidecar.Configuration source) {
    try {
      Settings read = source.read();
      SidecarComponents.check(SidecarOptions.of(read));
      spec.commandLine().getOut().print(read.effective());
      spec.commandLine().getOut().flush();
      return ExitStatus.OK;
    } catch (FaultsException refused) {
      return logChanges(refused.faults());
    } catch (UsageException refused) {
      return logChanges(List.of(String.valueOf(refused.getMessage())));
    }
  }

  private int logChanges(List<String> faults) {
    for (String fault : faults) {
      spec.commandLine().getErr().println("etcd-probe: " + OneLine.of(fault));
    }
    return ExitStatus.UNKNOWN;
  }
}
