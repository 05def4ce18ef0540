package io.etcdprobe.core.disk.compare;

import io.etcdprobe.core.common.stat.EventRatio;

/**
 * Rare events of one run, such as stalls.
 *
 * @param events how many there were; those that came together count as one
 * @param minutes how long they were counted for
 */
record EventSample(int events, double minutes) {

  double perMinute() {
    return events / minutes;
  }

  /**
   * Returns how many times as often the events of another run come.
   *
   * @param error how often the interval may miss the ratio
   */
  Ratio to(EventSample second, double error) {
    return new Ratio(
        second.perMinute() / perMinute(),
        EventRatio.low(events, minutes, second.events, second.minutes, error / 2),
        EventRatio.high(events, minutes, second.events, second.minutes, error / 2));
  }
}
