package io.etcdprobe.watch.discovery;

import io.etcdprobe.core.common.yaml.YamlFaults;
import io.etcdprobe.core.common.yaml.YamlNode;
import io.etcdprobe.core.common.yaml.YamlReader;
import io.etcdprobe.fsync.host.EtcdProcess;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.start.StartSettings;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the members on this machine and their startup options. */
public final class LocalMembers {

  /** A member's process and its startup options. */
  private record Member(EtcdProcess process, StartSettings settings) {}

  /**
   * Records only whether the configuration file has an error. The details are not needed, because
   * etcd itself reports them.
   */
  private static final class AnyFault implements YamlFaults {
    private boolean any;

    @Override
    public void add(String what) {
      any = true;
    }

    @Override
    public void add(int line, String key, String what) {
      any = true;
    }
  }

  /**
   * The members found so far, by endpoint. They are cached because a search reads all processes,
   * and the settings of a running process do not change.
   */
  private final Map<URI, Member> known = new ConcurrentHashMap<>();

  /**
   * Returns the startup options of the member at an endpoint. Returns null if the member is not on
   * this machine, or if we have no permission to read its options.
   */
  public @Nullable StartSettings at(URI endpoint) {
    Member member = known.remove(endpoint);
    if (member == null || !member.process().isRunning()) {
      member = member(ClientUrl.of(endpoint));
    }
    if (member != null && member.process().ofNode()) {
      known.put(endpoint, member);
    }
    if (member == null) {
      return null;
    }
    // We send our certificate to the metrics URL, so it must be on this machine. The loopback
    // address of a container is not ours.
    URI http = member.settings().http();
    return http == null
            || (member.process().inOurNetwork() && LocalEndpoint.isLocal(ClientUrl.of(http)))
        ? member.settings()
        : null;
  }

  /**
   * Returns the etcd process that serves an endpoint, or null if no process is known for certain to
   * serve it. May block, because it resolves a host name.
   *
   * <p>The endpoint must be an address of this machine. Exactly one member in our network namespace
   * must listen at that address and port. A matching port is not enough, because a tunnel may use
   * the same port at another address.
   *
   * <p>A member in a container also counts if the endpoint is an address of that container.
   */
  public static @Nullable EtcdProcess serving(URI endpoint) {
    List<ClientUrl> addresses = addresses(ClientUrl.of(endpoint));
    if (addresses.size() > 1 && !addresses.stream().allMatch(LocalEndpoint::isLocal)) {
      return null;
    }
    return addresses.stream()
        .flatMap(url -> Stream.ofNullable(member(url)))
        .map(Member::process)
        .findFirst()
        .orElse(null);
  }

  private static List<ClientUrl> addresses(ClientUrl url) {
    if (url.numeric() || url.host().equals("localhost")) {
      return List.of(url);
    }
    try {
      return Stream.of(InetAddress.getAllByName(url.host()))
          .map(address -> new ClientUrl(url.secure(), address.getHostAddress(), url.port()))
          .toList();
    } catch (UnknownHostException unknown) {
      return List.of();
    }
  }

  private static @Nullable Member member(ClientUrl url) {
    if (!LocalEndpoint.isLocal(url) && !LocalEndpoint.onBridge(url)) {
      return null;
    }
    List<Member> found = EtcdFinder.SYSTEM.processes().at(url, process -> member(url, process));
    return found.size() == 1 ? found.getFirst() : null;
  }

  private static @Nullable Member member(ClientUrl url, EtcdProcess process) {
    StartSettings settings = settings(process);
    return settings != null
            && settings.listensAt(url)
            && process.inOurNetwork() == LocalEndpoint.isLocal(url)
        ? new Member(process, settings)
        : null;
  }

  /** Returns the options that a process was started with, or null if we can't read them. */
  static @Nullable StartSettings settings(EtcdProcess process) {
    Map<String, String> environment = process.environment();
    String file = process.embeddedConfigFile();
    if (file == null) {
      file =
          StartSettings.configFile(
              process.commandLine(), environment == null ? Map.of() : environment);
    }
    if (file != null) {
      String text = process.text(file);
      Map<String, String> keys = text == null ? null : keys(text);
      return keys == null ? null : StartSettings.ofFile(keys);
    }
    return environment == null
        ? StartSettings.of(process.commandLine())
        : StartSettings.of(process.commandLine(), environment);
  }

  /**
   * Parses etcd's configuration file into a map from flag name to value. Only single values are
   * included, not lists. Returns null if the text is not valid YAML.
   */
  static @Nullable Map<String, String> keys(String text) {
    AnyFault faults = new AnyFault();
    YamlNode document = YamlReader.read(text, faults);
    if (faults.any || (document != null && !(document instanceof YamlNode.Mapping))) {
      return null;
    }
    Map<String, String> keys = new HashMap<>();
    if (document instanceof YamlNode.Mapping mapping) {
      addValues(mapping, "", keys);
      for (YamlNode.Entry entry : mapping.entries()) {
        if (entry.value() instanceof YamlNode.Mapping section) {
          switch (entry.key()) {
            case "client-transport-security" -> addValues(section, "", keys);
            case "peer-transport-security" -> addValues(section, "peer-", keys);
            default -> {}
          }
        }
      }
    }
    return keys;
  }

  private static void addValues(YamlNode.Mapping mapping, String prefix, Map<String, String> keys) {
    for (YamlNode.Entry entry : mapping.entries()) {
      if (entry.value() instanceof YamlNode.Scalar scalar && !scalar.isNull()) {
        Boolean truth = scalar.asBoolean();
        keys.put(prefix + entry.key(), truth == null ? scalar.text() : truth.toString());
      }
    }
  }

  /**
   * Returns the client URLs of a member in a container. Only URLs with one of the container's own
   * IP addresses are included.
   */
  static List<ClientUrl> containerUrls(EtcdProcess process, StartSettings settings) {
    List<String> addresses = process.isRootless() ? List.of() : process.addresses();
    return settings.clientUrls(addresses).stream()
        .filter(url -> addresses.contains(url.host()))
        .toList();
  }
}
