package io.etcdprobe.lab.night;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.lab.campaign.Observation.Injected;
import io.etcdprobe.lab.campaign.Observation.Leader;
import io.etcdprobe.lab.campaign.Observation.Machine;
import java.util.List;

/** A line of a night's journal. Times are seconds since the night began. */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "type")
public sealed interface Entry {

  /** The first entry. */
  record Began(int seed, long epochMillis) implements Entry {}

  /** The last entry of a night that ran to its end. */
  record Ended(double at, List<Leader> leaders) implements Entry {}

  /** A trouble as it was carried out. */
  record Happened(Trouble.Kind kind, List<Injected> injected) implements Entry {

    public double from() {
      return injected.stream().mapToDouble(Injected::from).min().orElseThrow();
    }

    public double to() {
      return injected.stream().mapToDouble(Injected::to).max().orElseThrow();
    }

    /** Returns the members that had a fault, in the order of their names. */
    public List<String> members() {
      return injected.stream().map(Injected::member).distinct().sorted().toList();
    }
  }

  /** A compaction that succeeded. */
  record Compacted(double at) implements Entry {}

  /** A request of the independent client. */
  record Request(String member, boolean write, double sent, double took, boolean failed)
      implements Entry {}

  /**
   * A sidecar's status.
   *
   * @param anonymousKib its RssAnon, or 0 if it did not run
   * @param json its {@code /api/v1/findings}, or an empty object if it did not respond
   */
  record Sample(String node, double at, long anonymousKib, JsonNode json) implements Entry {}

  /**
   * The answer of {@code check} or {@code explain}.
   *
   * @param round the trouble's key, and "-during" or "-after"
   * @param text what it printed
   * @param json the result, or an empty object if there was none
   */
  record Asked(
      String node,
      String round,
      String command,
      double from,
      double to,
      int exit,
      String text,
      JsonNode json)
      implements Entry {}

  /**
   * A visit to a sidecar's status page.
   *
   * @param served whether the page itself was served
   * @param history its {@code /api/v1/history}, or an empty object if it did not respond
   */
  record Page(String node, String round, double at, boolean served, JsonNode history)
      implements Entry {}

  /** An exit of a sidecar that the lab did not ask for. */
  record Crash(String node, double at, int exit) implements Entry {}

  /** What Alertmanager sent to the webhook. */
  record Notification(double at, JsonNode json) implements Entry {}

  /** Prometheus's series {@code ALERTS_FOR_STATE}, which tell when each alert became pending. */
  record Pending(JsonNode json) implements Entry {}

  /** The worst that the machine did in a period. */
  record Load(double from, double to, Machine machine) implements Entry {}

  /** Something that did not go as the lab had planned. */
  record Note(double at, String text) implements Entry {}
}
