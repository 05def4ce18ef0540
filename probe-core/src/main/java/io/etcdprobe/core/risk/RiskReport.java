package io.etcdprobe.core.risk;

import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.disk.forecast.TimingAdvice;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of {@code etcd-probe risk}, which ranks the members by how likely they are to cause
 * the next outage.
 *
 * @param tool the tool that produced the report
 * @param time the end of the period that was asked for, in UTC
 * @param status warning if a member is at risk. Otherwise unknown if one has too little data
 * @param source where the data comes from
 * @param from the start of the data that the ranking uses, in UTC; null without data
 * @param members the members, the most likely cause of an outage first
 * @param sharedStorage whether the disks of all members are in trouble in the same way
 * @param needs about how much more data a verdict needs, in nanoseconds; null unless waiting helps
 * @param timing the heartbeat interval and election timeout that the stalls were compared with
 * @param advice the timing that the recurring stalls call for; null if they call for no statement
 * @param load the load and its effect; null without data
 * @param next what to do
 */
public record RiskReport(
    Tool tool,
    Instant time,
    Status status,
    Measurements.Source source,
    @Nullable Instant from,
    List<MemberRisk> members,
    boolean sharedStorage,
    @Nullable Duration needs,
    MemberTiming timing,
    @Nullable TimingAdvice advice,
    @Nullable LoadOutlook load,
    List<Step> next) {

  /** Copies the lists. */
  public RiskReport {
    members = List.copyOf(members);
    next = List.copyOf(next);
  }

  /** Returns a copy with other steps. */
  public RiskReport withNext(List<Step> steps) {
    return new RiskReport(
        tool,
        time,
        status,
        source,
        from,
        members,
        sharedStorage,
        needs,
        timing,
        advice,
        load,
        steps);
  }

  /** Returns the members at risk, in rank order. */
  public List<MemberRisk> atRisk() {
    return members.stream().filter(each -> each.status() == Status.WARNING).toList();
  }
}
