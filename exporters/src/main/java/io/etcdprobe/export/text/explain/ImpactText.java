package io.etcdprobe.export.text.explain;

import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.Culprit;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.evidence.UnreadMember;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.watch.history.RecordedFinding;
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
    incident
        .main()
        .map(RecordedFinding::finding)
        .filter(finding -> sentences.isEmpty() && finding.impact() != null)
        .ifPresent(
            finding -> sentences.add("Reported at the time: " + FindingImpactText.of(finding)));
    Cause cause = incident.culprit().map(Culprit::cause).orElse(null);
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
            : uncounted());
  }

  /** Describes harm for which no source gives numbers. */
  private String uncounted() {
    Harm harm = incident.harm();
    return harm == null
        ? "The sources do not show an effect on clients."
        : harm.text() + ". The sources do not show how many clients were affected.";
  }

  private Optional<String> leadership() {
    Harm outage = incident.noQuorum().orElse(null);
    if (outage != null) {
      return Optional.of(
          "The cluster had no quorum"
              + (outage.ended() ? "." : ", and no source shows a new leader."));
    }
    String elections = Quantity.count(incident.elections(), "election", "elections");
    String leader = incident.lostLeader();
    if (leader != null) {
      return Optional.of(
          "The leader %s was lost%s."
              .formatted(
                  place(leader),
                  incident.elections() == 0 ? "" : ", and the cluster held " + elections));
    }
    if (incident.elections() > 0) {
      return Optional.of("The cluster held " + elections + ".");
    }
    List<Harm> gaps =
        incident.harms().stream()
            .filter(each -> each.is(Harm.Kind.LEADER_LOST, Harm.Kind.NO_LEADER))
            .toList();
    Harm open = gaps.stream().filter(each -> !each.ended()).findFirst().orElse(null);
    if (open != null) {
      return Optional.of("No log shows that " + WordList.of(open.members()) + " found a leader.");
    }
    if (incident.kind() == Incident.Kind.LEADERSHIP
        && (gaps.stream().allMatch(each -> each.length().isZero())
            || incident.impact().isEmpty())) {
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
    return incident.events().stream().filter(event -> event.is(types)).toList();
  }
}
