package io.etcdprobe.core.timeline;

import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How long clients were harmed. A time with several kinds of harm counts once.
 *
 * @param unavailable the time in which no write could succeed
 * @param unknown the time in which the quorum may have been lost
 * @param degraded the rest of the time in which requests through some member were slow or failed
 * @param byMember the time in which each member failed its own requests or was away, by name
 */
public record Availability(
    Duration unavailable,
    Duration unknown,
    Duration degraded,
    SortedMap<String, Duration> byMember) {

  /** Adds up the harm of a {@link Timeline}. */
  public static Availability of(Timeline timeline) {
    Duration unknown =
        timeline.doubts().stream()
            .map(each -> Duration.between(each.from(), each.to()))
            .reduce(Duration.ZERO, Duration::plus);
    return of(timeline.harms(), unknown);
  }

  /** Adds up a part of the harm of a {@link Timeline}. */
  public static Availability of(List<Harm> harms, Duration unknown) {
    Duration unavailable = Harm.total(harms.stream().filter(each -> each.kind().outage()));
    Duration any =
        Harm.total(
            harms.stream()
                .filter(each ->
                    each.kind().outage()
                        || each.is(Harm.Kind.SLOW_REQUESTS, Harm.Kind.FAILED_REQUESTS)));
    List<Harm> own =
        harms.stream()
            .filter(each -> each.is(Harm.Kind.FAILED_REQUESTS, Harm.Kind.MEMBER_OUT))
            .toList();
    SortedMap<String, Duration> byMember = new TreeMap<>();
    for (String member :
        own.stream().flatMap(each -> each.members().stream()).distinct().toList()) {
      byMember.put(
          member, Harm.total(own.stream().filter(each -> each.members().contains(member))));
    }
    return new Availability(unavailable, unknown, any.minus(unavailable), byMember);
  }
}
