package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.availability.StopHold;
import io.etcdprobe.core.finding.Protection;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Comeback;
import io.etcdprobe.core.watch.judge.Evaluation;
import io.etcdprobe.core.watch.protect.Decision;
import io.etcdprobe.core.watch.protect.ProtectionState;
import io.etcdprobe.core.watch.protect.Protector;
import io.etcdprobe.core.watch.protect.Situation;
import io.etcdprobe.core.watch.protect.SituationReader;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.watch.live.polling.QuietPeriod;
import io.etcdprobe.watch.timer.SleepClock;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Moves the leadership away from an unhealthy member when the {@link Protector} decides to do so.
 * Use this class only from the thread that evaluates the cluster.
 *
 * <p>Three tasks run in the background: sending MoveLeader requests, saving the protector's state,
 * and reading the etcd key that {@code can-stop --hold} writes.
 */
final class LeaderProtection implements AutoCloseable {

  private static final long HOLD_INTERVAL_NANOS = Lookback.SECOND;

  private final SleepClock clock;
  private final ProtectOptions options;
  private final ClusterMembers members;
  private final QuietPeriod quiet;
  private final boolean localOnly;
  private final Consumer<String> notices;
  private final BackgroundRequest<Optional<StopHold>> hold;

  /**
   * The wall-clock time at startup. This class computes the current time by adding the elapsed
   * monotonic time to this value. So a jump of the wall clock cannot shorten the waiting period
   * between two leadership moves.
   */
  private final Instant startedAt;

  private final long startNanos;
  private @Nullable ProtectionFile file;
  private @Nullable Protector protector;
  private @Nullable BackgroundRequest<String> move;
  private String clusterId = "";

  LeaderProtection(
      SleepClock clock,
      ProtectOptions options,
      ClusterMembers members,
      QuietPeriod quiet,
      boolean localOnly,
      Consumer<String> notices) {
    this.clock = clock;
    this.options = options;
    this.members = members;
    this.quiet = quiet;
    this.localOnly = localOnly;
    this.notices = notices;
    this.hold = new BackgroundRequest<>(clock);
    this.startedAt = clock.instant();
    this.startNanos = clock.nanoTime();
  }

  /**
   * Uses the latest evaluation to decide whether to move the leadership to another member. Returns
   * the state of leader protection, which is shown in the report.
   *
   * @param report the report on that evaluation
   */
  Protection update(Evaluation evaluation, WatchReport report) {
    String cluster = report.cluster().id();
    long nowNanos = evaluation.facts().window().nowNanos();
    Instant now = startedAt.plusNanos(nowNanos - startNanos);
    // Some etcd releases show the cluster ID only to root. In that case, use a placeholder ID, so
    // that the report can still say why the leadership cannot be moved.
    boolean refused =
        evaluation.facts().window().members().stream()
            .anyMatch(member -> Lookback.accessDenied(member.status(), nowNanos));
    boolean unidentified = cluster.isEmpty() && clusterId.isEmpty() && refused;
    Protector current = protector(unidentified ? "unidentified" : cluster, now);
    if (current == null) {
      return new Protector(options.mode(), ProtectionState.EMPTY).report();
    }
    Situation situation =
        SituationReader.read(
            evaluation,
            now,
            hold(evaluation.facts().window()),
            Objects.requireNonNull(report.availability()),
            report.ranking());
    current.update(situation, localOnly ? members.first().id : null).ifPresent(this::request);
    ReadResult<String> result = move == null ? null : move.latest();
    if (result != null) {
      move = null;
      ReadError error = result.error();
      current.finished(now, error == null ? null : error.reason());
    }
    if (current.needsFastPolling()) {
      quiet.hurry();
    }
    MemberSource reader = members.anySource();
    if (reader != null && (current.needsFastPolling() || !current.state().recovering().isEmpty())) {
      hold.refresh(HOLD_INTERVAL_NANOS, HOLD_INTERVAL_NANOS, reader::hold);
    }
    if (file != null) {
      file.save(current.state(), now);
    }
    return current.report();
  }

  /**
   * Returns the {@link Protector} that decides when to move this cluster's leadership. Returns null
   * until the cluster ID is known and the saved state has been read.
   */
  private @Nullable Protector protector(String cluster, Instant now) {
    if (!cluster.isEmpty() && !cluster.equals(clusterId)) {
      close();
      clusterId = cluster;
      move = null;
      boolean acts = options.mode() == Protection.Mode.ON;
      file = acts ? new ProtectionFile(options.stateDirectory(), cluster, now, notices) : null;
      protector = acts ? null : new Protector(options.mode(), ProtectionState.EMPTY);
    }
    ProtectionState saved = file == null || protector != null ? null : file.loaded(now);
    if (saved != null) {
      protector = new Protector(options.mode(), saved);
    }
    return protector;
  }

  private Situation.Hold hold(ClusterWindow window) {
    long now = window.nowNanos();
    ReadResult<Optional<StopHold>> read = hold.latest();
    if (read == null || now - read.endNanos() > Thresholds.SETTLING_NANOS) {
      return Situation.Hold.PENDING;
    }
    Optional<StopHold> held = read.answer();
    return held == null
        ? Situation.Hold.UNREADABLE
        : held.filter(each -> !Comeback.ended(each, window)).isPresent()
            ? Situation.Hold.ACTIVE
            : Situation.Hold.NONE;
  }

  private void request(Decision decision) {
    MemberSource leader = members.source(decision.member().id());
    String target = Objects.requireNonNull(decision.target()).id();
    move = new BackgroundRequest<>(clock);
    move.refresh(0, 0, () -> leader.moveLeader(target));
  }

  @Override
  public void close() {
    hold.cancel();
    if (move != null) {
      move.cancel();
    }
    if (file != null) {
      file.close();
    }
  }
}
