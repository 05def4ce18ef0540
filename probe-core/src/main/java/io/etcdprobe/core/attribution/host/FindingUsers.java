package io.etcdprobe.core.attribution.host;

import static io.etcdprobe.core.attribution.host.UsageHistory.SECOND;

import io.etcdprobe.core.attribution.host.Attribution.State;
import io.etcdprobe.core.attribution.host.Attribution.User;
import io.etcdprobe.core.attribution.host.Totals.Span;
import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Contributor;
import io.etcdprobe.core.finding.Contributor.Use;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.LoadSource;
import io.etcdprobe.core.finding.LoadSource.Kind;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Remedies;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.StallPeriod;
import io.etcdprobe.core.finding.WatchReport;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Extends a member's findings with the processes that caused disk, CPU or memory load. It looks at
 * the {@linkplain Finding#latestStall latest stall} of each finding. A process that caused an
 * earlier stall is not automatically blamed for a later stall. This class is not thread-safe.
 */
public final class FindingUsers {
  /** Tells whether etcd-probe can read the resource usage of all, some or none of the processes. */
  public enum Sight {
    /** The usage of every process is readable. */
    ALL,
    /** Only some of the per-process usage is readable. */
    PART,
    /** No per-process usage is readable. */
    NONE
  }

  /** A stall counts as ongoing for this long after it was last seen. */
  private static final long ONGOING_NANOS = 3 * SECOND;

  /**
   * During a stall, the process counters are read more often. If the finding only has the severity
   * {@code info}, the extra reads stop this long after the stall started.
   */
  private static final long INFO_NANOS = 15 * SECOND;

  /**
   * How far back to look for an image pull. The kernel starts to flush the pages 30s after the
   * pull, and flushing may take another 30s.
   */
  private static final long WRITEBACK_NANOS = 60 * SECOND;

  /**
   * The unmount of a container is blamed for a stall only if it is first seen at most this long
   * after the stall started. A later unmount is an effect of the stall. The tolerance is needed
   * because both times can be wrong by one or two seconds.
   */
  private static final long SAME_START_NANOS = 4 * SECOND;

  /** Matches the name of etcd's process, unit or container. */
  private static final Pattern ETCD = Pattern.compile("^(container )?etcd(\\.service| |$)");

  private final List<UsageHistory> histories;
  private final Function<String, Place> places;
  private final Function<String, Optional<Throttle>> throttles;
  private final Map<Resource, Stalls> stalls = new EnumMap<>(Resource.class);

  /**
   * The unit, container and pod of each {@link Account} that the previous report blamed. They are
   * cached because a pod's name cannot be looked up after the pod is deleted.
   */
  private Map<Account, Place> namedBefore = Map.of();

  private Map<Account, Place> named = new HashMap<>();

  /**
   * The latest search that named a writer.
   *
   * @param onset when its stall began
   * @param activeNanos the last time in that stall at which the writer wrote
   */
  private record Writer(
      Account account, LoadCulprits.Result result, long onset, long activeNanos) {}

  private @Nullable Writer writer;

  private boolean stalling;

  /**
   * Creates an instance for one machine.
   *
   * @param histories the machine's usage histories, from the most precise (per process) to the
   *     least precise (per cgroup). The first history also records disk discards (TRIM), image
   *     pulls and container removals
   * @param places maps a cgroup to its unit, container and pod
   * @param throttles maps a cgroup to where it can be limited
   */
  public FindingUsers(
      List<UsageHistory> histories,
      Function<String, Place> places,
      Function<String, Optional<Throttle>> throttles) {
    this.throttles = throttles;
    this.histories = List.copyOf(histories);
    this.places = places;
  }

  /**
   * Searches for the processes that caused the load behind the local member's findings.
   *
   * @param member the member on this machine
   * @param sight whether the usage of all, some or none of the processes is readable
   * @param nowNanos the report's time on the monotonic clock
   */
  public LoadCulprits search(WatchReport report, String member, Sight sight, long nowNanos) {
    namedBefore = named;
    named = new HashMap<>();
    stalling = false;
    Clock clock = new Clock(report.time(), nowNanos);
    return new LoadCulprits(
        member,
        report.findings().stream()
            .filter(finding -> finding.member().equals(member))
            .flatMap(finding -> search(finding, sight, clock).stream())
            .toList());
  }

  /**
   * One instant, as shown by both the wall clock and the monotonic clock. It is used to convert
   * times from one clock to the other.
   */
  private record Clock(Instant now, long nowNanos) {
    long nanosAt(Instant time) {
      return nowNanos - Duration.between(time, now).toNanos();
    }

    Instant instantAt(long nanos) {
      return now.minusNanos(nowNanos - nanos);
    }
  }

  private Optional<LoadCulprits.Result> search(Finding finding, Sight sight, Clock clock) {
    if (Measure.FILL_BYTES_PER_SECOND.isIn(finding.evidence())) {
      return filling(finding, clock);
    }
    Resource resource = Resource.of(finding);
    StallPeriod stall = finding.latestStall();
    if (resource == null || stall == null) {
      return Optional.empty();
    }
    Stalls known = stalls.computeIfAbsent(resource, absent -> new Stalls());
    long end = clock.nanosAt(stall.to());
    known.add(clock.nanosAt(stall.from()), end);
    stalling |=
        clock.nowNanos - end < ONGOING_NANOS
            && (finding.severity() != Severity.INFO || end - known.onset() < INFO_NANOS);

    Attribution found = attribute(resource, known);
    if (resource == Resource.DISK && found.state() == State.AS_BEFORE) {
      known.markStalledWithoutLoad();
    } else if (known.slowByItself()) {
      found = Attribution.of(State.STALLED_FIRST);
    }
    Span examined = known.examined(known.onset(), end);
    List<Contributor> contributors = new ArrayList<>();
    if (resource == Resource.DISK && (found.names() || found.state() == State.UNACCOUNTED)) {
      removal(known.onset(), examined, clock).ifPresent(contributors::add);
    }
    found.users().forEach(user -> contributors.add(contributor(user, resource, examined, clock)));
    boolean asBefore = found.state() == State.AS_BEFORE;
    long discarded = resource == Resource.DISK ? histories.getFirst().discardedBytes(known) : 0;
    boolean skipped =
        histories.stream().anyMatch(history -> history.skippedSince(examined.fromNanos()));
    Kind kind =
        asBefore || contributors.isEmpty()
            ? withoutName(found.state(), sight, discarded > 0)
            : Kind.PROCESSES;
    Writer earlier = writer;
    if (resource == Resource.DISK && kind != Kind.PROCESSES && earlier != null) {
      Optional<LoadCulprits.Result> kept =
          keep(earlier, known, examined, asBefore || kind == Kind.STALLED_FIRST);
      if (kept.isPresent()) {
        return kept.map(each -> each.about(finding.cause()));
      }
    }
    if (kind == Kind.UNKNOWN && discarded == 0 && !skipped && !mayHideWriter(finding, sight)) {
      return Optional.empty();
    }
    Contributor steady = asBefore && !contributors.isEmpty() ? contributors.getFirst() : null;
    LoadCulprits.Result result =
        new LoadCulprits.Result(
            finding.cause(),
            new LoadSource(kind, asBefore ? List.of() : contributors, steady, discarded, skipped),
            histories.getFirst().hasBaseline(known),
            found.users().stream()
                .findFirst()
                .flatMap(user -> throttles.apply(user.account().group()))
                .orElse(null),
            contributors.isEmpty() ? 0 : achieved(contributors.getFirst(), examined));
    if (resource == Resource.DISK && found.names() && !found.users().isEmpty()) {
      writer = new Writer(found.users().getFirst().account(), result, known.onset(), end);
    }
    return Optional.of(result);
  }

  /**
   * Returns the earlier result for a stall that goes on, although the counters no longer show its
   * writer. The stall may have slowed that writer down. Or it has exited, and the kernel still
   * flushes its data.
   *
   * @param calm whether the disk's load has returned to normal, so that nothing is left to flush
   */
  private Optional<LoadCulprits.Result> keep(
      Writer earlier, Stalls known, Span examined, boolean calm) {
    if (known.onset() - earlier.onset > 0) {
      return Optional.empty();
    }
    if (histories.stream()
        .flatMap(history -> history.writers(examined.fromNanos()).stream())
        .anyMatch(user -> user.account().equals(earlier.account) && user.perSecond() > 0)) {
      writer = new Writer(earlier.account, earlier.result, earlier.onset, examined.toNanos());
      return Optional.of(calm ? earlier.result.withoutBaseline() : earlier.result);
    }
    return Optional.of(earlier.result)
        .filter(_ -> !calm && examined.toNanos() - earlier.activeNanos <= WRITEBACK_NANOS);
  }

  /** etcd alone does not fill a device's queue, and a process that we cannot read may. */
  private static boolean mayHideWriter(Finding finding, Sight sight) {
    StallReason reason = finding.reason();
    return reason != null
        && reason.kind() == WaitReason.DEVICE
        && (sight != Sight.ALL || (reason.detail() != null && reason.detail().backlog()));
  }

  /** A process can write to the page cache much faster than the disk takes it. */
  private double achieved(Contributor source, Span stall) {
    return source.use() == Use.DISK_WRITES && stall.nanos() > 0
        ? Math.min(
            source.perSecond(),
            histories.getFirst().writtenPerSecond(stall.fromNanos(), stall.toNanos()))
        : source.perSecond();
  }

  /**
   * Names the writer whose rate is closest to that at which a volume fills. etcd rewrites its pages
   * all the time, so it is named only if no other process wrote enough.
   */
  private Optional<LoadCulprits.Result> filling(Finding finding, Clock clock) {
    double rate = Measure.FILL_BYTES_PER_SECOND.of(finding.evidence());
    Span recent = new Span(clock.nowNanos - WRITEBACK_NANOS, clock.nowNanos);
    return histories.stream()
        .flatMap(history ->
            history.writers(recent.fromNanos()).stream()
                .filter(user -> user.perSecond() >= rate / 2)
                .sorted(Comparator.comparingDouble(user -> Math.abs(user.perSecond() - rate))))
        .map(user -> contributor(user, Resource.DISK, recent, clock))
        .filter(each ->
            each.process() != null
                || each.unit() != null
                || each.pod() != null
                || each.container() != null)
        .min(Comparator.comparing(each -> ETCD.matcher(each.name()).find()))
        .map(writer ->
            new LoadCulprits.Result(
                finding.cause(), LoadSource.of(List.of(writer)), false, null, 0));
  }

  /**
   * Adds a culprit to a finding. If it names a process, a remedy replaces the step that searches
   * for that process and the steps after it, which apply only if the search finds nothing. If it
   * rules out all processes, only the search is left out. Only then is the device itself blamed.
   */
  static Finding with(Finding finding, LoadCulprits.Result result) {
    LoadSource culprit = result.culprit();
    Finding completed = finding.withCulprit(culprit);
    if (culprit.rulesOutLoad()) {
      List<Step> rest =
          finding.advice().stream().filter(step -> step.action() != Step.Action.CHECK).toList();
      return rest.isEmpty() ? completed : completed.withAdvice(rest);
    }
    if (Measure.FILL_BYTES_PER_SECOND.isIn(finding.evidence())) {
      return completed;
    }
    if (culprit.contributors().isEmpty()) {
      return withUnknownLoad(completed);
    }
    List<Step> lasting = Remedies.load(finding.member(), culprit.contributors());
    List<Step> remedy =
        Step.concat(
            Optional.ofNullable(result.throttle()).stream()
                .flatMap(each ->
                    each.step(culprit.contributors().getFirst(), result.achieved()).stream())
                .map(step -> step.on(finding.member()))
                .toList(),
            lasting);
    StallReason reason = finding.reason();
    if (reason != null && !"etcd".equals(culprit.contributors().getFirst().process())) {
      reason = reason.withBusyDevice(result.baseline());
      completed = completed.withReason(finding.cause(), reason.withPossibleLoad());
    }
    if (reason != null && reason.kind() != WaitReason.DISK) {
      if (reason.kind() == WaitReason.CPU_WAIT && reason.detail() != null) {
        // With its low weight, etcd would lose against the next process too.
        return completed.withAdvice(Step.concat(finding.advice(), lasting));
      }
      // A limit or a slow device remains without the process.
      boolean remains = reason.kind() == WaitReason.IO_LIMIT || reason.kind() == WaitReason.DEVICE;
      List<Step> first =
          finding.advice().stream().filter(step -> remains || step.protectsClients()).toList();
      return completed.withAdvice(Step.leastDrasticFirst(remedy, first));
    }
    // The steps from the search for the process on are for the case that there is none.
    List<Step> before =
        finding.advice().stream().takeWhile(step -> step.action() != Step.Action.CHECK).toList();
    if (before.equals(finding.advice())) {
      return completed.withAdvice(Step.concat(remedy, before));
    }
    List<Step> failover =
        finding.advice().stream().filter(step -> step.action() == Step.Action.FAIL_OVER).toList();
    return completed.withAdvice(Step.leastDrasticFirst(remedy, Step.concat(before, failover)));
  }

  /** Withdraws the blame from the device, because the search has not ruled out a writer. */
  private static Finding withUnknownLoad(Finding finding) {
    StallReason reason = finding.reason();
    if (reason == null || reason.kind() != WaitReason.DEVICE) {
      return finding;
    }
    return finding
        .withReason(finding.cause(), reason.withPossibleLoad())
        .withAdvice(
            Step.leastDrasticFirst(
                finding.mayHang()
                    ? Remedies.hangingDisk(finding.member(), false)
                    : Cause.DISK_SLOW.advice(finding.member()),
                finding.advice().stream().filter(Step::protectsClients).toList()));
  }

  /**
   * Searches the usage histories for the cause of the stall, one after another. It stops at the
   * first clear result: either a process used more ({@link State#MORE}), or the stall began before
   * the load. If no history gives such a result, it returns the result of the first history.
   */
  private Attribution attribute(Resource resource, Stalls known) {
    Attribution best = null;
    for (UsageHistory history : histories) {
      Attribution found = history.attribute(resource, known, namedBefore.keySet());
      if (found.state() == State.MORE || found.state() == State.STALLED_FIRST) {
        return found;
      }
      best = best == null ? found : best;
    }
    return Objects.requireNonNull(best);
  }

  private static Kind withoutName(State state, Sight sight, boolean discarded) {
    return switch (state) {
      // Discards are load that no process is charged for.
      case AS_BEFORE -> discarded ? Kind.UNKNOWN : Kind.AS_BEFORE;
      case STALLED_FIRST -> Kind.STALLED_FIRST;
      case UNACCOUNTED -> sight == Sight.ALL ? Kind.UNACCOUNTED : Kind.PARTLY_VISIBLE;
      case MORE, INFERRED, UNKNOWN -> sight == Sight.NONE ? Kind.NOT_VISIBLE : Kind.UNKNOWN;
    };
  }

  /**
   * Looks for a container removal that could have caused the stall. The removal and the stall must
   * have started at about the same time. The removal must still have been writing data to disk in
   * the stall's last seconds.
   */
  private Optional<Contributor> removal(long onset, Span examined, Clock clock) {
    UsageHistory history = histories.getFirst();
    List<RuntimeActivity> seen =
        history.activities(Use.CONTAINER_REMOVAL, onset - SAME_START_NANOS, examined.toNanos());
    if (seen.isEmpty() || seen.getFirst().nanos() - onset > SAME_START_NANOS) {
      return Optional.empty();
    }
    RuntimeActivity first = seen.getFirst();
    long until = seen.stream().filter(each -> each.pid() == first.pid()).toList().getLast().nanos();
    if (until < examined.fromNanos()) {
      return Optional.empty();
    }
    long since = first.nanos() - SECOND;
    return Optional.of(
        new Contributor(
            Use.CONTAINER_REMOVAL,
            first.account().process(),
            first.pid(),
            null,
            null,
            place(first.account()).pod(),
            history.writtenPerSecond(since, until),
            null,
            clock.instantAt(since),
            clock.instantAt(until)));
  }

  private Contributor contributor(User user, Resource resource, Span examined, Clock clock) {
    Use use =
        switch (resource) {
          case DISK ->
              pullsImage(user, examined)
                  ? Use.IMAGE_PULL
                  : user.reads() ? Use.DISK_READS : Use.DISK_WRITES;
          case CPU -> Use.CPU;
          case MEMORY -> Use.MEMORY;
        };
    Place place = place(user.account());
    String process = user.account().process();
    Long since = user.sinceNanos();
    return new Contributor(
        use,
        process.isEmpty() ? null : process,
        user.pid() == 0 ? null : (Integer) user.pid(),
        place.unit(),
        place.container(),
        place.pod(),
        resource == Resource.CPU ? user.perSecond() / 1e9 : user.perSecond(),
        user.share(),
        since == null ? null : clock.instantAt(since),
        clock.instantAt(user.untilNanos()));
  }

  private boolean pullsImage(User user, Span examined) {
    return histories
        .getFirst()
        .activities(Use.IMAGE_PULL, examined.fromNanos() - WRITEBACK_NANOS, examined.toNanos())
        .stream()
        .map(RuntimeActivity::account)
        .anyMatch(runtime ->
            runtime.equals(user.account())
                || new Account("", runtime.group()).equals(user.account()));
  }

  private Place place(Account account) {
    Place before = namedBefore.get(account);
    return named.computeIfAbsent(
        account, absent -> before == null ? places.apply(account.group()).brief() : before);
  }

  /**
   * Returns whether the member was stalling at the last report. If so, the caller should read the
   * process counters more often.
   */
  public boolean stalling() {
    return stalling;
  }
}
