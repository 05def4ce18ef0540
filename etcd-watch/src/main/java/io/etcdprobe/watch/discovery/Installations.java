package io.etcdprobe.watch.discovery;

import io.etcdprobe.core.common.installation.FlagFile;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.installation.InstallationKind;
import io.etcdprobe.core.common.installation.Shell;
import io.etcdprobe.core.common.text.Argument.Trusted;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.fsync.host.EtcdProcess;
import io.etcdprobe.fsync.host.supervisor.Docker;
import io.etcdprobe.fsync.host.supervisor.Systemd;
import io.etcdprobe.watch.client.start.StartSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds out how the member on this machine is installed, so that advice fits it. */
public final class Installations {

  private static final Pattern FLAG = Pattern.compile("--([a-z0-9][a-z0-9-]*)");
  private static final Pattern COMMENT = Pattern.compile("(?m)^\\s*#.*");

  /** Where the official images and Bitnami's have etcdctl. */
  private static final List<String> IN_IMAGE =
      List.of("usr/local/bin/etcdctl", "usr/bin/etcdctl", "opt/bitnami/etcd/bin/etcdctl");

  private final EtcdFinder finder;
  private final Shell shell;

  public Installations(EtcdFinder finder, Shell shell) {
    this.finder = finder;
    this.shell = shell;
  }

  /**
   * Returns the installation of a member.
   *
   * @param etcd the member on this machine, or null if there is none
   */
  public Installation of(@Nullable LocalEtcd etcd) {
    if (etcd == null || !(etcd.ofNode() || etcd.log() instanceof LogSource.Docker)) {
      // A sidecar's pod has the member's certificates, but neither its process nor its data.
      return etcd == null && shell.controlPlane() != null
          ? withoutData()
          : Installation.without(shell);
    }
    EtcdProcess process = etcd.running() ? LocalMembers.serving(etcd.endpoint()) : null;
    boolean stray = process != null && process.isStray();

    StartSettings running = process == null ? null : LocalMembers.settings(process);
    Layout layout = stray ? Layout.OTHER : Layout.named(etcd.distribution());
    StartSettings flags = running == null ? finder.flags(etcd) : running;
    String name = flags.value("name");

    String unit =
        etcd.running()
            ? Optional.ofNullable(process).map(EtcdProcess::unit).orElse(null)
            : stoppedUnit(layout);
    LogSource log =
        etcd.running()
            ? finder.log(etcd)
            : unit == null ? etcd.log() : new LogSource.Journal("-u " + unit);
    return of(
            layout,
            process,
            unit,
            Objects.requireNonNullElse(name, "default"),
            log,
            etcd.dataDirectory())
        .with(Installation.Trait.AUTO_COMPACTS, flags.autoCompacts())
        .with(
            Installation.Trait.STRAY_PROCESS,
            !etcd.running()
                && finder.processes().ofNode().stream()
                    .anyMatch(each ->
                        each.isStray()
                            || (each.mayBeForged() && !Objects.equals(each.unit(), unit))));
  }

  /** Returns the installation of a member that has never stored anything, if there is one. */
  public Installation withoutData() {
    Layout layout = finder.installedLayout();
    String unit = stoppedUnit(layout);
    if (unit != null && (layout == null || !unit.equals("etcd"))) {
      return of(Layout.OTHER, null, unit, "default", new LogSource.Journal("-u " + unit), null);
    }
    Optional<String> container =
        unit == null && mayAsk(layout) ? Docker.exited() : Optional.empty();
    if (container.isPresent()) {
      return of(Layout.OTHER, null, null, "default", new LogSource.Docker(container.get()), null);
    }
    if (layout == null) {
      return Installation.without(shell);
    }
    String name = Objects.requireNonNullElse(finder.settings(layout).value("name"), "default");
    // A sidecar in a pod does not see the node's logs.
    LogSource log =
        shell.user() == Shell.User.SERVICE || shell.controlPlane() != null
            ? null
            : finder.installedLog();
    return of(layout, null, unit, name, log, finder.futureDataDirectory());
  }

  /** Asks systemd for the unit of a member that has no process. Returns null if it is unknown. */
  private @Nullable String stoppedUnit(@Nullable Layout layout) {
    return mayAsk(layout) ? Systemd.etcdUnit().orElse(null) : null;
  }

  /** Returns whether a layout leaves open what runs etcd. */
  private boolean mayAsk(@Nullable Layout layout) {
    return finder.isSystem()
        && (layout == null
            || layout.kind() == InstallationKind.SYSTEMD
            || layout.equals(Layout.OTHER));
  }

  private Installation of(
      Layout layout,
      @Nullable EtcdProcess process,
      @Nullable String unit,
      String member,
      @Nullable LogSource log,
      @Nullable Path data) {
    InstallationKind kind = layout.kind();
    String service = Objects.requireNonNullElse(unit, "etcd");
    RootSettings root = new RootSettings(finder, service);
    if (log instanceof LogSource.Docker docker && kind == InstallationKind.OTHER) {
      kind = InstallationKind.DOCKER;
      service = docker.container();
    } else if (kind == InstallationKind.OTHER
        && (unit != null || (process == null && !root.unitText().isEmpty()))) {
      kind = InstallationKind.SYSTEMD;
    }
    if (kind == InstallationKind.SYSTEMD && !shell.has().test("systemctl")) {
      kind = InstallationKind.OTHER;
    }
    // A sidecar outlives the process, and then its link in /proc is gone or is another's.
    boolean expires = log instanceof LogSource.OpenFile && shell.user() == Shell.User.SERVICE;
    return new Installation(
        kind,
        OneLine.of(member),
        new Trusted(service),
        log == null || expires ? List.of() : Step.of("").script("sudo " + log.command()).command(),
        kind == InstallationKind.DOCKER ? null : flagFile(layout, process, root),
        data == null
            ? new Trusted("")
            : root.dataDirectory(
                process == null && kind == InstallationKind.SYSTEMD
                    ? root.insteadOfDefault(data)
                    : data,
                process != null && process.hasOurRights() && process.usesData(data)),
        etcdctl(process),
        false,
        shell);
  }

  private @Nullable FlagFile flagFile(
      Layout layout, @Nullable EtcdProcess process, RootSettings root) {
    String path = finder.settingsFile(layout);
    if (layout.kind() == InstallationKind.KUBEADM) {
      return new FlagFile(
          root.settingsFile(path),
          FlagFile.Syntax.MANIFEST,
          Objects.requireNonNullElse(finder.text(path), ""),
          Set.of());
    }
    if (layout.kind() == InstallationKind.K3S
        || layout.kind() == InstallationKind.RKE2
        || (process != null && process.isStray())) {
      return null;
    }
    if (process != null) {
      String file =
          StartSettings.configFile(
              process.commandLine(), Objects.requireNonNullElse(process.environment(), Map.of()));
      if (file != null) {
        Path ours = process.ourPath(process.absolute(file));
        String text = process.text(file);
        return text == null || ours.startsWith(process.root())
            ? null
            : new FlagFile(
                root.configFile(ours, process.hasOurRights()),
                FlagFile.Syntax.YAML,
                text,
                Set.of());
      }
    }
    if (path.isEmpty() && (process == null || process.unit() != null)) {
      // A package's member has no layout once its data directory is not the default one.
      path = root.environmentFile();
    }
    String text = finder.text(path);
    if (text == null) {
      return null;
    }
    Set<String> elsewhere =
        flags(process == null ? root.unitText() : String.join(" ", process.commandLine()));
    elsewhere.removeAll(flags(text));
    return new FlagFile(root.settingsFile(path), FlagFile.Syntax.VARIABLES, text, elsewhere);
  }

  private static Set<String> flags(String text) {
    return FLAG.matcher(COMMENT.matcher(text).replaceAll(""))
        .results()
        .map(flag -> flag.group(1))
        .collect(Collectors.toCollection(HashSet::new));
  }

  /**
   * Returns how to call etcdctl. It is a static program, so the one in the member's image runs on
   * the node too. That path has the process ID, so it is only for a user who is waiting for it.
   */
  private String etcdctl(@Nullable EtcdProcess process) {
    if (shell.user() != Shell.User.SERVICE && shell.has().test("etcdctl")) {
      return "etcdctl";
    }
    if (shell.user() == Shell.User.SERVICE) {
      return Layout.named("kubeadm").equals(finder.installedLayout()) ? "" : "etcdctl";
    }
    // Root must not be told to run a program that another user controls.
    return process == null || !process.ofNode() || !process.hasOurRights()
        ? ""
        : IN_IMAGE.stream()
            .map(process.root()::resolve)
            .filter(Files::isExecutable)
            .map(Path::toString)
            .findFirst()
            .orElse("");
  }
}
