package io.etcdprobe.cli.gate;

import com.fasterxml.jackson.core.type.TypeReference;
import io.etcdprobe.cli.common.ExitStatus;
import io.etcdprobe.core.availability.StopHold;
import io.etcdprobe.core.canstop.StopAnswer;
import io.etcdprobe.core.canstop.StopPurpose;
import io.etcdprobe.core.canstop.StopReason;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.watch.client.grpc.HoldKey;
import io.etcdprobe.watch.live.loop.MemberSources;
import io.etcdprobe.watch.trace.Input;
import io.etcdprobe.watch.trace.Inputs;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Acquires and releases the hold, which is the cluster-wide lock for stopping a member. It uses the
 * first endpoint that responds.
 */
public final class Holds implements AutoCloseable {

  private static final Input<ReadResult<Optional<HoldKey.Entry>>> READ =
      Input.of("hold", new TypeReference<>() {});

  private static final Input<ReadResult<Long>> GRANT =
      Input.of("lease for hold", new TypeReference<>() {});

  private static final Input<ReadResult<Boolean>> WRITE =
      Input.of("write of hold", new TypeReference<>() {});

  private static final Input<ReadResult<Long>> REVOKE =
      Input.of("release of hold", new TypeReference<>() {});

  private final Inputs inputs;

  private final MemberSources sources;
  private final Map<URI, HoldKey> clients = new HashMap<>();

  /** The client that got the most recent response is first. */
  private final List<HoldKey> keys = new ArrayList<>();

  private final String holder;
  private final InstantSource clock;

  /**
   * Creates one client per endpoint. The clients read and write the etcd key that stores the lock
   * for stopping a member.
   *
   * @param holder the name of the lock's owner. Other callers see this name
   */
  public Holds(
      MemberSources sources,
      List<URI> endpoints,
      String holder,
      InstantSource clock,
      Inputs inputs) {
    this.inputs = inputs;
    this.sources = sources;
    prefer(endpoints);
    this.holder = holder;
    this.clock = clock;
  }

  /** Tries these endpoints first from now on, in this order. */
  void prefer(List<URI> endpoints) {
    for (URI endpoint : endpoints.reversed()) {
      HoldKey key = clients.computeIfAbsent(endpoint, sources::hold);
      keys.remove(key);
      keys.addFirst(key);
    }
  }

  /** Returns this machine's name, which is the default name of a holder. */
  public static String hostName() {
    try {
      return OneLine.brief(Files.readString(Path.of("/proc/sys/kernel/hostname")).strip());
    } catch (IOException unknown) {
      return "unknown host";
    }
  }

  /** Starts an attempt to acquire the hold. The reports tell whether a member is back. */
  Claim claim(HoldTerms terms, Reports reports) {
    return new Claim(terms, reports);
  }

  /**
   * One attempt to acquire the hold, which is the cluster-wide lock for stopping a member.
   *
   * <p>Closing the attempt releases the hold that it created. To keep the hold, call {@link #keep}
   * first. A hold from an earlier can-stop run is never released or shortened.
   */
  final class Claim implements AutoCloseable {

    private final HoldTerms terms;
    private final Reports reports;

    /** The IDs of the etcd leases to revoke when this {@code Claim} is closed. */
    private final List<Long> leases = new ArrayList<>();

    private Claim(HoldTerms terms, Reports reports) {
      this.terms = terms;
      this.reports = reports;
    }

    /**
     * Acquires the cluster-wide lock for stopping the member, if this caller does not have it yet.
     * Returns the given answer with the lock added. If the lock cannot be acquired, the returned
     * answer says why.
     */
    StopAnswer take(StopAnswer yes) {
      return write(yes, false);
    }

    /**
     * Renews the lock for stopping the member. The lock then stays in etcd even after this {@code
     * Claim} is closed. Returns the given answer with the lock added. If the renewal fails, the
     * returned answer says why.
     */
    StopAnswer keep(StopAnswer yes) {
      StopAnswer kept = write(yes, true);
      return kept.allowed() ? kept : abandon(kept);
    }

    /**
     * Removes this caller's lock from the answer if closing this {@code Claim} will release the
     * lock. Otherwise returns the answer unchanged.
     */
    StopAnswer abandon(StopAnswer answer) {
      StopHold hold = answer.hold();
      return !leases.isEmpty() && hold != null && owns(hold, answer) ? answer.held(null) : answer;
    }

    private StopAnswer write(StopAnswer yes, boolean keep) {
      try {
        while (true) {
          Optional<HoldKey.Entry> stored = read();
          HoldKey.Entry present = stored.filter(each -> !reports.ended(each.hold())).orElse(null);
          if (present != null && !mayUse(present.hold(), yes)) {
            return yes.refused(present.hold());
          }
          if (present != null && !keep) {
            return yes.held(present.hold());
          }
          StopHold written =
              replace(present, stored.map(HoldKey.Entry::revision).orElse(0L), yes, keep);
          if (written != null) {
            return yes.held(written);
          }
        }
      } catch (HoldException failed) {
        return yes.with(unwritten(failed, yes, terms));
      }
    }

    /** Two callers that stop the same member do not endanger the quorum. */
    private boolean mayUse(StopHold hold, StopAnswer yes) {
      return terms.chosen() ? owns(hold, yes) : hold.member().equals(yes.id());
    }

    /** Returns the hold to write. It is never weaker than the present one. */
    private StopHold wanted(@Nullable StopHold present, StopAnswer yes, Instant now) {
      Instant until = now.plus(terms.time());
      boolean lasting = terms.chosen() || (present != null && present.before() == null);
      return new StopHold(
          String.valueOf(yes.id()),
          yes.member(),
          present == null ? holder : present.holder(),
          present != null && present.until().isAfter(until) ? present.until() : until,
          lasting ? null : reports.beforeStop(yes));
    }

    /**
     * Writes the lock key to etcd with a new lease. This key stores the lock for stopping a member.
     * Returns null if another caller changed the key first.
     *
     * @param present the stored hold; null if there is none, or it has ended
     * @param revision the key's revision, or 0 if it does not exist
     */
    private @Nullable StopHold replace(
        HoldKey.@Nullable Entry present, long revision, StopAnswer yes, boolean keep)
        throws HoldException {
      Instant now = inputs.time(clock).truncatedTo(ChronoUnit.SECONDS);
      StopHold hold = wanted(present == null ? null : present.hold(), yes, now);
      Duration length = Duration.between(now, hold.until());
      long lease = answer(inputs.read(GRANT, () -> keys.getFirst().grant(length)));
      // If an earlier can-stop run left a lock, do not mark the new lease for revocation yet. The
      // write below may be applied even if it times out. The existing lock would then use the new
      // lease, and revoking that lease would delete the lock.
      boolean earlierCall = present != null && !leases.contains(present.lease());
      if (!earlierCall) {
        leases.add(lease);
      }
      if (!answer(inputs.read(WRITE, () -> keys.getFirst().write(hold, lease, revision)))) {
        leases.remove(Long.valueOf(lease));
        revokeQuietly(lease);
        return null;
      }
      if (keep) {
        leases.remove(Long.valueOf(lease));
      }
      if (present != null && earlierCall) {
        leases.add(present.lease());
      }
      return hold;
    }

    @Override
    public void close() {
      leases.forEach(Holds.this::revokeQuietly);
    }
  }

  /**
   * Returns the reason that the answer shows if the hold could not be written (decision 0101).
   *
   * <p>An alarm blocks all writes, and the only stops that get this far are those that fix it. So
   * they go ahead without a hold, except for a restart whose caller has asked for one.
   */
  private static StopReason unwritten(HoldException failed, StopAnswer yes, HoldTerms terms) {
    if (!failed.alarm) {
      String text = String.valueOf(failed.getMessage());
      return terms.chosen()
          ? StopReason.unknown(text)
          : StopReason.unknown(
              text, Step.of("If nobody else stops members now, you can add --no-hold."));
    }
    String text = "no hold can be taken while the alarm blocks writes";
    return !terms.chosen()
            || yes.purpose() == StopPurpose.Kind.DEFRAG
            || yes.purpose() == StopPurpose.Kind.REMOVE
        ? StopReason.note(text, Step.of("Work on one member at a time."))
        : StopReason.unknown(text, Step.of("Remove --hold, and restart one member at a time."));
  }

  private boolean owns(StopHold hold, StopAnswer answer) {
    return hold.holder().equals(holder) && hold.member().equals(answer.id());
  }

  /**
   * Releases this caller's hold (the cluster-wide lock for stopping a member).
   *
   * @param member the name or ID of a member. The hold is released only if it is for this member.
   *     If it is null, the hold can be for any member
   * @param out the stream for the one-line result
   * @return the exit status
   * @throws ProbeException if the etcd key that stores the hold cannot be read or deleted
   */
  public int release(@Nullable String member, PrintStream out) throws ProbeException {
    try {
      HoldKey.Entry entry = read().orElse(null);
      if (entry == null) {
        out.println("nothing to release: there is no hold");
        return ExitStatus.OK;
      }
      StopHold hold = entry.hold();
      boolean meant = member == null || member.equals(hold.name()) || member.equals(hold.member());
      if (!meant || !hold.holder().equals(holder)) {
        out.println(OneLine.of("not released: " + hold.text()));
        return ExitStatus.CRITICAL;
      }
      answer(anywhere(REVOKE, key -> key.revoke(entry.lease())));
      out.println(OneLine.of("released the hold for " + hold.name()));
      return ExitStatus.OK;
    } catch (HoldException failed) {
      throw new ProbeException(String.valueOf(failed.getMessage()), failed);
    }
  }

  private Optional<HoldKey.Entry> read() throws HoldException {
    return answer(anywhere(READ, HoldKey::read));
  }

  /** Revokes a lease and ignores failures, because the lease expires on its own anyway. */
  private void revokeQuietly(long lease) {
    anywhere(REVOKE, key -> key.revoke(lease));
  }

  /**
   * Tries a request on each endpoint in turn until one succeeds. Returns the last failure if all
   * fail.
   */
  private <T> ReadResult<T> anywhere(
      Input<ReadResult<T>> input, Function<HoldKey, ReadResult<T>> request) {
    ReadResult<T> result = inputs.read(input, () -> request.apply(keys.getFirst()));
    for (int i = 1; i < keys.size() && !result.ok(); i++) {
      Collections.rotate(keys, -1);
      result = inputs.read(input, () -> request.apply(keys.getFirst()));
    }
    return result;
  }

  private static <T> T answer(ReadResult<T> result) throws HoldException {
    T answer = result.answer();
    if (answer == null) {
      throw new HoldException(Objects.requireNonNull(result.error()));
    }
    return answer;
  }

  /**
   * Signals that a request for the lock key failed. This etcd key stores the cluster-wide lock for
   * stopping a member.
   */
  private static final class HoldException extends Exception {

    private static final long serialVersionUID = 1L;

    /** Whether an etcd alarm, such as NOSPACE, blocked the request. */
    final boolean alarm;

    HoldException(ReadError error) {
      super(error.text());
      this.alarm = error.alarm();
    }
  }

  @Override
  public void close() {
    keys.forEach(HoldKey::close);
  }
}
