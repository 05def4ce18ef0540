package io.etcdprobe.export.text.explain;

import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.explain.Explanation;
import io.etcdprobe.core.explain.Incident;
import io.etcdprobe.core.explain.LeaderOutage;
import io.etcdprobe.core.explain.event.Event;
import io.etcdprobe.core.explain.event.EventType;
import io.etcdprobe.core.explain.evidence.UnreadMember;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.watch.history.RecordedIncident;
import io.etcdprobe.export.text.FindingImpactText;
import io.etcdprobe.export.text.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Describes the impact of an incident on the cluster and its clients. */
public record ImpactText(Explanation explanation, Incident incident) {

  /**
   * Returns one or more sentences. The effect on clients comes first, and the effect on the cluster
   * follows.
   */
  public List<String> sentences() {
    List<String> sentences = new ArrayList<>();
    if (!incident.impact().isEmpty()) {
      sentences.add(incident.impact());
    }
    RecordedIncident recorded = incident.recorded();
    if (sentences.isEmpty() && recorded != null && recorded.main().finding().impact() != null) {
      sentences.add("Reported at the time: " + FindingImpactText.of(recorded.main().finding()));
    }
    Cause cause = incident.culprit().map(Incident.Culprit::cause).orElse(null);
    if (cause == Cause.RECREATED) {
      sentences.add("The new cluster has none of the earlier keys.");
    } else if (cause == Cause.DOWN_TOGETHER) {
      sentences.add("etcd could not serve writes while the members were down.");
    } else {
      leadership().ifPresent(sentences::add);
      exits().ifPresent(sentences::add);
    }
    if (!sentences.isEmpty()) {
      return sentences;
    }
    boolean mayCostLeadership =
        incident.culprit().map(culprit -> culprit.cause().affectsAllMembers()).orElse(true);
    return List.of(
        mayCostLeadership && !explanation.electionsKnown()
            ? "The effect on the leader is unknown, because the logs have no info-level lines."
            : "The sources do not show an effect on clients.");
  }

  private Optional<String> leadership() {
    LeaderOutage outage = incident.outage();
    if (outage != null && outage.quorumLost()) {
      return Optional.of(
          "The cluster of %d members had no quorum%s."
              .formatted(outage.voters(), outage.ended() ? "" : ", and no log shows a new leader"));
    }
    String elections = Quantity.count(incident.elections(), "election", "elections");
    String leader = outage == null ? null : outage.leader();
    if (outage != null && leader != null && !leader.equals(outage.member())) {
      return Optional.of(
          "The leader %s was lost%s."
              .formatted(
                  place(leader),
                  incident.elections() == 0 ? "" : ", and the cluster held " + elections));
    }
    if (incident.elections() > 0) {
      return Optional.of("The cluster held " + elections + ".");
    }
    if (outage != null && !outage.ended()) {
      return Optional.of("No log shows that " + outage.member() + " found a leader.");
    }
    if (incident.kind() == Incident.Kind.LEADERSHIP
        && (outage == null || incident.impact().isEmpty())) {
      return Optional.of("The leadership was lost or at risk.");
    }
    return of(EventType.LEADER_MOVED).isEmpty()
        ? Optional.empty()
        : Optional.of("The leadership was moved on request.");
  }

  private String place(String member) {
    return explanation.others().stream()
        .filter(other -> other.name().equals(member))
        .map(UnreadMember::place)
        .findFirst()
        .orElse(member);
  }

  private Optional<String> exits() {
    List<String> members =
        of(EventType.DIED, EventType.OUT_OF_MEMORY, EventType.STOPPED).stream()
            .filter(event -> event.fromNanos() <= incident.time().toNanos())
            .map(Event::member)
            .distinct()
            .toList();
    return members.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "etcd exited on " + WordList.of(members) + ". A member that is down does not vote.");
  }

  private List<Event> of(EventType... types) {
    return incident.course().stream().filter(event -> event.is(types)).toList();
  }
}
