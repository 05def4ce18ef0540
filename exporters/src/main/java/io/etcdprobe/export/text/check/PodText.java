package io.etcdprobe.export.text.check;

import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.core.check.CheckReport.Item;
import io.etcdprobe.core.check.Topic;
import io.etcdprobe.core.common.installation.InstallationKind;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.text.Plural;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.finding.Doubt;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.pod.PodReadings;
import io.etcdprobe.core.watch.pod.PodState;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Describes the pods of a cluster that was checked through kubectl. */
public final class PodText {

  private PodText() {}

  /** Returns where etcd was found, as in " in statefulset/etcd (namespace milvus)". */
  public static String place(PodReadings readings) {
    if (readings.direct()) {
      return " through its sidecars";
    }
    return readings.statefulSet().isEmpty()
        ? " in the control plane's pods"
        : " in statefulset/%s (namespace %s)"
            .formatted(readings.statefulSet(), readings.namespace());
  }

  /** Returns a sentence on where the credentials come from, or "" if none are needed. */
  public static String credentials(PodReadings readings) {
    return readings.secrets().isEmpty()
        ? ""
        : "Using the credentials in " + secrets(readings) + ", which stay in memory.";
  }

  /**
   * Adds the rows about the pods, and about what could not be seen.
   *
   * @param report the result without the pods
   * @param rated the same with {@link CheckReport#with(PodReadings)}
   */
  public static CheckReport addTo(CheckReport report, CheckReport rated, PodReadings readings) {
    List<Risk> risks = risks(readings);
    List<Item> items = new ArrayList<>();
    if (!readings.direct()) {
      items.add(pods(readings, risks, report.status()));
    }
    String unseen = unseen(readings);
    if (!unseen.isEmpty()) {
      items.add(new Item(Topic.ACCESS, null, unseen));
    }
    List<Step> next = report.next();
    if (blind(readings) && report.status() == Status.OK && readings.statefulSet().isEmpty()) {
      next =
          List.of(
              Step.of(
                  "To see the rest, pass --cacert, --cert and --key, or install etcd-probe's"
                      + " chart."));
    }
    WatchReport watch = report.watch();
    if (report.status() == Status.UNKNOWN
        && !readings.secrets().isEmpty()
        && watch != null
        && watch.doubts().stream().anyMatch(doubt -> doubt.kind() == Doubt.Kind.TESTS_FAIL)) {
      next =
          List.of(
              Step.of(
                  "If etcd rejects the credentials in %s, pass others with --user and --password-file, or with --cert and --key."
                      .formatted(secrets(readings))));
    }
    CheckReport full = rated.withRows(items);
    if (!readings.leads(report.status())) {
      return full.withNext(next);
    }
    Risk lead = risks.getFirst();
    return full.withLead(lead.title, lead.impact, lead.remedy);
  }

  private static boolean blind(PodReadings readings) {
    return !readings.lacking().isEmpty() && readings.sidecars().isEmpty();
  }

  /** Returns sentences on what could not be read, or "". */
  private static String unseen(PodReadings readings) {
    List<String> sentences = new ArrayList<>();
    if (blind(readings)) {
      sentences.add(readings.lacking() + " Not checked: writes, alarms and the member list.");
    }
    sentences.add(readings.unread());
    if (!readings.strangers().isEmpty()) {
      sentences.add(
          "Ignored the sidecar of "
              + WordList.of(readings.strangers())
              + ", which reports other members.");
    }
    if (!readings.nodesDenied().isEmpty()) {
      sentences.add("The nodes' state is unknown, because " + readings.nodesDenied());
    }
    sentences.removeIf(String::isEmpty);
    return String.join(" ", sentences).replaceFirst("\\.$", "");
  }

  private static String secrets(PodReadings readings) {
    return WordList.of(readings.secrets().stream().map(name -> "secret/" + name).toList());
  }

  private record Risk(String title, String fact, String impact, List<Step> remedy) {
    Risk(String title, String fact, String impact, String remedy) {
      this(title, fact, impact, List.of(Step.of(remedy)));
    }
  }

  private static List<Risk> risks(PodReadings readings) {
    List<Risk> risks = new ArrayList<>();
    if (!readings.unreported().isEmpty()) {
      String nodes = WordList.of(readings.unreported().stream().map(Step::name).toList());
      risks.add(
          new Risk(
              "etcd is healthy, but the kubelet on " + nodes + " has stopped reporting",
              "",
              "The API server on that node may be down, and the others then get all requests.",
              List.of(
                  InstallationKind.readApiServerLog(
                          Step.of(
                              "Unless the node has just booted, see whether its kubelet runs. If it"
                                  + " does, read the API server's log"))
                      .on(nodes),
                  InstallationKind.renewApiServerCertificate(
                          Step.of("If etcd rejects a certificate from kubeadm, renew it"))
                      .on(nodes))));
    }
    if (readings.ephemeral()) {
      risks.add(
          new Risk(
              "The data is not on a persistent volume",
              "the data is on an emptyDir or in the container",
              "A member loses its data when its pod is deleted, as in a drain or an update.",
              "Save a snapshot. Then create the StatefulSet again with a volumeClaimTemplate (in"
                  + " Bitnami's chart, persistence.enabled=true), and restore the snapshot."));
    }
    List<PodState> together = readings.crowded();
    if (!together.isEmpty()) {
      risks.add(
          new Risk(
              "A majority of the members shares one node",
              together.size() + " run on " + together.getFirst().node(),
              "If that node fails or is drained, all writes stop.",
              "Give the pods a required podAntiAffinity on kubernetes.io/hostname (in Bitnami's"
                  + " chart, podAntiAffinityPreset=hard)."));
    }
    return risks;
  }

  private static Item pods(PodReadings readings, List<Risk> risks, Status overall) {
    List<PodState> pods = readings.pods();
    long ready = pods.stream().filter(pod -> pod.phase() == PodState.Phase.READY).count();
    List<String> parts = new ArrayList<>();
    parts.add(ready + " of " + pods.size() + " ready");
    new TreeMap<>(readings.nodes())
        .forEach((name, node) -> {
          if (!node.ready() || node.cordoned()) {
            parts.add("node " + name + (node.ready() ? " is cordoned" : " is NotReady"));
          }
        });
    risks.stream().map(Risk::fact).filter(fact -> !fact.isEmpty()).forEach(parts::add);
    if (readings.singleNode()) {
      parts.add("all on the only node");
    }
    parts.add(Plural.of(pods.stream().mapToInt(PodState::restarts).sum(), "restart"));
    pods.stream()
        .flatMap(pod -> Stream.ofNullable(pod.volume()))
        .map(PodState.Volume::storageClass)
        .filter(name -> !name.isEmpty())
        .distinct()
        .forEach(name -> parts.add("storage class " + name));
    parts.add(
        readings.sidecars().isEmpty()
            ? "no sidecar"
            : Plural.of(readings.sidecars().size(), "sidecar"));
    return new Item(Topic.PODS, readings.status(overall), String.join(", ", parts));
  }
}
