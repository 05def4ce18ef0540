package io.etcdprobe.lab.night.score;

import io.etcdprobe.lab.campaign.Observation.Harm;
import io.etcdprobe.lab.campaign.Oracle;
import io.etcdprobe.lab.night.Entry;
import io.etcdprobe.lab.score.Scoring;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** What happened in a night, by the definitions of the campaign. No answer has a part in it. */
final class Truth {

  private final List<Entry.Happened> troubles;
  private final List<Span> damage = new ArrayList<>();
  private final List<Span> disturbed;

  Truth(SavedNight night) {
    troubles = night.all(Entry.Happened.class);
    List<Harm> slow =
        night.all(Entry.Request.class).stream()
            .filter(each -> each.failed() || each.took() >= Oracle.SLOW_SECONDS)
            .map(each -> new Harm(each.member(), each.sent(), each.took(), each.failed()))
            .toList();
    for (Harm request : slow) {
      if (Oracle.severe(request)) {
        damage.add(new Span(Oracle.noticed(request), request.sent() + request.took()));
      } else if (Oracle.steady(request, slow)) {
        damage.add(Span.at(request.sent() + Oracle.STEADY_SECONDS));
      }
    }
    night.ended().leaders().stream().skip(1).forEach(leader -> damage.add(Span.at(leader.at())));
    disturbed =
        night.all(Entry.Load.class).stream()
            .filter(load -> Oracle.disturbed(load.machine()))
            .map(load -> new Span(load.from(), load.to()))
            .toList();
  }

  List<Entry.Happened> troubles() {
    return troubles;
  }

  /** Returns the periods of harm of a trouble. Planned work has none. */
  List<Span> harm(Entry.Happened trouble) {
    return trouble.kind().planned() ? List.of() : periods(each -> explains(trouble, each));
  }

  /** Returns the harm that no trouble explains. */
  List<Span> strayHarm() {
    return periods(each -> troubles.stream().noneMatch(trouble -> explains(trouble, each)));
  }

  private List<Span> periods(Predicate<Span> filter) {
    return Span.join(damage.stream().filter(filter).toList(), Oracle.AFTERMATH_SECONDS);
  }

  private static boolean explains(Entry.Happened trouble, Span damage) {
    return trouble.injected().stream().anyMatch(action -> Oracle.follows(action, damage.from()));
  }

  /** Returns the period in which a trouble may be reported as present. */
  static Span reportable(Entry.Happened trouble) {
    return new Span(trouble.from(), trouble.to() + Scoring.GRACE_SECONDS);
  }

  /** Returns whether a member had a fault in a period, or shortly before it. */
  boolean faulty(String member, Span span) {
    return troubles.stream()
        .flatMap(trouble -> trouble.injected().stream())
        .filter(action -> action.member().equals(member))
        .anyMatch(
            action -> span.overlaps(new Span(action.from(), action.to() + Scoring.GRACE_SECONDS)));
  }

  /** Returns the last trouble that had begun at a time. */
  Optional<Entry.Happened> latest(double at) {
    return troubles.reversed().stream().filter(trouble -> trouble.from() <= at).findFirst();
  }

  /** Describes a time, such as "after reboot of m2". */
  String phase(double at) {
    return latest(at)
        .map(trouble -> (at > trouble.to() ? "after " : "") + name(trouble))
        .orElse("before any trouble");
  }

  static String name(Entry.Happened trouble) {
    return trouble.kind().key() + " of " + String.join("+", trouble.members());
  }

  /** Returns the periods in which the machine was short of CPU. */
  List<Span> disturbed() {
    return disturbed;
  }
}
