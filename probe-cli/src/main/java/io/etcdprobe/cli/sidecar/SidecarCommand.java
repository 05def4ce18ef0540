package io.etcdprobe.cli.sidecar;

import io.etcdprobe.cli.common.CommandHelp;
import io.etcdprobe.cli.common.ExitStatus;
import io.etcdprobe.cli.common.FaultsException;
import io.etcdprobe.cli.common.LibraryLogs;
import io.etcdprobe.cli.common.ProbeCommand;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.settings.OutputOptions;
import io.etcdprobe.cli.settings.Setting;
import io.etcdprobe.cli.settings.SettingOptions;
import io.etcdprobe.cli.settings.Settings;
import io.etcdprobe.cli.settings.SidecarOptions;
import io.etcdprobe.cli.settings.TargetFinder;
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

/**
 * Implements {@code etcd-probe sidecar}, which runs next to a member and serves Prometheus metrics
 * and a status page.
 */
@Command(
    name = "sidecar",
    description = {
      "Run next to etcd and serve metrics and a status page.",
      "Watches the cluster and probes the disk at a low rate.",
      "",
      "SIGHUP reloads the configuration, and SIGTERM stops it."
    },
    footer = {
      "Each option is also a key in the file and an environment variable. For example,"
          + " --probe-interval is probe.interval and ETCD_PROBE_PROBE_INTERVAL. ETCD_PROBE_CONFIG"
          + " names the file.",
      "An option overrides a variable, and a variable overrides the file. etcdctl's variables come"
          + " last: ETCDCTL_ENDPOINTS, ETCDCTL_CACERT, ETCDCTL_CERT, ETCDCTL_KEY, ETCDCTL_USER and"
          + " ETCDCTL_PASSWORD."
    },
    exitCodeList = {
      "0:OK: stopped by SIGTERM or SIGINT, or --check-config found no error",
      "3:UNKNOWN: an invalid configuration or key",
      "75:temporary failure, such as too few threads. Start it again"
    })
@CommandHelp(
    page = "docs/reference/sidecar.md",
    task = CommandHelp.Task.OPERATE,
    examples = {
      "sudo etcd-probe sidecar --probe-dir /var/lib/etcd",
      "etcd-probe sidecar --config /etc/etcd-probe/probe.yaml --check-config",
      "etcd-probe sidecar --endpoints 10.0.0.1:2379 # a remote cluster"
    },
    options = {"--config", "--check-config", "--endpoints", "--probe-dir", "--listen", "--protect"})
public final class SidecarCommand extends ProbeCommand {

  @Spec private CommandSpec spec;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "read the options from a YAML file")
  private @Nullable Path config;

  @Option(names = "--check-config", description = "validate and print the configuration, then exit")
  private boolean checkConfig;

  @Mixin private final SettingOptions settings = SettingOptions.overriding();

  @Override
  public Integer call() throws Exception {
    LibraryLogs.silence();

    Map<Setting<?>, String> given = settings.given();
    Sidecar.Configuration source = () -> Settings.of(config, System.getenv(), given);
    if (checkConfig) {
      return check(source);
    }
    awaitConfiguration();
    try (Sidecar sidecar = Sidecar.open(source, environment())) {
      sidecar.run();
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
        logChanges(List.of("waiting for " + file + ", which does not exist yet"));
      }
      TimeUnit.SECONDS.sleep(1);
    }
  }

  private int check(Sidecar.Configuration source) {
    try {
      Settings read =
          TargetFinder.forSidecar(source.read(), null, environment().machine()).settings();
      SidecarOptions options = SidecarOptions.of(read);

      SidecarComponents.check(options);
      // The default is not checked, because an init container does not mount it.
      if (read.given(OutputOptions.HISTORY)) {
        OutputTargets.checkHistory(options.output().history());
      }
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
