package io.etcdprobe.watch.discovery;

import com.fasterxml.jackson.core.type.TypeReference;
import io.etcdprobe.core.check.Supervision;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.installation.InstallationKind;
import io.etcdprobe.core.common.installation.Shell;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stall.Throttling;
import io.etcdprobe.core.common.storage.Layer;
import io.etcdprobe.core.common.storage.LayerFault;
import io.etcdprobe.core.common.storage.StackFaults;
import io.etcdprobe.core.common.storage.StorageStack;
import io.etcdprobe.core.finding.InterfaceReading;
import io.etcdprobe.core.finding.MachineReading;
import io.etcdprobe.core.finding.PeersReport;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.look.CertificateFault;
import io.etcdprobe.core.look.Denial;
import io.etcdprobe.core.look.Look;
import io.etcdprobe.core.look.Seen;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.watch.fact.Supplies;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.fsync.host.EtcdProcess;
import io.etcdprobe.fsync.host.facts.Cgroups;
import io.etcdprobe.fsync.host.facts.Mount;
import io.etcdprobe.fsync.host.facts.ProcFs;
import io.etcdprobe.fsync.host.facts.StackReader;
import io.etcdprobe.fsync.host.facts.StoppedFileSystems;
import io.etcdprobe.fsync.host.facts.TargetInspector;
import io.etcdprobe.fsync.host.look.Processes;
import io.etcdprobe.fsync.host.look.TimeLimit;
import io.etcdprobe.fsync.host.supervisor.Docker;
import io.etcdprobe.fsync.host.supervisor.Kubelet;
import io.etcdprobe.fsync.host.supervisor.LimitOwners;
import io.etcdprobe.fsync.host.supervisor.Systemd;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.start.StoredMembers;
import io.etcdprobe.watch.discovery.EtcdFinder.Found;
import io.etcdprobe.watch.kernel.CgroupOwner;
import io.etcdprobe.watch.kernel.KernelLines;
import io.etcdprobe.watch.kernel.KernelReader;
import io.etcdprobe.watch.trace.Input;
import io.etcdprobe.watch.trace.Inputs;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Answers a command's questions about the processes, files and addresses of this machine. The
 * answers come from an {@link EtcdFinder}, and can be recorded and replayed.
 */
public final class LocalMachine {

  /** The real machine, without a recording. */
  public static final LocalMachine SYSTEM = new LocalMachine(EtcdFinder.SYSTEM, Inputs.LIVE);

  private static final Input<Found> FOUND = Input.of("etcd", Found.class).as(Input.Role.SETUP);

  private static final Input<String> PORT_TAKEN = Input.of("port taken", String.class);

  private static final Input<Boolean> DISPLACED =
      Input.of("displaced from port", Boolean.class).as(Input.Role.OPTIONAL);

  private static final Input<Boolean> LOCAL = Input.of("is local", Boolean.class);

  private static final Input<Boolean> LISTENING = Input.of("listens at", Boolean.class);

  private static final Input<Boolean> ACCEPTS = Input.of("accepts at", Boolean.class);

  private static final Input<LogSource> LOG = Input.of("place of log", LogSource.class);

  private static final Input<List<MemberInfo>> STORED_MEMBERS =
      Input.of("stored members", new TypeReference<>() {});

  private static final Input<StoredMembers.Owner> STORED_OWNER =
      Input.of("owner of WAL", StoredMembers.Owner.class);

  private static final Input<List<String>> INITIAL_PEERS =
      Input.of("initial peers", new TypeReference<>() {});

  private static final Input<Installation> INSTALLATION =
      Input.of("installation", Installation.class);

  private static final Input<Boolean> AT_RISK =
      Input.of("storage or memory at risk", Boolean.class).as(Input.Role.OPTIONAL);
  private static final Input<Supervision> SUPERVISION =
      Input.of("supervisor", Supervision.class).as(Input.Role.OPTIONAL);

  private static final Input<KernelLines> KERNEL =
      Input.of("kernel log", KernelLines.class).as(Input.Role.OPTIONAL);
  private static final Input<Throttling> THROTTLING =
      Input.of("throttling", Throttling.class).as(Input.Role.OPTIONAL);

  private static final Input<Seen> LOOK = Input.of("look at", Seen.class).as(Input.Role.OPTIONAL);

  private static final Input<Denial> DENIAL =
      Input.of("permissions", Denial.class).as(Input.Role.OPTIONAL);

  private static final Input<List<CertificateFault>> CERTIFICATE_FAULTS =
      Input.of("certificate faults", new TypeReference<List<CertificateFault>>() {})
          .as(Input.Role.OPTIONAL);
  private static final Duration LOOK_LIMIT = Duration.ofSeconds(4);

  private final EtcdFinder finder;

  private final Inputs inputs;

  public LocalMachine(EtcdFinder finder, Inputs inputs) {
    this.finder = finder;
    this.inputs = inputs;
  }

  /** Returns the same machine, read through other inputs. */
  public LocalMachine through(Inputs other) {
    return new LocalMachine(finder, other);
  }

  /** Returns the inputs that the answers pass through. */
  public Inputs inputs() {
    return inputs;
  }

  /**
   * Returns the finder itself, for the reader of an input or for a command that is never recorded.
   *
   * @throws IllegalStateException in a replay, which must not look at this machine
   */
  public EtcdFinder finder() {
    if (inputs.replayed()) {
      throw new IllegalStateException("a replay must not search this machine");
    }
    return finder;
  }

  /** See {@link EtcdFinder#only}. */
  public @Nullable Found only() throws ProbeException {
    return inputs.<Found, RuntimeException>requestOrNull(FOUND, finder::only);
  }

  /** See {@link EtcdFinder#ofNode}. */
  public @Nullable Found ofNode() {
    return inputs.readOrNull(FOUND.about("of node"), finder::ofNode);
  }

  /** See {@link EtcdFinder#at}. */
  public @Nullable Found at(ClientUrl endpoint) {
    return inputs.readOrNull(FOUND.about("at " + endpoint), () -> finder.at(endpoint));
  }

  /** See {@link EtcdFinder#portTaken}. */
  public @Nullable String portTaken(URI endpoint) {
    return inputs.readOrNull(PORT_TAKEN, () -> finder.portTaken(endpoint));
  }

  /**
   * Returns whether another program, such as a load balancer, listens at the endpoint of the node's
   * member, while no process has that member's database open.
   */
  public boolean displaced(LocalEtcd etcd) {
    return Boolean.TRUE.equals(inputs.readOrNull(DISPLACED, () -> readDisplaced(etcd)));
  }

  private @Nullable Boolean readDisplaced(LocalEtcd etcd) {
    Path data = etcd.dataDirectory();
    if (!finder.isSystem() || data == null || finder.processes().using(data).isPresent()) {
      return null;
    }
    return LocalEndpoint.socket(ClientUrl.of(etcd.endpoint())).stream()
        .anyMatch(socket -> Processes.SYSTEM.isOtherProgram(socket, Duration.ofSeconds(1)));
  }

  /** See {@link EtcdFinder#log}. */
  public @Nullable LogSource log(LocalEtcd etcd) {
    return inputs.readOrNull(LOG, () -> finder.log(etcd));
  }

  /** Works like {@link #log}, for a second look that a recording may lack. */
  public @Nullable LogSource logOfStarts(LocalEtcd etcd) {
    return inputs.readOrNull(
        LOG.about("of starts").as(Input.Role.OPTIONAL), () -> finder.log(etcd));
  }

  /** Returns the CPU limit that has held a running member up for much of its time, or null. */
  public @Nullable Throttling throttling(LocalEtcd running) {
    return inputs.readOrNull(
        THROTTLING,
        () -> {
          EtcdProcess process = LocalMembers.serving(running.endpoint());
          return process == null ? null : limits(process).throttling();
        });
  }

  private static LimitOwners limits(EtcdProcess process) {
    return new LimitOwners(
        new Cgroups(process.root().resolveSibling(""), Path.of("/sys/fs/cgroup")));
  }

  /** See {@link EtcdFinder#installedLog}. */
  public @Nullable LogSource installedLog() {
    return inputs.readOrNull(LOG.about("if installed"), finder::installedLog);
  }

  /** See {@link LocalEndpoint#isLocal}. */
  public boolean isLocal(ClientUrl endpoint) {
    return inputs.read(LOCAL.about(endpoint.host()), () -> LocalEndpoint.isLocal(endpoint));
  }

  /** See {@link LocalEndpoint#first}. */
  public List<URI> localFirst(List<URI> endpoints) {
    return LocalEndpoint.first(endpoints, this::isLocal);
  }

  /** See {@link LocalEndpoint#isListening}. */
  public boolean isListening(ClientUrl endpoint) {
    return inputs.read(LISTENING.about(endpoint), () -> LocalEndpoint.isListening(endpoint));
  }

  /** See {@link LocalEndpoint#accepts}. */
  public boolean accepts(ClientUrl endpoint) {
    return inputs.read(ACCEPTS.about(endpoint), () -> LocalEndpoint.accepts(endpoint));
  }

  /** See {@link LocalEtcd#storedMembers}. */
  public List<MemberInfo> storedMembers(LocalEtcd stopped) {
    return inputs.read(STORED_MEMBERS, stopped::storedMembers);
  }

  /** See {@link LocalEtcd#storedOwner}. */
  public StoredMembers.@Nullable Owner storedOwner(LocalEtcd stopped) {
    return inputs.readOrNull(STORED_OWNER, stopped::storedOwner);
  }

  /** Returns the peer URLs in a stopped member's {@code --initial-cluster}. */
  public List<String> initialPeers(LocalEtcd stopped) {
    return inputs.read(
        INITIAL_PEERS, () -> List.copyOf(finder.flags(stopped).initialPeers().keySet()));
  }

  /**
   * Asks the supervisor and the kernel about the member, for at most a second.
   *
   * @param running the member if it runs, or else null
   * @param data its data directory, or null
   */
  public Supervision supervision(
      Installation installation, @Nullable LocalEtcd running, @Nullable Path data) {
    Supervision found =
        inputs.readOrNull(
            SUPERVISION,
            () -> {
              EtcdProcess process =
                  running == null ? null : LocalMembers.serving(running.endpoint());
              return new Supervision(
                  finder.isSystem() ? unit(installation, running != null) : null,
                  process == null ? List.of() : limits(process).hits(),
                  running == null ? blocked(data, installation) : null);
            });
    return Objects.requireNonNullElse(found, new Supervision(null, List.of(), null));
  }

  /** Returns what blocks a device, or else whether the file system on it has stopped. */
  private @Nullable LayerFault blocked(@Nullable Path data, Installation installation) {
    StorageStack stack = stackOf(data, installation);
    if (stack == null || stack.layers().isEmpty()) {
      return null;
    }
    LayerFault visible = new StackFaults(stack).blocking().orElse(stack.stopped());
    if (visible != null || data == null || !finder.isSystem()) {
      return visible;
    }
    // Before Linux 6.15, only the log shows an aborted journal that no write has run into yet.
    Layer top = stack.layers().getFirst();
    KernelLines log =
        KernelReader.SYSTEM.read(
            Instant.EPOCH, List.of(new StorageStack(stack.fileSystem(), List.of(top))), null, null);
    return log != null && log.stopped()
        ? StoppedFileSystems.SYSTEM.fault(stack.fileSystem(), top.device())
        : null;
  }

  /**
   * After failed writes, the directory itself can be unreadable, so its path may have to tell the
   * mount.
   */
  private static @Nullable StorageStack stackOf(@Nullable Path data, Installation installation) {
    if (data != null) {
      try {
        return StackReader.SYSTEM.read(new TargetInspector().mountOf(data));
      } catch (IOException unreadable) {
        return StackReader.SYSTEM.read(Mount.of(data, ProcFs.SYSTEM.ownMounts()));
      }
    }
    try {
      return StackReader.SYSTEM.read(
          Mount.of(Path.of(installation.dataDirectory().text()), ProcFs.SYSTEM.ownMounts()));
    } catch (InvalidPathException unknown) {
      return null;
    }
  }

  /**
   * Returns the lines of the kernel's log that can concern the member, or null if we may not read
   * it. This does not touch the member's file system, which may hang.
   *
   * @param from when the problem began
   * @param measured a report that was made on this node; null if there is none
   * @param data the member's data directory, or null
   */
  public @Nullable KernelLines kernelLog(
      Instant from,
      @Nullable WatchReport measured,
      @Nullable Path data,
      Installation installation) {
    return inputs.readOrNull(
        KERNEL,
        () -> {
          if (!finder.isSystem()) {
            return null;
          }
          MachineReading machine = measured == null ? null : measured.machine();
          PeersReport peers = measured == null ? null : measured.peers();
          InterfaceReading network = peers == null ? null : peers.device();
          return KernelReader.SYSTEM.read(
              from,
              machine == null || machine.stacks().isEmpty()
                  ? stacksByPath(
                      data == null ? installation.dataDirectory().text() : data.toString())
                  : machine.stacks(),
              network == null ? null : network.name(),
              CgroupOwner.of(installation).orElse(null));
        });
  }

  /** Returns what a reader sees within 4s, or null without root, which sees only a part. */
  public @Nullable Seen look(Look look, Callable<@Nullable Seen> reader)
      throws InterruptedException {
    return inputs.readOrNull(
        LOOK.about(look.key()),
        () ->
            finder.isSystem() && Files.isReadable(Path.of("/proc/1/environ"))
                ? TimeLimit.read(LOOK_LIMIT, reader)
                : null);
  }

  /** Returns the owners and modes that explain a stopped member's error, or null if none do. */
  public @Nullable Denial denial(Installation installation, String error)
      throws InterruptedException {
    Permissions permissions =
        new Permissions(
            new RootSettings(finder, installation.service().text()), installation.dataDirectory());
    // Docker's paths and users are those of the container.
    return installation.kind() == InstallationKind.DOCKER
        ? null
        : inputs.readOrNull(
            DENIAL,
            () -> TimeLimit.<Denial>read(LOOK_LIMIT, () -> permissions.explain(error), null));
  }

  /** Returns what is wrong with the member's own certificates, or null if they cannot be read. */
  public @Nullable List<CertificateFault> certificateFaults(
      Installation installation, @Nullable LocalEtcd local) throws InterruptedException {
    LocalEtcd running = local != null && local.running() ? local : null;
    RootSettings root = new RootSettings(finder, installation.service().text());
    // Docker's paths are those of the container.
    return running == null && installation.kind() == InstallationKind.DOCKER
        ? null
        : inputs.readOrNull(
            CERTIFICATE_FAULTS,
            () ->
                TimeLimit.<List<CertificateFault>>read(
                    LOOK_LIMIT, () -> finder.certificateFaults(running, root), null));
  }

  private static List<StorageStack> stacksByPath(String directory) {
    try {
      Mount mount = Mount.of(Path.of(directory), ProcFs.SYSTEM.ownMounts());
      StorageStack stack = StackReader.layoutOnly(Path.of("/sys")).read(mount);
      return stack == null ? List.of() : List.of(stack);
    } catch (InvalidPathException unknown) {
      return List.of();
    }
  }

  /**
   * Returns whether a running member's storage or memory needs attention. A sidecar without root,
   * or in a pod, may see neither its thin pool nor its memory limit.
   */
  public boolean atRisk(LocalEtcd running) {
    return Boolean.TRUE.equals(inputs.readOrNull(AT_RISK, () -> readRisk(running)));
  }

  private static boolean readRisk(LocalEtcd running) {
    EtcdProcess process = LocalMembers.serving(running.endpoint());
    EtcdProcess.Directories directories = process == null ? null : process.directories();
    if (process == null || directories == null) {
      return false;
    }
    try {
      List<StorageStack> stacks = new ArrayList<>();
      for (Path each : List.of(directories.wal(), directories.data())) {
        Optional.ofNullable(StackReader.SYSTEM.read(new TargetInspector().mountOf(each)))
            .ifPresent(stacks::add);
      }
      return stacks.stream().anyMatch(each -> new StackFaults(each).degraded().isPresent())
          || Supplies.of(stacks, process.memory().read()).stream()
              .anyMatch(each -> each.status() != Status.OK);
    } catch (IOException unreadable) {
      return true;
    }
  }

  private static Supervision.@Nullable Unit unit(Installation installation, boolean running) {
    return switch (installation.kind()) {
      case SYSTEMD -> Systemd.unit(installation.service().text() + ".service");
      case K3S -> Systemd.unit("k3s.service");
      case KUBEADM -> Kubelet.unit(running);
      case DOCKER -> Docker.unit(installation.service().text());
      case RKE2, POD, OTHER -> null;
    };
  }

  /** See {@link Installations#of}. */
  public Installation installation(@Nullable LocalEtcd etcd, Shell shell) {
    return inputs
        .read(INSTALLATION, () -> new Installations(finder, shell).of(etcd))
        .withPrograms(shell.has());
  }

  /** See {@link Installations#withoutData}. */
  public Installation installationWithoutData(Shell shell) {
    return inputs
        .read(INSTALLATION.about("without data"), new Installations(finder, shell)::withoutData)
        .withPrograms(shell.has());
  }
}
