package io.etcdprobe.core.watch.space;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.Where.Role;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Remedies;
import io.etcdprobe.core.watch.Thresholds;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the least drastic steps that make room in a database. A defragmentation removes only free
 * space, and a compaction only old revisions. Live data needs a larger quota, unless it is
 * Kubernetes events, which expire anyway. No other keys are ever deleted.
 *
 * @param space the sizes, or null if they are unknown
 * @param alarm whether NOSPACE is raised
 * @param growing whether the database is forecast to reach its quota
 * @param largestQuotaBytes the largest quota of any member, which no step may lower; 0 if unknown
 * @param member the member that has these sizes, or {@link Finding#CLUSTER} if it is unknown
 */
public record SpaceAdvice(
    @Nullable DatabaseSpace space,
    boolean alarm,
    boolean growing,
    long largestQuotaBytes,
    String member) {

  /** A remedy is enough if it leaves this share of the quota, which is well below the warning. */
  private static final double ENOUGH = Thresholds.QUOTA_RATIO - 0.1;

  /** The share of the quota that a remedy must free to be worth a pause of each member. */
  private static final double WORTHWHILE = 0.1;

  /** The largest quota that etcd recommends. */
  private static final long MAX_QUOTA = 8L << 30;

  private static final String TOP = "sudo etcd-probe top";
  private static final String LONGER = TOP + " --scan-time 2m";
  private static final String DEFRAG = "sudo etcd-probe defrag";
  private static final String COMPACT = DEFRAG + " --compact";

  /** Returns the advice for a finding about the quota or NOSPACE. */
  public static SpaceAdvice of(Finding finding) {
    return of(finding.member(), finding.evidence());
  }

  /** Returns the advice for the evidence of such a finding. */
  public static SpaceAdvice of(String member, List<Evidence> evidence) {
    return new SpaceAdvice(
        DatabaseSpace.of(evidence),
        Measure.NOSPACE_ALARMS.of(evidence) > 0,
        Measure.GROWTH_BYTES_PER_SECOND.of(evidence) > 0,
        (long) Measure.LARGEST_QUOTA_BYTES.of(evidence),
        member);
  }

  /** Returns whether there is a reason to make room. */
  public boolean needed() {
    return alarm || growing || (space != null && space.quotaBytes() != null && nearlyFull(space));
  }

  /** Returns the steps while the keys have not been counted. */
  public List<Step> steps() {
    return growing
        ? List.of(
            Step.run("See which keys are written and stored most, and stop their writer", TOP))
        : withoutKeys()
            .orElse(List.of(Step.run("See what fills the database, and how to make room", TOP)));
  }

  /** Returns the steps if the keys cannot be counted. */
  public List<Step> stepsWithoutAccess() {
    return afterWriter(
        withoutKeys()
            .orElse(
                List.of(
                    Step.run("Discard old revisions and shrink the file", COMPACT),
                    raiseQuota("If that frees too little, raise"))));
  }

  /** Returns the steps for a count of all keys. */
  public List<Step> steps(StoredData stored) {
    if (!stored.grouped()) {
      return afterWriter(
          withoutKeys().orElse(List.of(Step.run("Count the keys for longer", LONGER))));
    }
    return space == null
        ? stepsWithoutAccess()
        : afterWriter(withoutKeys().orElse(withKeys(space, stored)));
  }

  private List<Step> afterWriter(List<Step> steps) {
    if (!growing) {
      return steps;
    }
    Step stop = Step.run("Find the client that writes, and stop it", TOP);
    return Step.concat(List.of(stop), steps);
  }

  /** Returns the steps if they do not depend on the keys. */
  private Optional<List<Step>> withoutKeys() {
    if (space == null || growing) {
      return Optional.empty();
    }
    if (alarm && !nearlyFull(space)) {
      return Optional.of(List.of(Step.run("There is room again, so disarm the alarm", DEFRAG)));
    }
    if (space.inUseBytes() <= quota(space) / 2) {
      return Optional.of(defragment());
    }
    return quota(space) < largestQuotaBytes && space.bytes() <= ENOUGH * largestQuotaBytes
        ? Optional.of(matchQuota())
        : Optional.empty();
  }

  /** Returns the steps for a member that is full only because its quota is smaller. */
  private List<Step> matchQuota() {
    Step raise =
        Step.changeFlags(
            "Another member has a larger quota, so use the same",
            null,
            List.of("--quota-backend-bytes=" + largestQuotaBytes));
    return Step.concat(
        List.of(member.equals(Finding.CLUSTER) ? raise.on(Role.EACH_IN_TURN) : raise.on(member)),
        alarm ? List.of(Step.run("Then disarm the alarm", DEFRAG)) : List.of());
  }

  private List<Step> withKeys(DatabaseSpace sizes, StoredData stored) {
    double quota = quota(sizes);
    long live = sizes.liveBytes(stored);
    long history = sizes.inUseBytes() - live;
    // A growing database will fill the quota with whatever it holds now.
    double room = ENOUGH * (growing ? sizes.inUseBytes() : quota);
    if (live <= room) {
      return !growing && history < WORTHWHILE * quota && sizes.inUseBytes() <= room
          ? defragment()
          : compact(stored);
    }
    Optional<StoredGroup> events = events(stored, 1 - room / live);
    if (events.isPresent()) {
      return deleteEvents(stored, events.get());
    }
    List<Step> steps = new ArrayList<>();
    String keys = stored.largest().map(StoredGroup::name).map(Step::name).orElse("the keys");
    if (alarm && !growing) {
      // Its writes fail during the alarm, so no growth shows whether it still runs.
      steps.add(Step.of("If a client keeps adding to " + keys + ", stop it first."));
    }
    boolean relief = alarm && live <= (1 - WORTHWHILE) * quota;
    if (relief) {
      steps.add(
          Step.run(
              "Make etcd accept writes for now",
              sizes.freeBytes() >= WORTHWHILE * quota ? DEFRAG : COMPACT));
    }
    steps.add(raiseQuota(growing ? "To gain time, raise" : "Live data fills it, so raise"));
    if (alarm && !relief) {
      steps.add(Step.run("Then disarm the alarm", DEFRAG));
    }
    if (!growing) {
      steps.add(
          Step.of("To keep it from filling again, have the owner of " + keys + " store less."));
    }
    return steps;
  }

  private List<Step> defragment() {
    return List.of(Step.run("Remove the free space from the file" + andDisarm(), DEFRAG));
  }

  private List<Step> compact(StoredData stored) {
    List<Step> steps = new ArrayList<>();
    // Kubernetes discards its old revisions anyway, and a full database cannot wait.
    boolean countFirst =
        stored.estimated() && !growing && !alarm && stored.kubernetesPrefix() == null;
    if (countFirst) {
      steps.add(
          Step.run(
              "A compaction cannot be undone, and this estimate can miss large values. First count"
                  + " for longer",
              LONGER));
    }
    steps.add(
        Step.run(
            (growing ? "To gain time, discard" : "Discard") + " old revisions" + andDisarm(),
            COMPACT));
    if (!growing && !countFirst && stored.estimated()) {
      steps.add(Step.run("If that frees too little, get a better estimate", LONGER));
    }
    if (!growing && stored.kubernetesPrefix() == null) {
      steps.add(Remedies.autoCompact());
    } else if (!growing) {
      steps.add(
          Step.run(
              "Kubernetes compacts every 5 minutes, so find the client that writes too much",
              "sudo etcd-probe top"));
    }
    return steps;
  }

  /**
   * Returns the Kubernetes events to delete, preferably those of one namespace. Returns empty if
   * they are less than the given share of the live data.
   */
  private static Optional<StoredGroup> events(StoredData stored, double share) {
    return stored.below(null).stream()
        .filter(all -> stored.kubernetesPrefix() != null && all.name().equals("events/*"))
        .filter(all -> stored.share(all) >= share)
        .findFirst()
        .map(all ->
            stored.below(all).stream()
                .filter(part -> part.name().matches("events/[a-z0-9-]+/\\*"))
                .filter(part -> part.bytes() > all.bytes() / 2 && stored.share(part) >= share)
                .findFirst()
                .orElse(all));
  }

  private List<Step> deleteEvents(StoredData stored, StoredGroup events) {
    return List.of(
        Step.etcdctl(
                (growing ? "To gain time, delete" : "Delete")
                    + " the events, which are only for information",
                "del --command-timeout 5m --prefix")
            .reported(stored.kubernetesPrefix() + "/" + events.name().replace("*", "")),
        Step.run("Free their space" + andDisarm(), COMPACT),
        Step.of(
            "To keep it from filling again, "
                + (growing ? "" : "stop the client that creates them, or ")
                + "lower kube-apiserver's --event-ttl."));
  }

  private Step raiseQuota(String opening) {
    long quota = space == null ? 0 : quota(space);
    long wanted =
        space == null || quota == 0 ? MAX_QUOTA : 2 * quota * Math.max(1, space.bytes() / quota);
    long raised = Math.max(largestQuotaBytes, Math.min(wanted, MAX_QUOTA));
    if (raised <= quota) {
      return Step.of("etcd recommends no larger quota, so move data to another cluster.");
    }
    return Step.changeFlags(
            opening + " the quota", null, List.of("--quota-backend-bytes=" + raised))
        .on(Role.EACH_IN_TURN);
  }

  private String andDisarm() {
    return alarm ? " and disarm the alarm" : "";
  }

  private static boolean nearlyFull(DatabaseSpace space) {
    return space.bytes() >= Thresholds.QUOTA_RATIO * quota(space);
  }

  /** Returns the quota. If it is unknown, only an alarm leads here, so the file has reached it. */
  private static long quota(DatabaseSpace space) {
    Long quota = space.quotaBytes();
    return quota == null ? space.bytes() : quota;
  }
}
