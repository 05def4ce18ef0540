package io.etcdprobe.core.watch.rule.network;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.rule.MemberRule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.sidecar.Bond;
import io.etcdprobe.core.watch.sidecar.PeerReading;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import org.jspecify.annotations.Nullable;

/** Reports a bond that has lost a link. One that has lost all has no carrier, which is a cut. */
public final class BondRule implements MemberRule {

  @Override
  public @Nullable Suspicion suspect(MemberWindow member, Facts facts) {
    PeerReading reading = Lookback.fresh(member.local().connections(), facts.window().nowNanos());
    Bond bond = reading == null ? null : reading.bond();
    if (bond == null || bond.down().isEmpty() || bond.down().size() >= bond.links()) {
      return null;
    }
    int left = bond.links() - bond.down().size();
    String down = Step.name(WordList.of(bond.down()));
    return Suspicion.of(member, Cause.BOND_DEGRADED, left == 1 ? Severity.WARNING : Severity.INFO)
        .text(
            "%s %s down, so %s has %d of its %d links"
                .formatted(
                    down,
                    bond.down().size() == 1 ? "is" : "are",
                    Step.name(bond.name()),
                    left,
                    bond.links()))
        .evidence("bond_links_down", bond.down().size(), "/sys/class/net")
        .advice(
            Step.of(
                "Check the cable, the transceiver and the switch port of %s on %s."
                    .formatted(down, Step.name(member.name()))))
        .asMeasured();
  }
}
