package io.etcdprobe.watch.discovery;

import io.etcdprobe.core.common.installation.InstallationKind;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Describes where a distribution, such as kubeadm or k3s, installs etcd. For a running member, only
 * the distribution's name comes from the layout. Everything else is read from the process. The
 * layout's paths are used if the member is stopped, or if we have no permission to inspect it.
 *
 * @param name the name shown to the user
 * @param signature the pattern that recognizes a process of this distribution. It is matched
 *     against the program, the data directory, the word "pod" if it runs in one, and the server
 *     certificate's path
 * @param marker a path that exists if the distribution is installed
 * @param settingsFile the pod manifest, environment file or configuration file with etcd's options.
 *     It is empty if there is no such file that we can parse
 * @param defaults the values for options that {@code settingsFile} does not set. They always
 *     include {@code data-dir}
 * @param log where the log is, even after etcd has exited
 */
record Layout(
    String name,
    Pattern signature,
    String marker,
    String settingsFile,
    Map<String, String> defaults,
    LogSource log) {

  /** The directory in which the kubelet stores pod logs, with one subdirectory per pod. */
  static final String POD_LOGS = "/var/log/pods";

  /** Where the runbook moves kubeadm's manifest to stop the member. */
  static final String STOPPED_MANIFEST = "/etc/kubernetes/etcd.yaml";

  private static final LogSource UNIT_LOG = new LogSource.Journal("-u etcd");

  /** The fallback layout for any other installation. It matches every process, so it comes last. */
  static final Layout OTHER =
      new Layout(
          "",
          Pattern.compile(""),
          "/var/lib/etcd",
          "",
          Map.of("data-dir", "/var/lib/etcd"),
          LogSource.Journal.tagged(Set.of(0L)));

  /**
   * The layouts; the first match counts. Their sources are:
   *
   * <ul>
   *   <li>k3s and RKE2: k3s-io/k3s, pkg/etcd/etcd.go and pkg/daemons/executor (ToConfigFile)
   *   <li>k0s: k0sproject/k0s, pkg/component/controller/etcd.go
   *   <li>OpenShift: openshift/cluster-etcd-operator, bindata/etcd/pod.yaml
   *   <li>kubespray: kubernetes-sigs/kubespray, roles/etcd/templates/etcd.env.j2
   *   <li>kubeadm: kubernetes/kubernetes, cmd/kubeadm/app/phases/etcd/local.go
   *   <li>Red Hat and Debian: etcd.service and its EnvironmentFile in their etcd packages
   * </ul>
   */
  static final List<Layout> ALL =
      List.of(
          rancher("k3s", "k3s", "^k3s", new LogSource.Journal("-u k3s")),
          rancher("RKE2", "rke2", "/server/db/etcd\\b", pods("kube-system")),
          new Layout(
              "k0s",
              Pattern.compile("/k0s/"),
              "/var/lib/k0s/pki/etcd",
              "",
              tls("/var/lib/k0s/etcd", "/var/lib/k0s/pki/etcd/", "ca.crt", "server"),
              new LogSource.Journal("-u k0scontroller -g component=etcd")),
          new Layout(
              "OpenShift",
              Pattern.compile("/etc/kubernetes/static-pod-certs/"),
              "/etc/kubernetes/static-pod-resources/etcd-certs",
              "",
              Map.of("data-dir", "/var/lib/etcd", "listen-client-urls", "https://127.0.0.1:2379"),
              pods("openshift-etcd")),
          new Layout(
              "kubespray",
              Pattern.compile("/etc/ssl/etcd/ssl/member-"),
              "/etc/etcd.env",
              "/etc/etcd.env",
              Map.of("data-dir", "/var/lib/etcd"),
              UNIT_LOG),
          new Layout(
              "kubeadm",
              Pattern.compile("(/kubernetes/pki| pod .*)/etcd/server\\.crt$"),
              "/etc/kubernetes/pki/etcd",
              "/etc/kubernetes/manifests/etcd.yaml",
              tls("/var/lib/etcd", "/etc/kubernetes/pki/etcd/", "ca.crt", "server"),
              pods("kube-system")),
          new Layout(
              "Red Hat package",
              Pattern.compile(" /var/lib/etcd/default\\.etcd "),
              "/etc/etcd/etcd.conf",
              "/etc/etcd/etcd.conf",
              Map.of("data-dir", "/var/lib/etcd/default.etcd"),
              UNIT_LOG),
          new Layout(
              "Debian package",
              Pattern.compile(" /var/lib/etcd/default "),
              "/etc/default/etcd",
              "/etc/default/etcd",
              Map.of("data-dir", "/var/lib/etcd/default"),
              UNIT_LOG),
          OTHER);

  /** Returns the layout with a name, or {@link #OTHER}. */
  static Layout named(String name) {
    return ALL.stream().filter(layout -> layout.name.equals(name)).findFirst().orElse(OTHER);
  }

  /** Returns the row of the table of steps that applies. */
  InstallationKind kind() {
    return switch (name) {
      case "kubeadm" -> InstallationKind.KUBEADM;
      case "k3s" -> InstallationKind.K3S;
      case "RKE2" -> InstallationKind.RKE2;
      default -> log.equals(UNIT_LOG) ? InstallationKind.SYSTEMD : InstallationKind.OTHER;
    };
  }

  private static LogSource pods(String namespace) {
    return new LogSource.Pods(Path.of(POD_LOGS), namespace);
  }

  private static Layout rancher(String name, String product, String signature, LogSource log) {
    String server = "/var/lib/rancher/" + product + "/server";
    return new Layout(
        name,
        Pattern.compile(signature),
        server,
        server + "/db/etcd/config",
        tls(server + "/db/etcd", server + "/tls/etcd/", "server-ca.crt", "server-client"),
        log);
  }

  private static Map<String, String> tls(String data, String directory, String ca, String server) {
    return Map.of(
        "data-dir", data,
        "listen-client-urls", "https://127.0.0.1:2379",
        "trusted-ca-file", directory + ca,
        "cert-file", directory + server + ".crt",
        "key-file", directory + server + ".key");
  }
}
