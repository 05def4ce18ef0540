package io.etcdprobe.core.common.installation;

import io.etcdprobe.core.common.text.Argument.Trusted;
import io.etcdprobe.core.common.text.Step;
import java.util.List;

/** A node's container runtime, through which root reaches a sidecar without the API server. */
public enum ContainerRuntime {
  /** Its ctr is always installed, unlike crictl. It also lists containers that have exited. */
  CONTAINERD(
      "sudo ctr -n k8s.io task exec --exec-id $$ $( sudo ctr -n k8s.io task ls -q | grep -Fx \"$("
          + " sudo ctr -n k8s.io container ls -q"
          + " labels.\"io.kubernetes.container.name\"==etcd-probe,"
          + "labels.\"io.kubernetes.pod.namespace\"==NAMESPACE )\" )"),

  /** Any other runtime, such as CRI-O, or the containerd that is part of k3s. */
  OTHER(
      "sudo crictl exec $( sudo crictl ps -q --name ^etcd-probe$ --label"
          + " io.kubernetes.pod.namespace=NAMESPACE )");

  private final String enter;

  ContainerRuntime(String enter) {
    this.enter = enter;
  }

  /** Returns the runtime with a name as in a container's ID. No name means containerd. */
  public static ContainerRuntime named(String name) {
    return name.isEmpty() || name.equals("containerd") ? CONTAINERD : OTHER;
  }

  /** Returns the runtime of a container, from the text of its {@code /proc/self/mountinfo}. */
  public static ContainerRuntime ofMounts(String mounts) {
    return mounts.contains("/io.containerd.") && !mounts.contains("/rancher/") ? CONTAINERD : OTHER;
  }

  /** Returns the words before a command that should run in the node's sidecar. */
  List<String> enter(String namespace) {
    return Step.of("").script(enter).fill("NAMESPACE", new Trusted(namespace)).command();
  }

  /** Returns the step that runs {@code check} in the sidecar of the node where the reader is. */
  public Step check(String text) {
    return new Step(text, enter(ControlPlane.SYSTEM)).words("etcd-probe check");
  }
}
