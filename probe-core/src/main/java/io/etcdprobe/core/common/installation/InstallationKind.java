package io.etcdprobe.core.common.installation;

import io.etcdprobe.core.common.text.Step;

/**
 * The commands that differ between the ways to install etcd. {@code docs/development/steps.md}
 * shows them, and says which ones a test runs.
 *
 * <p>In a command, {@code SERVICE} stands for the unit, container or StatefulSet, {@code NAMESPACE}
 * for the pod's namespace, and {@code MEMBER} for the member's name. An empty command means that
 * there is none. Discovery supplies the log's command for the kinds that run on a node.
 */
public enum InstallationKind {
  /** A static pod. The kubelet restarts it when its manifest changes, and after a crash. */
  KUBEADM(
      "sudo systemctl restart kubelet",
      "kubectl exec --namespace kube-system etcd-MEMBER --",
      "sudo kubeadm certs renew etcd-server && sudo kubeadm certs renew etcd-peer"
          + " && sudo kubeadm certs renew etcd-healthcheck-client"
          + " && sudo kubeadm certs renew apiserver-etcd-client"),

  /**
   * A part of the k3s server, which has no etcdctl. A start rewrites each certificate that has
   * under 120 days left (pkg/daemons/control/deps). A rotation would delete the files that sidecars
   * mount.
   */
  K3S("sudo systemctl restart k3s", "", "sudo systemctl restart k3s"),

  /** A static pod that the RKE2 server writes. It renews its certificates as k3s does. */
  RKE2("sudo systemctl restart rke2-server", "", "sudo systemctl restart rke2-server"),

  /** A unit of its own, as from a Debian or Red Hat package, or kubespray. */
  SYSTEMD("sudo systemctl restart SERVICE", "", ""),

  /** A container, whose flags change only when it is created again. */
  DOCKER("sudo docker restart SERVICE", "sudo docker exec SERVICE", ""),

  /** A pod of a StatefulSet, which has the member's name. */
  POD(
      "kubectl delete pod --namespace NAMESPACE MEMBER",
      "kubectl exec --namespace NAMESPACE MEMBER --",
      ""),

  /** Anything else. The steps then say in words what to do. */
  OTHER("", "", "");

  private final String restart;
  private final String enter;
  private final String renew;

  InstallationKind(String restart, String enter, String renew) {
    this.restart = restart;
    this.enter = enter;
    this.renew = renew;
  }

  /** Appends the command that prints the log of etcd's static pod on its node. */
  public static Step readPodLog(Step step) {
    return step.words("sudo sh -c 'tail -n 50 /var/log/pods/kube-system_etcd-*/etcd/*.log'");
  }

  /** Appends the command that prints the log of the API server's static pod on its node. */
  public static Step readApiServerLog(Step step) {
    return step.words(
        "sudo sh -c 'tail -n 20 /var/log/pods/kube-system_kube-apiserver-*/kube-apiserver/*.log'");
  }

  /** Appends kubeadm's command that renews the API server's client certificate for etcd. */
  public static Step renewApiServerCertificate(Step step) {
    return step.words("sudo kubeadm certs renew apiserver-etcd-client");
  }

  /** Returns the command that starts a member, or restarts it with its current settings. */
  String restart() {
    return restart;
  }

  /** Returns the words before a command that should run in the member's container. */
  String enter() {
    return enter;
  }

  /** Returns the command that renews all certificates of a member. */
  String renew() {
    return renew;
  }
}
