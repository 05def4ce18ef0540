package io.etcdprobe.core.watch.pod;

import com.google.errorprone.annotations.CompileTimeConstant;
import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.text.Argument.Trusted;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Remedies;
import io.etcdprobe.core.finding.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Builds the steps that change a member's pod. A new template restarts all members, which ends the
 * quorum while one is down. So a limit is first raised in place, on the one pod.
 */
record PodAdvice(PodReadings readings, PodState pod) {

  private static final long MEBIBYTE = 1 << 20;

  /** etcd needs about 100 MiB without any data, and two to four CPUs (its hardware guide). */
  private static final long LEAST_MEMORY = 512 * MEBIBYTE;

  private static final double LEAST_CPUS = 1;

  static String mebibytes(long bytes) {
    return Math.ceilDiv(bytes, MEBIBYTE) + "Mi";
  }

  static String millicores(double cpus) {
    return Math.round(cpus * 1000) + "m";
  }

  /** Replaces the advice for a stall, which is written for someone on the node. */
  Finding fit(Finding finding) {
    if (finding.severity() == Severity.INFO) {
      return finding;
    }
    if (!finding.contributors().isEmpty() && finding.cause().stalls()) {
      return finding.withAdvice(
          Step.concat(
              leaderMoves(finding), Remedies.load(finding.member(), finding.contributors())));
    }
    StallReason reason = finding.reason();
    boolean shared = reason != null && reason.detail() != null && reason.detail().shared();
    if (reason != null && reason.kind() == WaitReason.CPU_LIMIT && !shared) {
      return finding.withAdvice(moreCpu());
    }
    boolean disk = finding.cause() == Cause.DISK_SLOW || finding.cause() == Cause.DISK_STALL;
    if (readings.statefulSet().isEmpty()) {
      return disk && !readings.sidecars().containsKey(pod.name())
          ? finding.withAdvice(
              Step.concat(
                  leaderMoves(finding),
                  List.of(
                      Step.of("Check the storage of %s for throttling.".formatted(pod.node())),
                      Step.of("Only etcd-probe's chart can name a pod that keeps the disk busy."),
                      neighbors())))
          : finding;
    }
    if (reason != null && shared) {
      return finding.withAdvice(Remedies.of(finding.member(), reason));
    }
    if (finding.cause() == Cause.DISK_FULL && !Measure.READ_ONLY.isIn(finding.evidence())) {
      return finding.withAdvice(expand().orElse(finding.advice()));
    }
    if (reason != null && reason.kind() == WaitReason.MEMORY_LIMIT) {
      return finding.withAdvice(moreMemory());
    }
    if (finding.cause() == Cause.NETWORK_PARTITION) {
      Step policies =
          kubectl(
                  "See whether a NetworkPolicy blocks its peer port",
                  "describe networkpolicies --namespace")
              .value(new Trusted(readings.namespace()));
      return finding.withAdvice(Step.concat(List.of(policies), finding.advice()));
    }
    if (finding.cause() == Cause.UNRESPONSIVE) {
      return finding.withAdvice(
          Step.concat(
              List.of(Step.readLog("See what it logs", finding.member())),
              sidecar("what etcd waits for")));
    }
    if (!disk) {
      return finding;
    }
    PodState.Volume volume = pod.volume();
    String storage = volume == null ? "" : volume.storageClass();
    List<Step> steps = new ArrayList<>(leaderMoves(finding));
    steps.add(
        Step.of(
            "Check the volume%s for throttling, or use a faster storage class%s."
                .formatted(
                    volume == null || volume.claim().isEmpty() ? "" : " of " + volume.claim(),
                    storage.isEmpty() ? "" : " than " + storage)));
    steps.addAll(sidecar("why the disk is slow"));
    steps.add(neighbors());
    return finding.withAdvice(steps);
  }

  private static List<Step> leaderMoves(Finding finding) {
    return finding.advice().stream()
        .filter(step -> step.action() == Step.Action.MOVE_LEADER)
        .toList();
  }

  private Step neighbors() {
    return kubectl(
            "To see what else runs on its node", "get pods --all-namespaces --field-selector")
        .value(new Trusted("spec.nodeName=" + pod.node()));
  }

  private List<Step> sidecar(String question) {
    return readings.sidecars().containsKey(pod.name())
        ? List.of()
        : List.of(Step.of("Only etcd-probe's sidecar can show " + question + "."));
  }

  /** Returns the step that shows why a pod does not run. */
  List<Step> describe() {
    return List.of(
        pod.phase() == PodState.Phase.MISSING
            ? inNamespace(
                "See why it is not created", "describe statefulset", readings.statefulSet())
            : inNamespace("See its events", "describe pod", pod.name()));
  }

  /** Returns the steps for a pod whose node does not respond. */
  List<Step> lostNode() {
    return List.of(
        Step.of(
                "Check the node %s in its console, and restart it if it hangs."
                    .formatted(pod.node()))
            .then(
                kubectl("To see its last report", "describe node").value(new Trusted(pod.node()))),
        Step.of("Restart or drain no other member's node until it is back."));
  }

  List<Step> moreCpu() {
    return raise("cpu", "CPU", millicores(Math.max(LEAST_CPUS, 2 * pod.limits().cpus())));
  }

  List<Step> moreMemory() {
    long limit = pod.limits().memoryBytes();
    return limit == 0
        ? List.of(
            Step.of("The node ran out of memory, so give etcd a memory request."),
            inNamespace("To see its requests", "describe pod", pod.name()))
        : raise("memory", "memory", mebibytes(Math.max(LEAST_MEMORY, 2 * limit)));
  }

  private List<Step> raise(String resource, String title, String value) {
    if (readings.statefulSet().isEmpty()) {
      return List.of(
          Step.of("Remove the %s limit from etcd's manifest on %s.".formatted(title, pod.node())));
    }
    String amount = "{\"%s\":\"%s\"}".formatted(resource, value);
    String patch =
        "{\"spec\":{\"containers\":[{\"name\":\"%s\",\"resources\":{\"limits\":%s%s}}]}}"
            .formatted(
                pod.container(),
                amount,
                pod.limits().guaranteed() ? ",\"requests\":" + amount : "");
    return List.of(
        inNamespace(
                "Unless you just did, raise its " + title + " limit (needs Kubernetes 1.33)",
                "patch pod",
                pod.name())
            .words("--subresource resize --patch")
            .value(new Trusted(patch)),
        Step.of("When all members are up, raise it in the chart or StatefulSet too."));
  }

  /** Returns the steps for the error that ends each start. */
  List<Step> afterExit(PodReadings.LoggedExit exit) {
    if (exit.cause() == Cause.DISK_FULL) {
      return expand().orElse(exit.advice());
    }
    PodState.Volume volume = pod.volume();
    if (exit.cause() != Cause.MEMBER_REMOVED || volume == null || volume.claim().isEmpty()) {
      // A StatefulSet does not always replace a pod that never becomes ready.
      return exit.advice().stream().anyMatch(step -> step.action() == Step.Action.FIX_FLAGS)
          ? Step.concat(
              exit.advice(),
              List.of(
                  inNamespace("If its pod is not replaced, delete it", "delete pod", pod.name())))
          : exit.advice();
    }
    return List.of(
        Step.etcdctl("If it should be a member, add it again", "member add")
            .reported(pod.member())
            .words("--peer-urls")
            .reported(pod.peerUrl().isEmpty() ? "PEER_URL" : pod.peerUrl()),
        inNamespace(
                "Then delete its old data, so that it joins (needs"
                    + " ETCD_INITIAL_CLUSTER_STATE=existing)",
                "delete --wait=false",
                "pvc/" + volume.claim())
            .value(new Trusted("pod/" + pod.name())));
  }

  /** Returns the steps that double the pod's claim, if it has one. */
  private Optional<List<Step>> expand() {
    PodState.Volume volume = pod.volume();
    if (volume == null || volume.claim().isEmpty()) {
      return Optional.empty();
    }
    String text = "If its storage class allows it, expand the claim " + Step.name(volume.claim());
    return Optional.of(
        List.of(
            volume.bytes() == 0
                ? inNamespace(text, "edit pvc", volume.claim())
                : inNamespace(text, "patch pvc", volume.claim())
                    .words("--patch")
                    .value(
                        new Trusted(
                            "{\"spec\":{\"resources\":{\"requests\":{\"storage\":\"%dGi\"}}}}"
                                .formatted(Math.ceilDiv(2 * volume.bytes(), 1L << 30)))),
            Step.of("Otherwise, replace the member with one that has a larger claim.")));
  }

  /** Returns the step that gives each member a pod. */
  Step scale(int members) {
    return inNamespace(
            "Give each member a pod again",
            "scale --replicas=COUNT",
            "statefulset/" + readings.statefulSet())
        .fill("COUNT", new Trusted(String.valueOf(members)));
  }

  private Step inNamespace(String text, @CompileTimeConstant String verb, String name) {
    return kubectl(text, verb)
        .words("--namespace")
        .value(new Trusted(readings.namespace()))
        .value(new Trusted(name));
  }

  private static Step kubectl(String text, @CompileTimeConstant String arguments) {
    return Step.run(text, "kubectl").words(arguments);
  }
}
