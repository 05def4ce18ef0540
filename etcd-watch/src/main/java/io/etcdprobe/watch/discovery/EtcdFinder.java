package io.etcdprobe.watch.discovery;

import io.etcdprobe.core.common.installation.InstallationKind;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.look.CertificateFault;
import io.etcdprobe.core.member.CertificateChain;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.watch.window.NodeReading;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.fsync.host.EtcdProcess;
import io.etcdprobe.fsync.host.ForeignFiles;
import io.etcdprobe.fsync.host.ProcessOwner;
import io.etcdprobe.fsync.host.facts.SmallFile;
import io.etcdprobe.fsync.host.supervisor.Systemd;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.access.FileOpener;
import io.etcdprobe.watch.client.start.StartSettings;
import io.etcdprobe.watch.client.start.StoredMembers;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the etcd member on this machine. It looks for a running etcd process first. Otherwise it
 * looks for the files of a known distribution, such as kubeadm (see {@link Layout}).
 */
public final class EtcdFinder {

  /** The real machine. Commands get it from their environment instead. */
  static final EtcdFinder SYSTEM = new EtcdFinder(Path.of("/"));

  private static final Logger LOG = LoggerFactory.getLogger(EtcdFinder.class);

  private static final ClientUrl DEFAULT_URL = new ClientUrl(false, "127.0.0.1", 2379);
  private static final int MAX_FILE_BYTES = 256 << 10;
  private static final int MAX_LISTED = 5;

  private static final int LONGEST_HOST_NAME = 256;

  /** Matches a flag in a pod manifest or a variable in an environment file. */
  private static final Pattern SETTING =
      Pattern.compile("(?m)^ *(?:- [\"']?--|ETCD_)([A-Za-z_-]+)=[\"']?([^\\s\"']*)");

  private static final Pattern DOCKER = Pattern.compile("/docker[-/]([0-9a-f]{12})[0-9a-f]{52}");
  private static final Pattern ETCD_ACCOUNT = Pattern.compile("(?m)^etcd:[^:]*:(\\d{1,10}):");

  /**
   * A member that was found.
   *
   * @param obstacle a message that explains why the user must pass more options to connect. It is
   *     null if no more options are needed
   */
  public record Found(LocalEtcd etcd, @Nullable String obstacle) {}

  /**
   * Opens the files that are named in the options of an etcd process. It opens them with the
   * permissions of the user who runs that process.
   */
  private record OwnerFiles(ProcessOwner owner, @Nullable Path processRoot, Set<Path> files)
      implements FileOpener {
    @Override
    public InputStream open(Path file) throws IOException {
      if (!files.contains(file)) {
        return Files.newInputStream(file);
      }
      return processRoot != null && file.startsWith(processRoot)
          ? owner.open(processRoot, processRoot.relativize(file), false)
          : owner.open(Path.of("/"), file, true);
    }
  }

  private final Path root;

  /**
   * Creates a finder.
   *
   * @param root the root directory, with the proc file system in {@code proc}
   */
  public EtcdFinder(Path root) {
    this.root = root;
  }

  /**
   * Returns an error message if another server listens where the node's member is expected, or else
   * null. Any user can take etcd's port while etcd is stopped.
   */
  public @Nullable String portTaken(URI endpoint) {
    return processes().portTaken(ClientUrl.of(endpoint));
  }

  /**
   * Returns why the server of a connection must not answer as a sidecar, or null if it may. On this
   * machine, it must run as a user that may run the member, or that root has given the history to.
   *
   * @param nanos how long to wait for the server to accept the connection
   * @param history the sidecar's usual history directory
   */
  public @Nullable String distrust(Socket connection, long nanos, Path history)
      throws InterruptedException {
    if (!LocalEndpoint.ours(connection.getInetAddress())) {
      return null;
    }
    ServerEnd end = ServerEnd.awaitAccepted(connection, nanos);
    if (end == null) {
      return "the server is not trusted, because its port is forwarded or it closed the connection."
          + " Use TLS, or look for the rule: `sudo nft list ruleset` or `sudo iptables-save`";
    }
    OptionalLong user = end.owner();
    if (user.isPresent()
        && (processes().mayRunMember(user.getAsLong())
            || user.equals(ForeignFiles.owner(history)))) {
      return null;
    }
    return "%s. To find the process: `sudo ss -ltnp sport = :%d`"
        .formatted(
            user.isEmpty()
                ? "the listener did not accept the connection in time"
                : "the listener is not trusted, because it belongs to user "
                    + user.getAsLong()
                    + ". Run the sidecar as root or etcd, or with TLS",
            connection.getPort());
  }

  LocalProcesses processes() {
    return new LocalProcesses(root.resolve("proc"), nodeUsers());
  }

  /**
   * Returns the users that may run the node's member: root, our own user, the account {@code etcd},
   * and the owner of an installed distribution's data directory.
   */
  private Set<Long> nodeUsers() {
    Set<Long> users = new HashSet<>(List.of(0L, ProcessOwner.of(path("/proc/self")).uid()));
    ETCD_ACCOUNT
        .matcher(Objects.requireNonNullElse(text("/etc/passwd"), ""))
        .results()
        .forEach(account -> users.add(Long.valueOf(account.group(1))));
    for (Layout layout : Layout.ALL) {
      try {
        users.add(
            Integer.toUnsignedLong(
                (int)
                    Files.getAttribute(
                        ForeignFiles.stable(dataDirectory(settings(layout))), "unix:uid")));
      } catch (IOException | InvalidPathException notInstalled) {
        // Try the next layout.
      }
    }
    return users;
  }

  /**
   * Returns the node's member, whether it is running or stopped. If the node has none, returns
   * another etcd on this machine, or null if there is none either.
   *
   * @throws ProbeException if there are several to choose from
   */
  public @Nullable Found only() throws ProbeException {
    LocalProcesses processes = processes();
    Found member = ofNode(processes);
    if (member != null) {
      // The data may be the volume of a container, in which case etcd is not stopped.
      Path data = member.etcd.running() ? null : member.etcd.dataDirectory();
      return Optional.ofNullable(data)
          .flatMap(processes::using)
          .filter(process -> !process.mayBeForged())
          .map(process -> read(process, null))
          .orElse(member);
    }
    // A process counts only if it really listens, so that a forged command line changes nothing.
    List<Found> others = new ArrayList<>();
    for (EtcdProcess process : processes.others()) {
      Found other = read(process, null);
      if (other != null && processes.owns(process, ClientUrl.of(other.etcd.endpoint()))) {
        others.add(other);
      }
    }
    return others.isEmpty() ? unseenStranger(processes) : one(others);
  }

  /** Returns the node's member, or null if it has none or several. */
  public @Nullable Found ofNode() {
    try {
      return ofNode(processes());
    } catch (ProbeException several) {
      return null;
    }
  }

  private @Nullable Found ofNode(LocalProcesses processes) throws ProbeException {
    List<Found> found =
        processes.ofNode().stream()
            .flatMap(each ->
                Stream.ofNullable(read(each, null))
                    .filter(it ->
                        !each.mayBeForged()
                            || it.obstacle != null
                            || processes.owns(each, ClientUrl.of(it.etcd.endpoint()))))
            .toList();
    Found installed = installed(processes);
    LOG.debug("Running on this node: {}. Installed: {}", found, installed);
    if (found.isEmpty()) {
      return installed;
    }
    Found running = one(found);
    if (installed != null
        && installed.obstacle == null
        && isAnother(installed.etcd, running.etcd)) {
      throw new ProbeException(
          "%s is stopped, and another etcd runs here. Choose one with --endpoints: %s (stopped), %s"
              .formatted(
                  installed.etcd.name(), installed.etcd.endpoint(), running.etcd.endpoint()));
    }
    return running;
  }

  /** Reads the files of the node's member. Returns null unless it is stopped and has a WAL. */
  public NodeReading.@Nullable Stopped stopped() {
    Found found = ofNode();
    LocalEtcd etcd = found == null || found.etcd.running() ? null : found.etcd;
    StoredMembers.Owner owner = etcd == null ? null : etcd.storedOwner();
    if (etcd == null || owner == null) {
      return null;
    }
    StartSettings flags = flags(etcd);
    String name =
        Objects.requireNonNullElseGet(
            flags.value("name"),
            () ->
                etcd.storedMembers().stream()
                    .filter(each -> each.id().equals(owner.id()))
                    .map(MemberInfo::displayName)
                    .findFirst()
                    .orElse(owner.id()));
    return new NodeReading.Stopped(
        OneLine.of(name),
        owner.id(),
        owner.clusterId(),
        flags.peerUrls(),
        etcd.endpoint().getPort());
  }

  /** Reads the flags of a stopped member from the files of its distribution. */
  public StartSettings flags(LocalEtcd stopped) {
    return settings(Layout.named(stopped.distribution()));
  }

  /** Returns whether a process has neither the data nor the port of the installed member. */
  private static boolean isAnother(LocalEtcd installed, LocalEtcd running) {
    return running.dataDirectory() != null
        && !running.dataDirectory().equals(installed.dataDirectory())
        && (running.distribution().isEmpty() || isPackageBesidePod(installed, running))
        && (running.endpoint().getPort() != installed.endpoint().getPort()
            || (ClientUrl.of(installed.endpoint()).secure()
                && !ClientUrl.of(running.endpoint()).secure()));
  }

  /**
   * A package's unit starts an empty etcd at boot, if a stopped static pod has left the port free.
   */
  private static boolean isPackageBesidePod(LocalEtcd installed, LocalEtcd running) {
    return Layout.named(installed.distribution()).kind() == InstallationKind.KUBEADM
        && Layout.named(running.distribution()).kind() == InstallationKind.SYSTEMD;
  }

  /** Returns the current state of a member, or its earlier state if it is not running. */
  public Found again(LocalEtcd earlier) {
    return processes().ofNode().stream()
        .flatMap(each -> Stream.ofNullable(read(each, null)))
        .filter(found -> found.etcd.continues(earlier))
        // A missing client certificate is no obstacle if the user has always supplied it.
        .filter(found ->
            found.obstacle == null
                || (ClientUrl.of(found.etcd.endpoint()).secure()
                    && earlier.access().certificate() == null))
        // A process that is still starting has no WAL open yet.
        .filter(found ->
            found.etcd.usableWalDirectory() != null || earlier.usableWalDirectory() == null)
        .findFirst()
        .orElse(new Found(earlier, null));
  }

  /**
   * Describes another user's server at the default endpoint, or returns null if there is none. Its
   * process is hidden or has another name, but a command would still connect to it.
   */
  private static @Nullable Found unseenStranger(LocalProcesses processes) {
    OptionalLong user = processes.stranger(DEFAULT_URL);
    return user.isEmpty()
        ? null
        : new Found(
            new LocalEtcd(
                "user " + user.getAsLong(),
                false,
                true,
                URI.create(DEFAULT_URL.toString()),
                null,
                null,
                Layout.OTHER.log(),
                Access.PLAIN,
                null),
            null);
  }

  private static Found one(List<Found> found) throws ProbeException {
    if (found.size() > 1) {
      throw new ProbeException(
          "%d etcd processes are running on this machine. Choose one with --endpoints: %s%s"
              .formatted(
                  found.size(),
                  found.stream()
                      .map(each -> each.etcd.endpoint() + each.etcd.label())
                      .sorted()
                      .limit(MAX_LISTED)
                      .collect(Collectors.joining(", ")),
                  found.size() > MAX_LISTED ? ", ..." : ""));
    }
    return found.getFirst();
  }

  /** Returns the member that listens at an endpoint, or null if none or several do. */
  public @Nullable Found at(ClientUrl endpoint) {
    LocalProcesses processes = processes();
    List<Found> found = processes.at(endpoint, each -> read(each, endpoint));
    if (found.isEmpty() && LocalEndpoint.isLocal(endpoint)) {
      Found installed = installed(processes);
      return installed != null && same(ClientUrl.of(installed.etcd.endpoint()), endpoint)
          ? installed
          : null;
    }
    return found.size() == 1 ? found.getFirst() : null;
  }

  /**
   * Returns "peer" or "metrics" if the URL is a local member's peer or metrics URL, or else null.
   */
  public @Nullable String otherPort(ClientUrl endpoint) {
    for (EtcdProcess process : processes().ofNode()) {
      StartSettings settings = LocalMembers.settings(process);
      for (String use : List.of("peer", "metrics")) {
        if (settings != null
            && settings.urls("listen-" + use + "-urls").stream()
                .anyMatch(url -> same(url, endpoint))) {
          return use;
        }
      }
    }
    return null;
  }

  /**
   * Reads the certificate files of the running member at an endpoint, and of the clients on its
   * node. This works even if they have expired and no connection can be made.
   *
   * @return the chains without a member name, or null if no such member is visible
   */
  public @Nullable List<CertificateChain> certificates(URI endpoint) {
    EtcdProcess process = LocalMembers.serving(endpoint);
    StartSettings settings = process == null ? null : LocalMembers.settings(process);
    if (process == null || settings == null) {
      return null;
    }
    return new MemberCertificates(settings, file -> text(process, file)).chains();
  }

  /** Returns what is wrong with the peer certificates of the running member at an endpoint. */
  public List<CertificateFault> peerCertificateFaults(URI endpoint) {
    EtcdProcess process = LocalMembers.serving(endpoint);
    StartSettings settings = process == null ? null : LocalMembers.settings(process);
    return process == null || settings == null
        ? List.of()
        : new MemberCertificates(settings, process::text).peerFaults();
  }

  /**
   * Returns what is wrong with a member's own certificates, or null if they cannot be read.
   *
   * @param running the member if it runs, or else null
   * @param root has the settings of a member that does not run
   */
  @Nullable List<CertificateFault> certificateFaults(
      @Nullable LocalEtcd running, RootSettings root) {
    if (running == null) {
      return new MemberCertificates(root.settings(), this::text).faults();
    }
    EtcdProcess process = LocalMembers.serving(running.endpoint());
    StartSettings settings = process == null ? null : LocalMembers.settings(process);
    return process == null || settings == null
        ? null
        : new MemberCertificates(settings, process::text).faults();
  }

  /** Falls back to the node's files, because etcd's pod does not mount those of the API server. */
  private @Nullable String text(EtcdProcess process, String file) {
    String text = process.text(file);
    try {
      return text == null && process.hasOurRights() ? text(file) : text;
    } catch (InvalidPathException invalid) {
      return null;
    }
  }

  /**
   * Returns the data directory that etcd would use on this machine. It is the default of the
   * installed distribution, such as kubeadm or RKE2, or else {@code /var/lib/etcd}. The directory
   * may not exist yet.
   */
  public Path futureDataDirectory() {
    return dataDirectory(settings(Objects.requireNonNullElse(installedLayout(), Layout.OTHER)));
  }

  /** Returns the layout of the installed distribution, or null if there is none. */
  @Nullable Layout installedLayout() {
    return installedLayouts().findFirst().orElse(null);
  }

  Stream<Layout> installedLayouts() {
    return Layout.ALL.stream().filter(this::isInstalled);
  }

  /**
   * Reads the configuration of a running member.
   *
   * @param wanted the endpoint that the member must listen at, or null to accept any endpoint
   * @return the member, or null if its options are unusable or it does not listen at {@code wanted}
   */
  private @Nullable Found read(EtcdProcess process, @Nullable ClientUrl wanted) {
    try {
      StartSettings settings =
          Objects.requireNonNullElse(LocalMembers.settings(process), StartSettings.of(List.of()));
      // The distribution's certificates are the node's, so they are never guessed for another etcd.
      return process.isInspectable() || !process.ofNode()
          ? inspect(process, settings, wanted)
          : guess(process, settings, wanted);
    } catch (IllegalArgumentException impossibleForEtcd) {
      return null;
    }
  }

  private @Nullable Found inspect(
      EtcdProcess process, StartSettings settings, @Nullable ClientUrl wanted) {
    List<ClientUrl> urls = reachable(process, settings, wanted);
    if (wanted != null && urls.isEmpty()) {
      return null;
    }
    String open = process.dataDirectory();
    String data = open == null ? settings.value("data-dir") : open;
    Layout layout = process.ofNode() ? layout(process, data, settings) : Layout.OTHER;
    MemberCertificates certificates = new MemberCertificates(settings, process::text);
    ClientUrl url = best(urls, certificates);
    UnaryOperator<Path> translate = process.ofNode() ? process::ourPath : process::inRoot;
    Access access = access(certificates, url, file -> translate.apply(process.absolute(file)));
    Matcher docker = DOCKER.matcher(process.systemCgroups());
    String unit = process.unit();
    boolean inDocker = docker.find() && !docker.group().equals(ourContainer());
    boolean named = !layout.equals(Layout.OTHER);
    Path shown = data == null ? null : process.ourPath(process.absolute(data));
    LocalEtcd etcd =
        new LocalEtcd(
            !named && inDocker ? "Docker" : process.ofNode() ? layout.name() : otherName(process),
            process.ofNode(),
            true,
            URI.create(url.toString()),
            data != null && shown != null && shown.startsWith(process.root())
                ? process.absolute(data)
                : shown,
            process.probeDirectory(),
            inDocker
                ? new LogSource.Docker(docker.group(1))
                : unit != null ? new LogSource.Journal("-u " + unit) : usualLog(layout),
            process.hasOurRights() ? access : guarded(access, process),
            settings.reading().timing());
    String obstacle = null;
    if (urls.isEmpty()) {
      obstacle =
          etcd.name()
              + " is running here, but has no reachable client URL. Pass its address with"
              + " --endpoints.";
    } else if (url.secure() && certificates.requiresClient() && access.certificate() == null) {
      obstacle =
          "%s at %s requires a client certificate, and none of its own can be used. %s"
              .formatted(
                  etcd.name(),
                  url.authority(),
                  etcd.ofNode()
                      ? "Pass --cert and --key."
                      : "If you have one for it, pass --endpoints, --cacert, --cert and --key.");
    }
    return new Found(etcd, obstacle);
  }

  private static String otherName(EtcdProcess process) {
    return process.inOurNetwork() ? "user " + process.owner().uid() : "container";
  }

  /** Returns the Docker container that this process runs in, or an empty string. */
  private String ourContainer() {
    Matcher docker = DOCKER.matcher(Objects.requireNonNullElse(text("/proc/self/cgroup"), ""));
    return docker.find() ? docker.group() : "";
  }

  /**
   * Describes a member when we have no permission to inspect its process. Only the command line is
   * visible, and it may name files in a container. So file paths are not taken from the command
   * line, but from the distribution's defaults ({@link Layout}).
   */
  private @Nullable Found guess(
      EtcdProcess process, StartSettings flags, @Nullable ClientUrl wanted) {
    Layout layout = layout(process, flags.value("data-dir"), flags);
    boolean hasUrls = flags.value("listen-client-urls") != null;
    if (layout.equals(Layout.OTHER) && !hasUrls) {
      layout = Layout.ALL.stream().filter(this::isInstalled).findFirst().orElse(Layout.OTHER);
    }
    StartSettings files = settings(layout);
    List<ClientUrl> urls = reachable(process, hasUrls ? flags : files, wanted);
    if (wanted != null && urls.isEmpty()) {
      return null;
    }
    String data = flags.value("data-dir");
    Path directory =
        data != null ? Path.of(data) : layout.equals(Layout.OTHER) ? null : dataDirectory(files);
    return fromFiles(layout, files, urls, true, directory);
  }

  /**
   * Returns the member of an installed distribution, such as kubeadm, or null if there is none. It
   * looks for the member's data directory where each distribution usually keeps it.
   */
  private @Nullable Found installed(LocalProcesses processes) {
    RootSettings unit = new RootSettings(this, "etcd");
    for (Layout layout : Layout.ALL) {
      if (!isInstalled(layout)) {
        continue;
      }
      StartSettings settings = settings(layout);
      Path usual = dataDirectory(settings);
      Path data =
          layout.kind() == InstallationKind.KUBEADM || mayHoldMember(usual)
              ? usual
              : unit.insteadOfDefault(usual);
      if (mayHoldMember(data)) {
        List<ClientUrl> urls = settings.clientUrls(List.of(DEFAULT_URL.host()));
        // Check the port to see whether etcd is running, because we may be unable to see its
        // process. This happens in a container that does not share the host's PID namespace.
        boolean running =
            urls.stream()
                .anyMatch(
                    url -> processes.listener(url).isPresent() && processes.portTaken(url) == null);
        Found found = fromFiles(layout, settings, urls, running, data);
        return running || Files.isDirectory(data.resolve("member"))
            ? found
            : new Found(
                found.etcd,
                OneLine.of(
                    "no permission to look for etcd in "
                        + data
                        + ". Run with sudo, or pass --endpoints."));
      }
    }
    return null;
  }

  private Found fromFiles(
      Layout layout,
      StartSettings settings,
      List<ClientUrl> urls,
      boolean running,
      @Nullable Path data) {
    MemberCertificates certificates = new MemberCertificates(settings, this::text);
    ClientUrl url = best(urls, certificates);
    Access access = access(certificates, url, this::path);
    String wal = settings.value("wal-dir");
    Path directory = wal == null ? dataDirectory(settings) : path(wal);
    LocalEtcd etcd =
        new LocalEtcd(
            layout.name(),
            true,
            running,
            URI.create(url.toString()),
            data,
            dataDirectory(settings).equals(data) && Files.isWritable(directory) ? directory : null,
            log(layout),
            access,
            text(layout.settingsFile()) == null ? null : settings.reading().timing());
    boolean denied = running && url.secure() && access.certificate() == null;
    return new Found(
        etcd,
        denied
            ? "%s at %s requires TLS, and this user can't read its certificates. Run with sudo, or pass --cacert, --cert and --key."
                .formatted(etcd.name(), url.authority())
            : null);
  }

  /**
   * Returns where a member logs. A file that its process writes to comes before the place that is
   * usual for the installation. Returns null for an etcd that is not the node's and has no such
   * file.
   */
  public @Nullable LogSource log(LocalEtcd etcd) {
    ClientUrl endpoint = ClientUrl.of(etcd.endpoint());
    // The pod's files also have the logs of the member's earlier processes.
    List<LogSource> files =
        !etcd.running() || etcd.log() instanceof LogSource.Pods
            ? List.of()
            : processes().at(endpoint, each -> read(each, endpoint) == null ? null : logFile(each));
    if (files.size() == 1) {
      return files.getFirst();
    }
    if (etcd.ofNode() && processes().listener(endpoint).isEmpty()) {
      return preferUnit(etcd.log());
    }
    return etcd.ofNode() || etcd.log() instanceof LogSource.Docker ? etcd.log() : null;
  }

  /**
   * Returns a layout's log. Anyone can log with etcd's tag, so only the lines of the node's users
   * count.
   */
  private LogSource usualLog(Layout layout) {
    return layout.equals(Layout.OTHER) ? LogSource.Journal.tagged(nodeUsers()) : layout.log();
  }

  /** Replaces the tagged lines with the journal of the unit that runs etcd, if there is one. */
  private LogSource preferUnit(LogSource log) {
    if (!log.equals(usualLog(Layout.OTHER))) {
      return log;
    }
    return (isSystem() ? Systemd.etcdUnit() : Optional.<String>empty())
        .or(() ->
            Optional.of("etcd").filter(unit -> !new RootSettings(this, unit).unitText().isEmpty()))
        .<LogSource>map(unit -> new LogSource.Journal("-u " + unit))
        .orElse(log);
  }

  private static @Nullable LogSource logFile(EtcdProcess process) {
    StartSettings settings = LocalMembers.settings(process);
    String outputs = settings == null ? null : settings.value("log-outputs");
    return process
        .logFile(outputs == null ? List.of() : List.of(outputs.split(",", -1)))
        .map(file -> new LogSource.OpenFile(file.getKey(), file.getValue()))
        .orElse(null);
  }

  /**
   * Returns where the installed etcd would log, or null if none is installed. A member that fails
   * at its first start has no data, so only its log shows that it exists.
   */
  public @Nullable LogSource installedLog() {
    return installedLayouts().findFirst().map(this::log).map(this::preferUnit).orElse(null);
  }

  /**
   * Returns where a distribution keeps etcd's log. If the etcd pod has no log, for example because
   * the pod was removed, returns the kubelet's log instead.
   */
  private LogSource log(Layout layout) {
    if (!(layout.log() instanceof LogSource.Pods usual)) {
      return usualLog(layout);
    }
    return hasPodLog().orElse(true)
        ? new LogSource.Pods(path(Layout.POD_LOGS), usual.namespace())
        : new LogSource.Journal(layout.name().equals("RKE2") ? "-u rke2-server" : "-u kubelet");
  }

  /** Returns whether the kubelet has the log of an etcd pod, or empty if access is denied. */
  private Optional<Boolean> hasPodLog() {
    try (DirectoryStream<Path> pods = Files.newDirectoryStream(path(Layout.POD_LOGS), "*_etcd-*")) {
      return Optional.of(pods.iterator().hasNext());
    } catch (AccessDeniedException unknown) {
      return Optional.empty();
    } catch (IOException noPods) {
      // The kubelet has not started any pod.
      return Optional.of(false);
    }
  }

  private static Layout layout(EtcdProcess process, @Nullable String data, StartSettings settings) {
    String traits =
        String.join(
            " ",
            process.isK3s() ? "k3s" : "etcd",
            Objects.requireNonNullElse(data, ""),
            process.cgroups().contains("kubepods") ? "pod" : "host",
            Objects.requireNonNullElse(settings.value("cert-file"), ""));
    return Layout.ALL.stream()
        .filter(layout -> layout.signature().matcher(traits).find())
        // An external etcd often keeps its certificates in kubeadm's directory.
        .filter(layout -> layout.kind() != InstallationKind.KUBEADM || process.unit() == null)
        .findFirst()
        .orElse(Layout.OTHER);
  }

  /**
   * Returns the member's client URLs, but only those that point to this machine or to the member's
   * container. Other URLs are not trusted, because any process can put any URL in its options.
   */
  private static List<ClientUrl> reachable(
      EtcdProcess process, StartSettings settings, @Nullable ClientUrl wanted) {
    List<ClientUrl> urls;
    if (process.inOurNetwork()) {
      List<String> hosts = new ArrayList<>(List.of(DEFAULT_URL.host()));
      settings.urls("advertise-client-urls").forEach(url -> hosts.add(url.host()));
      if (wanted != null) {
        hosts.add(wanted.host());
      }
      urls = settings.clientUrls(hosts).stream().filter(LocalEndpoint::isLocal).toList();
    } else {
      urls = LocalMembers.containerUrls(process, settings);
    }
    return urls.stream().filter(url -> wanted == null || same(url, wanted)).toList();
  }

  /** Returns whether two URLs have the same address and port. */
  public static boolean same(ClientUrl one, ClientUrl other) {
    return one.authority()
        .replaceFirst("^localhost:", "127.0.0.1:")
        .equals(other.authority().replaceFirst("^localhost:", "127.0.0.1:"));
  }

  /**
   * Chooses the URL to connect to. URLs that match the server certificate are preferred. Among
   * those, the loopback address is preferred.
   */
  private static ClientUrl best(List<ClientUrl> urls, MemberCertificates certificates) {
    return urls.stream()
        .min(
            Comparator.comparing((ClientUrl url) -> !certificates.covers(url))
                .thenComparing(url -> !url.host().equals(DEFAULT_URL.host())))
        .orElse(DEFAULT_URL);
  }

  private static Access access(
      MemberCertificates certificates, ClientUrl url, Function<String, Path> paths) {
    String ca = certificates.ca();
    MemberCertificates.Pair client = certificates.client();
    return new Access(
        ca == null ? null : paths.apply(ca),
        client == null ? null : paths.apply(client.certificate()),
        client == null ? null : paths.apply(client.key()),
        certificates.covers(url) ? null : certificates.names().getFirst().replace('*', 'x'),
        null,
        null);
  }

  private static Access guarded(Access access, EtcdProcess process) {
    Set<Path> files =
        Stream.of(access.trustedCa(), access.certificate(), access.key())
            .filter(Objects::nonNull)
            .collect(Collectors.toUnmodifiableSet());
    return new Access(
        access.trustedCa(),
        access.certificate(),
        access.key(),
        access.serverName(),
        null,
        null,
        null,
        // Without the process ID, the settings stay equal when etcd restarts.
        new OwnerFiles(
            process.owner(),
            files.stream().anyMatch(file -> file.startsWith(process.root()))
                ? process.root()
                : null,
            files));
  }

  /** Returns whether the files are those of the machine on which programs run. */
  boolean isSystem() {
    return root.getNameCount() == 0;
  }

  private boolean isInstalled(Layout layout) {
    boolean marked = Files.exists(path(layout.marker()));
    RootSettings unit = new RootSettings(this, "etcd");
    if (layout.kind() != InstallationKind.KUBEADM) {
      return marked || (layout.equals(Layout.OTHER) && !unit.unitText().isEmpty());
    }
    // A static pod may keep its certificates elsewhere, and a unit may keep its own there. But a
    // package can install a unit that nobody uses, so the unit alone proves nothing.
    return Files.exists(path(settingsFile(layout)))
        || (marked && (hasPodLog().orElse(false) || !unit.mayUse(layout)));
  }

  /** Returns the file with a layout's settings. A stopped static pod's manifest may be moved. */
  String settingsFile(Layout layout) {
    return layout.kind() == InstallationKind.KUBEADM
            && !Files.exists(path(layout.settingsFile()))
            && Files.exists(path(Layout.STOPPED_MANIFEST))
        ? Layout.STOPPED_MANIFEST
        : layout.settingsFile();
  }

  StartSettings settings(Layout layout) {
    Map<String, String> values = new HashMap<>(layout.defaults());
    // Debian's unit names the member after its host.
    if (layout.kind() == InstallationKind.SYSTEMD
        && new RootSettings(this, "etcd").unitText().contains("\nEnvironment=ETCD_NAME=%H\n")) {
      Optional.ofNullable(SmallFile.head(path("/proc/sys/kernel/hostname"), LONGEST_HOST_NAME))
          .ifPresent(host -> values.put("name", host.strip()));
    }
    String text = Objects.requireNonNullElse(text(settingsFile(layout)), "");
    if (layout.settingsFile().endsWith("/config")) {
      values.putAll(Objects.requireNonNullElse(LocalMembers.keys(text), Map.of()));
    }
    SETTING
        .matcher(text)
        .results()
        .filter(each -> !each.group(2).isEmpty())
        .forEach(each ->
            values.put(each.group(1).toLowerCase(Locale.ROOT).replace('_', '-'), each.group(2)));
    return StartSettings.ofFile(values);
  }

  private Path dataDirectory(StartSettings settings) {
    return path(Objects.requireNonNull(settings.value("data-dir")));
  }

  /**
   * Returns whether a directory may contain a member's data. The result can also be true when we
   * have no permission to look inside.
   */
  private static boolean mayHoldMember(Path data) {
    try {
      return Files.readAttributes(data.resolve("member"), BasicFileAttributes.class).isDirectory();
    } catch (AccessDeniedException denied) {
      Path closed = data;
      while (closed.getParent() != null && !Files.exists(closed)) {
        closed = closed.getParent();
      }
      return !hasNoSubdirectory(closed);
    } catch (IOException missing) {
      return false;
    }
  }

  /**
   * Returns whether a directory has no subdirectories. On ext4 and XFS, a directory's link count is
   * 2 plus the number of its subdirectories.
   */
  private static boolean hasNoSubdirectory(Path directory) {
    try {
      return Integer.valueOf(2).equals(Files.getAttribute(directory, "unix:nlink"));
    } catch (IOException unknown) {
      return false;
    }
  }

  Path path(String file) {
    return Path.of(root + "/" + file);
  }

  @Nullable String text(String file) {
    return Files.isRegularFile(path(file)) ? SmallFile.head(path(file), MAX_FILE_BYTES) : null;
  }
}
