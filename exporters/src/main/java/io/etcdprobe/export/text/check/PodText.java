package io.etcdprobe.export.text.check;

import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.core.check.CheckReport.Item;
import io.etcdprobe.core.check.Topic;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.text.Plural;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.watch.pod.PodReadings;
import io.etcdprobe.core.watch.pod.PodState;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Describes the pods of a cluster that was checked through kubectl. */
public final class PodText {

  private PodText() {}

  /** Returns where etcd was found, as in " in statefulset/etcd (namespace milvus)". */
  public static String place(PodReadings readings) {
    return readings.statefulSet().isEmpty()
        ? " in the control plane's pods"
        : " in statefulset/%s (namespace %s)"
            .formatted(readings.statefulSet(), readings.namespace());
  }

  /** Returns a sentence on where the credentials come from, or "" if none are needed. */
  public static String credentials(PodReadings readings) {
    return readings.secrets().isEmpty()
        ? ""
        : "Using the credentials in "
            + WordList.of(readings.secrets().stream().map(name -> "secret/" + name).toList())
            + ", which stay in memory.";
  }

  /** Adds the rows about the pods, and about what could not be seen. */
  public static CheckReport addTo(CheckReport report, PodReadings readings) {
    List<Item> items = new ArrayList<>(report.items());
    items.add(pods(readings, report.status()));
    if (!readings.lacking().isEmpty() && readings.sidecars().isEmpty()) {
      items.add(
          new Item(
              Topic.ACCESS,
              null,
              readings.lacking() + " Not checked: writes, alarms and the member list"));
    }
    return new CheckReport(
        report.tool(),
        report.time(),
        report.status(),
        report.headline(),
        report.subject(),
        items,
        report.impact(),
        report.next(),
        report.watch(),
        report.disk(),
        report.earlier());
  }

  private static Item pods(PodReadings readings, Status overall) {
    List<PodState> pods = readings.pods();
    long ready = pods.stream().filter(pod -> pod.phase() == PodState.Phase.READY).count();
    List<String> parts = new ArrayList<>();
    parts.add(ready + " of " + pods.size() + " ready");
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
    // The findings decide the status. A pod that serves requests may not have been probed yet.
    Status status =
        ready < pods.size() && overall.compareTo(Status.WARNING) >= 0 ? Status.WARNING : Status.OK;
    return new Item(Topic.PODS, status, String.join(", ", parts));
  }
}
