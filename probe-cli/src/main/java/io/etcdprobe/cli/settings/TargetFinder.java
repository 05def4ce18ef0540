package io.etcdprobe.cli.settings;

import com.fasterxml.jackson.core.type.TypeReference;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.client.access.AccessException;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.discovery.EtcdFinder;
import io.etcdprobe.watch.discovery.EtcdFinder.Found;
import io.etcdprobe.watch.discovery.LocalEtcd;
import io.etcdprobe.watch.discovery.LocalMachine;
import io.etcdprobe.watch.live.loop.MemberSource;
import io.etcdprobe.watch.live.loop.MemberSources;
import io.etcdprobe.watch.trace.Input;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the {@link Target} on this machine, and fills in the settings that the user did not give.
 */
public final class TargetFinder {

  /** A timeout long enough for this process's first TLS handshake on a busy machine. */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private TargetFinder() {}

  private static final Input<List<MemberInfo>> MEMBERS =
      Input.of("members of local cluster", new TypeReference<>() {});

  /**
   * Finds a sidecar's member. Does not fail if there is none, because the sidecar must start even
   * before etcd does. If the member is this node's, this also enables the disk probe on its disk.
   *
   * @param followed the member that the sidecar already watches, or null. Only that member can
   *     change the settings
   */
  public static Target forSidecar(
      Settings settings, @Nullable LocalEtcd followed, LocalMachine machine) {
    try {
      if (settings.endpointsGiven()) {
        Target given = atEndpoints(settings, machine);
        LocalEtcd local = given.local();
        return local != null && local.ofNode() ? probing(local, given.settings()) : given;
      }
      Found found = followed == null ? machine.only() : machine.finder().again(followed);
      if (found == null) {
        return new Target.None(settings, "No etcd found on this machine yet. Waiting for it");
      }
      LocalEtcd etcd = found.etcd();
      if (!etcd.ofNode()) {
        return new Target.None(
            settings,
            "Found only %s. To watch that one, pass --endpoints %s"
                .formatted(etcd.name(), etcd.endpoint()));
      }
      return probing(etcd, use(found, settings));
    } catch (ProbeException obstacle) {
      return new Target.None(settings, String.valueOf(obstacle.getMessage()));
    }
  }

  private static Target probing(LocalEtcd etcd, Settings settings) {
    Path directory = etcd.usableWalDirectory();
    // The directory is missing while its volume is unmounted.
    boolean probed =
        directory != null
            && !directory.startsWith("/proc")
            && (Files.isWritable(directory) || Files.notExists(directory));
    return at(etcd, probed ? settings.orFound(ProbeOptions.DIRECTORY, directory) : settings);
  }

  /**
   * Finds the target of a command.
   *
   * @throws ProbeException if the user must choose a member, grant a permission or fix an endpoint
   */
  static Target forCommand(Settings settings, LocalMachine machine)
      throws ProbeException, UsageException {
    Target found =
        settings.endpointsGiven()
            ? atEndpoints(settings, machine)
            : onThisMachine(settings, machine);
    LocalEtcd local = found.local();
    if (local != null && local.ofNode() && !found.endpointsChosen() && machine.displaced(local)) {
      return new Target.Stopped(found.settings(), local.stopped());
    }
    // In a container, etcd can be reachable although its process is not visible.
    return switch (found) {
      case Target.Stopped(Settings completed, LocalEtcd etcd) when accepts(completed, machine) ->
          new Target.Running(completed, etcd);
      case Target.None _ when accepts(settings, machine) -> new Target.Remote(settings);
      default -> found;
    };
  }

  private static boolean accepts(Settings settings, LocalMachine machine) throws UsageException {
    List<URI> endpoints = settings.endpoints();
    return endpoints.size() == 1 && machine.accepts(ClientUrl.of(endpoints.getFirst()));
  }

  private static Target onThisMachine(Settings settings, LocalMachine machine)
      throws ProbeException {
    Found found = machine.only();
    if (found == null) {
      return new Target.None(settings, "");
    }
    LocalEtcd etcd = found.etcd();
    String taken = etcd.ofNode() ? machine.portTaken(etcd.endpoint()) : null;
    if (taken != null) {
      throw new ProbeException(taken);
    }
    return at(etcd, use(found, settings));
  }

  private static Target at(@Nullable LocalEtcd etcd, Settings settings) {
    return etcd == null
        ? new Target.Remote(settings)
        : etcd.running() ? new Target.Running(settings, etcd) : new Target.Stopped(settings, etcd);
  }

  private static Settings use(Found found, Settings settings) throws ProbeException {
    LocalEtcd etcd = found.etcd();
    if (!maySendCredentials(settings, etcd)) {
      throw new ProbeException(
          etcd.ofNode()
              ? "the local etcd does not use TLS, so the password was not sent. To send it, pass"
                  + " --endpoints "
                  + etcd.endpoint()
              : "found only %s, so your credentials were not sent. If they are for that one, pass --endpoints %s"
                  .formatted(etcd.name(), etcd.endpoint()));
    }
    boolean ownFiles = settings.given(ClusterOptions.CACERT) || settings.given(ClusterOptions.CERT);
    if (found.obstacle() != null && !ownFiles) {
      throw new ProbeException(found.obstacle());
    }
    return settings.orFound(ClusterOptions.ENDPOINTS, etcd.endpoint()).withCertificatesOf(etcd);
  }

  private static boolean maySendCredentials(Settings settings, LocalEtcd etcd) {
    boolean password = settings.given(ClusterOptions.USER);
    return etcd.ofNode()
        ? !password || ClientUrl.of(etcd.endpoint()).secure()
        : !password && !settings.given(ClusterOptions.CERT);
  }

  /**
   * Fills in the missing settings when the user gave endpoints. The local member's certificates are
   * used only if every endpoint belongs to that member's cluster.
   */
  private static Target atEndpoints(Settings settings, LocalMachine machine) throws ProbeException {
    List<ClientUrl> others;
    try {
      others = new ArrayList<>(settings.endpoints().stream().map(ClientUrl::of).toList());
    } catch (UsageException reportedByTheCaller) {
      return new Target.Remote(settings);
    }
    Found found = null;
    for (int i = 0; found == null && i < others.size(); i++) {
      found = machine.at(others.get(i));
      if (found != null) {
        others.remove(i);
      }
    }
    LocalEtcd named = found == null ? null : found.etcd();
    if (settings.given(ClusterOptions.CERT) && settings.given(ClusterOptions.CACERT)) {
      return at(named, settings);
    }
    found = found == null ? machine.ofNode() : found;
    if (found == null
        || !ClientUrl.of(found.etcd().endpoint()).secure()
        || !maySendCredentials(settings, found.etcd())) {
      return at(named, settings);
    }
    LocalEtcd local = found.etcd();
    List<MemberInfo> members =
        others.isEmpty()
            ? List.of()
            : machine.inputs().read(MEMBERS, () -> members(local, settings));
    others.removeIf(url -> members.stream().anyMatch(member -> has(member.clientUrls(), url)));
    if (others.isEmpty()) {
      return at(named, settings.withCertificatesOf(local));
    }
    if (named != null && !members.isEmpty() && !settings.impliesTls()) {
      throw new ProbeException(
          others.getFirst().authority()
              + " is not in the local cluster's member list, so the local certificates were not"
              + " used. Fix or remove it, or pass --cacert, --cert and --key.");
    }
    return at(named, settings);
  }

  /** Returns the user's timeout if that is longer than ours. */
  private static Duration timeout(Settings settings) {
    return Collections.max(
        List.of(TIMEOUT, new SettingReader(settings).require(ClusterOptions.TIMEOUT)));
  }

  /** Requests the member list from the local member. Returns an empty list if that fails. */
  private static List<MemberInfo> members(LocalEtcd etcd, Settings settings) {
    SettingReader given = new SettingReader(settings);
    Password password = settings.password();
    Access found = etcd.access();
    // Some releases list the members only for a user.
    Access access =
        new Access(
            found.trustedCa(),
            found.certificate(),
            found.key(),
            found.serverName(),
            given.get(ClusterOptions.USER),
            password == null ? null : password.text(),
            given.get(ClusterOptions.PASSWORD_FILE),
            found.opener());
    try (MemberSources sources = new MemberSources(access, timeout(settings));
        MemberSource local = sources.source(etcd.endpoint())) {
      List<MemberInfo> members = local.members().answer();
      return members == null ? List.of() : members;
    } catch (AccessException unusable) {
      return List.of();
    }
  }

  /** Returns whether one of a member's URLs has the given address and port. */
  static boolean has(List<String> urls, ClientUrl url) {
    return urls.stream()
        .anyMatch(
            each -> ClientUrl.unusable(each) == null && EtcdFinder.same(ClientUrl.of(each), url));
  }
}
