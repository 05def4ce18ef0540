package io.etcdprobe.export.text.explain;

import io.etcdprobe.core.common.text.Where;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.incident.MissingInput;
import java.util.ArrayList;
import java.util.List;

/**
 * Describes an input that explain asks for.
 *
 * @param what a noun phrase
 * @param detail the rest of the phrase, which a summary leaves out
 */
public record MissingText(String what, String detail) {

  /** Describes an input. */
  public static MissingText of(MissingInput missing) {
    List<String> members = safeNames(missing.members());
    String names = String.join(", ", members);
    String then = " from that time";
    return switch (missing.kind()) {
      case LOG ->
          new MissingText(
              (members.size() > 1 ? "the logs of " : "the log of ") + WordList.of(members),
              " from that minute");
      case LEADER_LOG -> new MissingText("the log of the leader", " from that minute");
      case OTHER_LOG -> new MissingText("the log of another member", " from that minute");
      case WITNESS_LOG ->
          new MissingText(
              "the log of " + (members.isEmpty() ? "another member" : String.join(" or ", members)),
              " (to see whether it had a leader)");
      case MEMBER_NAME ->
          new MissingText(
              "the name of %s (it may be %s, whose log has no member ID)"
                  .formatted(
                      members.getFirst(), String.join(" or ", members.subList(1, members.size()))),
              ": etcdctl member list");
      case STARTUP_LOG ->
          new MissingText(
              "the first log lines after etcd started", " (to see which members it waits for)");
      case CONTAINER_NAME ->
          new MissingText(
              "the name of the killed container", ": docker ps -a --no-trunc, or crictl ps -a");
      case LOGS_OR_METRICS -> new MissingText("logs or metrics of " + names, then);
      case METRICS ->
          new MissingText("metrics of " + names, " (to tell a slow disk from CPU starvation)");
      case LOGS -> new MissingText("logs of " + names, " (to see the order of events)");
      case ETCD_LOGS ->
          new MissingText("the logs of all etcd members", then + ", as no line is etcd's own");
      case ALL_LOGS -> new MissingText("the logs of all etcd members", then);
      case ALL_METRICS -> new MissingText("the metrics of all etcd members", then);
    };
  }

  /** Returns the labels that are names, and then one phrase for all others. */
  static List<String> safeNames(List<String> labels) {
    List<String> names = new ArrayList<>(labels);
    names.removeIf(label -> !(Where.of(label) instanceof Where.Named));
    int unnamed = labels.size() - names.size();
    if (unnamed > 0) {
      names.add(unnamed == 1 ? "the unnamed member" : "the unnamed members");
    }
    return names;
  }

  /** Returns the whole phrase. */
  public String full() {
    return what + detail;
  }
}
