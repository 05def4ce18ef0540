package io.etcdprobe.cli.settings;

import io.etcdprobe.cli.common.Environment;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.installation.Shell;
import io.etcdprobe.core.common.text.Argument.Trusted;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.export.text.check.PodText;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.discovery.EtcdFinder;
import io.etcdprobe.watch.discovery.LocalEtcd;
import io.etcdprobe.watch.discovery.LocalMachine;
import io.etcdprobe.watch.kubernetes.Pods;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a command is about, as {@link TargetFinder} has found it. The kind of target decides which
 * sources of evidence exist.
 */
public sealed interface Target {

  /** Returns the settings for connecting, completed with what discovery has found. */
  Settings settings();

  /**
   * Returns the etcd on this machine. Returns null if there is none, or if it is not among the
   * endpoints that the user gave.
   */
  default @Nullable LocalEtcd local() {
    return null;
  }

  /** A member that runs on this machine. In a container, its process may not be visible. */
  record Running(Settings settings, LocalEtcd local) implements Target {}

  /** A member that is installed on this machine, but does not run. */
  record Stopped(Settings settings, LocalEtcd local) implements Target {}

  /** A cluster that the kubectl plugin has selected. */
  record InPods(Settings settings, Pods pods, KubernetesOptions selectedBy) implements Target {}

  /** Endpoints at which no member's process or files are visible. */
  record Remote(Settings settings) implements Target {}

  /** A sidecar that answers instead of the members. The credentials are the sidecar's. */
  record Sidecar(Settings settings, String address) implements Target {}

  /**
   * No etcd was found, and the user named none.
   *
   * @param reason a line for the log of a sidecar that keeps searching
   */
  record None(Settings settings, String reason) implements Target {}

  /** Returns whether there is one endpoint, and it comes from ETCDCTL_ENDPOINTS. */
  default boolean endpointFromShell() {
    SettingValue value = settings().get(ClusterOptions.ENDPOINTS);
    return value != null
        && EtcdctlVariables.isOrigin(value.origin())
        && !value.text().contains(",");
  }

  /**
   * Returns whether the user asked for certain endpoints, and not just for this node's member. On a
   * node, ETCDCTL_ENDPOINTS is often set to that member for every shell.
   */
  default boolean endpointsChosen() {
    LocalEtcd local = local();
    boolean onlyTheNode = endpointFromShell() && local != null && local.ofNode();
    return settings().endpointsGiven() && !onlyTheNode;
  }

  /**
   * Rejects a discovered etcd that is not the node's member. Commands that answer for the node, or
   * that change the cluster, call this before they connect.
   *
   * @throws ProbeException with a one-line message that names the etcd that was found
   */
  default void requireNodeMember() throws ProbeException {
    LocalEtcd local = local();
    if (!settings().endpointsGiven() && local != null && !local.ofNode()) {
      throw new ProbeException(
          "found only %s. If you mean that one, pass --endpoints %s"
              .formatted(local.name(), local.endpoint()));
    }
  }

  /** Returns whether an endpoint is on this machine or belongs to the local member's container. */
  default boolean isLocal(URI endpoint, LocalMachine machine) {
    ClientUrl url = ClientUrl.of(endpoint);
    LocalEtcd local = local();
    return !(this instanceof InPods)
        && (machine.isLocal(url)
            || (local != null && EtcdFinder.same(ClientUrl.of(local.endpoint()), url)));
  }

  /**
   * Returns one line on what discovery has added to the settings. It is empty if that is nothing.
   */
  default String discovery() {
    LocalEtcd local = local();
    return this instanceof InPods cluster
        ? PodText.credentials(cluster.pods().readings())
        : local != null && settings().usesFoundValues() ? local.summary() : "";
  }

  /** Returns how etcd is installed, with steps that connect as these settings do. */
  default Installation installation(Environment environment) {
    Shell shell = environment.shell();
    LocalEtcd local = local();
    List<String> options = new ArrayList<>();
    Map<String, String> variables = new HashMap<>();
    for (Setting<?> setting : ClusterOptions.CONNECTION) {
      SettingValue value = settings().get(setting);
      if (value == null) {
        continue;
      }
      boolean given = settings().given(setting);
      if (given && !isKept(value.origin(), shell) && shell.user() != Shell.User.SERVICE) {
        options.addAll(
            Step.of("").script(setting.option()).value(new Trusted(value.text())).command());
      }
      // etcdctl would resolve a link in another process's files against the node's root.
      if (!setting.equals(ClusterOptions.SERVER_NAME)
          && !setting.equals(ClusterOptions.PASSWORD_FILE)
          && (given || local == null || local.ofNode())) {
        variables.put(EtcdctlVariables.name(setting), value.text());
      }
    }
    Password password = settings().password();
    if (options.contains(ClusterOptions.USER.option())
        && !options.contains(ClusterOptions.PASSWORD_FILE.option())
        && password != null
        && !isKept(password.origin(), shell)
        && !(this instanceof InPods && EtcdctlVariables.isOrigin(password.origin()))) {
      // A password is never printed.
      options.addAll(List.of(ClusterOptions.PASSWORD_FILE.option(), "PASSWORD_FILE"));
    }
    return this instanceof InPods cluster
        ? cluster.selectedBy().installation(options)
        : environment.machine().installation(local, shell.connected(options, variables));
  }

  /** Returns whether a step inherits a value. sudo removes the variable that it may come from. */
  private static boolean isKept(String origin, Shell shell) {
    return shell.user() == Shell.User.ROOT && EtcdctlVariables.isOrigin(origin);
  }
}
