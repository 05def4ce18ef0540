package io.etcdprobe.core.explain;

import static java.util.function.Predicate.not;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.history.RecordedFinding;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Weighs what several sidecars say about the same time (decision 0096). Once trouble has ended, no
 * rule asks which of them is the local one. So all nodes list the same incidents.
 *
 * <p>A finding that is overruled keeps its time and its severity, and becomes a symptom. So no harm
 * is lost.
 */
final class Witnesses {

  /** The warnings that sidecars have recorded, by the member that they are about. */
  private final Map<String, List<Claim>> warnings;

  private Witnesses(List<Claim> claims) {
    warnings =
        claims.stream()
            .filter(each -> each.finding() != null && !observer(each).isEmpty())
            .filter(each -> finding(each).severity() != Severity.INFO)
            .collect(Collectors.groupingBy(each -> finding(each).member()));
  }

  /** Returns the claims, with each guess that a better witness contradicts as a symptom. */
  static List<Claim> weigh(List<Claim> claims) {
    Witnesses witnesses = new Witnesses(claims);
    return claims.stream().filter(not(witnesses::isHearsay)).map(witnesses::weigh).toList();
  }

  /**
   * Returns a sidecar's claim, unless a supervisor knows better why its member is down. A sidecar
   * only misses that member, so its claim keeps its time and gets the supervisor's reason. A delay
   * has ended with the process, but a member that only does not respond may still have the one that
   * its own node measures.
   *
   * @param down the supervisor's findings, at most one for each member
   */
  static Claim overrule(Claim claim, List<Finding> down) {
    Finding stated =
        down.stream()
            .filter(each -> claim.lasts() && each.member().equals(finding(claim).member()))
            .findFirst()
            .orElse(null);
    if (stated == null) {
      return claim;
    }
    RecordedFinding recorded = recorded(claim);
    Cause cause = finding(claim).cause();
    if (claim.firstHand() && recorded.explains() && stated.cause() == Cause.MEMBER_DOWN) {
      return claim;
    }
    if (recorded.absent() || recorded.onlySymptom() || cause == Cause.NETWORK_PARTITION) {
      return restated(claim, stated, stated);
    }
    return cause.delays() ? claim.withOpen(null) : claim;
  }

  /**
   * Returns whether a peer says that another member has a problem now, and nobody else sees any.
   */
  private boolean isHearsay(Claim claim) {
    return claim.lasts()
        && Objects.requireNonNull(claim.polled()).ofPeer()
        && isAboutOther(claim)
        && near(finding(claim).member(), claim)
            .allMatch(each -> observer(each).equals(observer(claim)));
  }

  private Claim weigh(Claim claim) {
    if (isFailedDialOfIsolatedNode(claim)) {
      return symptom(claim, observer(claim));
    }
    if (!isGuess(claim)) {
      return claim;
    }
    String member = finding(claim).member();
    String observer = observer(claim);
    // m2 sees m1 respond late and suspects its link, while m1's node measures a CPU limit.
    List<Claim> firstHand =
        near(member, claim)
            .filter(each -> each.firstHand() && recorded(each).explains())
            .filter(each -> agree(each, claim) || accountsFor(each, claim))
            .toList();
    if (!firstHand.isEmpty()) {
      return firstHand.stream().anyMatch(each -> agree(each, claim))
          ? claim
          : symptom(claim, member);
    }
    // m1's own link loses packets, as m2 and m3 see too. Only m1 thinks that m3's does.
    return witnesses(member, claim).size() == 1
            && witnesses(observer, claim).size() > 1
            && (finding(claim).cause().ofLink() || recorded(claim).onlySymptom())
        ? symptom(claim, observer)
        : claim;
  }

  /**
   * Returns whether only one node cannot connect to a member, while others see that this node is
   * cut off. For example, m2's firewall drops its peer traffic, so its dials to m3 time out.
   */
  private boolean isFailedDialOfIsolatedNode(Claim claim) {
    if (claim.finding() == null
        || !isAboutOther(claim)
        || finding(claim).cause() != Cause.NOT_REACHABLE
        || finding(claim).severity() == Severity.INFO) {
      return false;
    }
    String observer = observer(claim);
    return near(finding(claim).member(), claim).allMatch(each -> observer(each).equals(observer))
        && near(observer, claim)
            .filter(each -> finding(each).cause() == Cause.NETWORK_PARTITION)
            .anyMatch(cut -> isAboutOther(cut) && covers(cut, claim));
  }

  private static boolean covers(Claim outer, Claim inner) {
    return outer.time().fromNanos() - inner.time().fromNanos() <= Grouping.NEAR_NANOS
        && inner.time().toNanos() - outer.time().toNanos() <= Grouping.NEAR_NANOS;
  }

  /**
   * Returns whether the member's own finding can make it look like this from outside. A slow disk
   * delays no packets, and mild trouble that has lasted does not explain what happens next.
   */
  private static boolean accountsFor(Claim firstHand, Claim guess) {
    Finding own = firstHand.open().orElse(finding(firstHand));
    boolean chronic = firstHand.time().from().plus(Incident.CHRONIC).isBefore(guess.time().from());
    return own.severity() == Severity.CRITICAL
        || !(chronic || (own.cause() == Cause.DISK_SLOW && finding(guess).cause().ofLink()));
  }

  /** Returns whether a sidecar says why another member is slow, or that it does not serve. */
  private static boolean isGuess(Claim claim) {
    return claim.finding() != null
        && isAboutOther(claim)
        && finding(claim).severity() != Severity.INFO
        && (finding(claim).cause().delays() || finding(claim).cause() == Cause.NOT_SERVING);
  }

  private static boolean isAboutOther(Claim claim) {
    return !observer(claim).isEmpty()
        && !claim.firstHand()
        && !finding(claim).member().equals(Finding.CLUSTER);
  }

  private static boolean agree(Claim firstHand, Claim guess) {
    return finding(guess).cause() == Cause.UNRESPONSIVE
        || Trouble.alike(finding(firstHand).cause(), finding(guess).cause());
  }

  /** Returns the warnings about a member at about the time of a claim. */
  private Stream<Claim> near(String member, Claim when) {
    return warnings.getOrDefault(member, List.of()).stream()
        .filter(each -> each.time().gapNanos(when.time()) <= Grouping.NEAR_NANOS);
  }

  private Set<String> witnesses(String member, Claim when) {
    return near(member, when)
        .filter(each -> finding(each).cause().delays())
        .map(Witnesses::observer)
        .collect(Collectors.toSet());
  }

  private static Claim symptom(Claim claim, String member) {
    String observer = observer(claim);
    Finding open = Objects.requireNonNull(claim.polled()).open();
    return restated(
        claim,
        symptom(finding(claim), member, observer),
        open == null ? null : symptom(open, member, observer));
  }

  /** Returns a claim with the same observer and time, but with another finding. */
  private static Claim restated(Claim claim, Finding finding, @Nullable Finding open) {
    Claim.Polled polled = Objects.requireNonNull(claim.polled());
    RecordedFinding recorded = recorded(claim);
    return Observations.claim(
        new Claim.Polled(
            polled.record(),
            polled.observer(),
            new RecordedFinding(finding, recorded.from(), recorded.to()),
            polled.ended(),
            open));
  }

  private static Finding symptom(Finding guess, String member, String observer) {
    return new Finding(
        member,
        Cause.UNRESPONSIVE,
        guess.severity(),
        guess.since(),
        member.equals(guess.member())
            ? "as seen from %s, %s".formatted(observer, guess.text())
            : "its node has trouble reaching " + guess.member(),
        guess.impact(),
        List.of(),
        List.of(),
        guess.latestStall(),
        null,
        null);
  }

  private static String observer(Claim claim) {
    return Objects.requireNonNull(claim.polled()).observer();
  }

  private static RecordedFinding recorded(Claim claim) {
    return Objects.requireNonNull(claim.finding());
  }

  private static Finding finding(Claim claim) {
    return recorded(claim).finding();
  }
}
