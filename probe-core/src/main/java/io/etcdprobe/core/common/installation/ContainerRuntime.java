package io.etcdprobe.core.common.installation;

/** A node's container runtime, through which root reaches a sidecar without the API server. */
public enum ContainerRuntime {
  /** Its ctr is always installed, unlike crictl. It also lists containers that have exited. */
  CONTAINERD(
      "sudo ctr -n k8s.io task exec --exec-id $$ $(sudo ctr -n k8s.io task ls -q | grep -Fx"
          + " \"$(sudo ctr -n k8s.io container ls -q"
          + " 'labels.\"io.kubernetes.container.name\"==etcd-probe,"
          + "labels.\"io.kubernetes.pod.namespace\"==kube-system')\")"),

  /** Any other runtime, such as CRI-O. */
  OTHER(
      "sudo crictl exec $(sudo crictl ps -q --name '^etcd-probe$' --label"
          + " io.kubernetes.pod.namespace=kube-system)");

  private final String enter;

  ContainerRuntime(String enter) {
    this.enter = enter;
  }

  /** Returns the runtime with a name as in a container's ID. No name means containerd. */
  public static ContainerRuntime named(String name) {
    return name.isEmpty() || name.equals("containerd") ? CONTAINERD : OTHER;
  }

  /** Returns the shell command that runs {@code check} in the node's sidecar. */
  public String check() {
    return enter + " etcd-probe check";
  }
}
