package io.etcdprobe.core.watch.rule.network;

import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Plural;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.InterfaceReading;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.sidecar.PeerReading;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.DoubleSummaryStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * What the local member's network interface says about a fault of all its links.
 *
 * @param readings its counters in the last 20s, by their time on the monotonic clock
 */
record OwnInterface(NavigableMap<Long, InterfaceReading> readings) {
  private static final String SOURCE = "RTM_GETLINK";

  /** Less traffic than 8 Mbit/s may be our own and etcd's. */
  private static final double LEAST_FULL_BYTES = 1e6;

  /** A full link carries the same in every second, while other traffic varies more than this. */
  private static final double PLATEAU = 0.85;

  private static final int PLATEAU_SECONDS = 5;

  static Optional<OwnInterface> of(MemberWindow member, long now) {
    NavigableMap<Long, InterfaceReading> readings = new TreeMap<>();
    for (ReadResult<PeerReading> each :
        Lookback.within(member.local().connections(), now, Thresholds.EVENT_WINDOW_NANOS)) {
      Optional.ofNullable(each.answer())
          .map(PeerReading::device)
          .ifPresent(device -> readings.put(each.endNanos(), device));
    }
    return readings.isEmpty() ? Optional.empty() : Optional.of(new OwnInterface(readings));
  }

  boolean wentDown() {
    return carrierLosses() > 0;
  }

  private long carrierLosses() {
    return growth(InterfaceReading::carrierLosses)
        + (readings.firstEntry().getValue().carrier() ? 0 : 1);
  }

  private long growth(ToLongFunction<InterfaceReading> counter) {
    return counter.applyAsLong(readings.lastEntry().getValue())
        - counter.applyAsLong(readings.firstEntry().getValue());
  }

  /**
   * Returns the fault with the reason that the counters give, if any.
   *
   * @param queues whether packets wait, as they do before a full link but not on a lossy or long
   *     one
   */
  Suspicion addTo(Suspicion fault, boolean queues) {
    InterfaceReading last = readings.lastEntry().getValue();
    if (wentDown()) {
      return fault
          .text(
              "%s %s, and has lost it %s since boot"
                  .formatted(
                      last.name(),
                      last.carrier() ? "just lost its carrier" : "has no carrier",
                      Plural.of(last.carrierLosses(), "time")))
          .evidence(Measure.CARRIER_LOSSES, carrierLosses(), SOURCE)
          .advice(Step.of("Check the cable, the transceiver and the switch port."));
    }
    double received = plateau(InterfaceReading::receivedBytes);
    double rate = Math.max(received, plateau(InterfaceReading::sentBytes));
    if (rate >= LEAST_FULL_BYTES && queues) {
      return fault
          .text(
              "%s %s a steady %s Mbit/s, and %s"
                  .formatted(
                      last.name(),
                      rate > received ? "sends" : "receives",
                      Math.round(8 * rate / 1e6),
                      fault.text()))
          .evidence(Measure.INTERFACE_BYTES_PER_SECOND, rate, SOURCE)
          .advice(
              Step.run(
                      "Find the traffic that fills the link, such as a backup or a storage rebuild,"
                          + " and limit its rate. Look at bytes_sent and bytes_received",
                      HostCommand.CONNECTION_RATES)
                  .on(fault.member()));
    }
    long errors = growth(InterfaceReading::errors);
    return errors <= 0
        ? fault
        : fault
            .text(
                "%s, and %s counted %s"
                    .formatted(fault.text(), last.name(), Plural.of(errors, "error")))
            .evidence("interface_errors", errors, SOURCE);
  }

  /** Returns a counter's rate per second if it has been constant, or else 0. */
  private double plateau(ToLongFunction<InterfaceReading> counter) {
    DoubleSummaryStatistics rates = new DoubleSummaryStatistics();
    Map.Entry<Long, InterfaceReading> to = readings.lastEntry();
    while (rates.getCount() < PLATEAU_SECONDS) {
      Map.Entry<Long, InterfaceReading> from =
          readings.floorEntry(to.getKey() - Lookback.SECOND * 3 / 4);
      if (from == null) {
        return 0;
      }
      rates.accept(
          1e9
              * (counter.applyAsLong(to.getValue()) - counter.applyAsLong(from.getValue()))
              / (to.getKey() - from.getKey()));
      to = from;
    }
    return rates.getMin() >= PLATEAU * rates.getMax() ? rates.getAverage() : 0;
  }
}
