package io.etcdprobe.watch.grpc;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.etcdprobe.core.availability.StopHold;
import io.etcdprobe.core.member.ReadResult;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The key with the permission to stop a member. It exists at most once, so that two callers never
 * hold it at the same time, and a lease deletes it when its time is over.
 *
 * <p>The value has four lines: the member's identifier, the end, the holder and the member's name.
 */
public final class HoldKey implements AutoCloseable {

  /** Beside the key of the test writes, so that one role allows both. */
  public static final String KEY = "etcd-probe/hold";

  private static final ByteString NAME = MemberGrpc.bytes(KEY);
  private static final int LINES = 4;

  private final MemberGrpc member;

  /**
   * @param member that is asked; closed together with this
   */
  public HoldKey(MemberGrpc member) {
    this.member = member;
  }

  /** The present hold, as the quorum has it. */
  public ReadResult<Optional<StopHold>> read() {
    return member.call(
        KVGrpc.getRangeMethod(),
        RangeRequest.newBuilder().setKey(NAME).build(),
        (RangeResponse answer) -> hold(answer.getKvsList()));
  }

  /**
   * Takes the permission unless another holder or member has it. A holder that has it already, for
   * the same member, gets the new time.
   *
   * @param time until it ends by itself, whole seconds
   * @return the hold that is in force afterwards: the wanted one if it was taken
   */
  public ReadResult<StopHold> take(StopHold wanted, Duration time) {
    ReadResult<Long> lease =
        member.call(
            LeaseGrpc.getLeaseGrantMethod(),
            LeaseGrantRequest.newBuilder().setTTL(time.toSeconds()).build(),
            LeaseGrantResponse::getID);
    Long id = lease.answer();
    if (id == null) {
      return failed(lease);
    }
    ReadResult<StopHold> taken = put(wanted, id, Optional.empty());
    StopHold present = taken.answer();
    if (present != null && !present.equals(wanted) && sameHolder(present, wanted)) {
      taken = put(wanted, id, Optional.of(present));
    }
    if (!wanted.equals(taken.answer())) {
      revoke(id);
    }
    return taken;
  }

  /** Puts the key if it does not exist, or if it still has this value. */
  private ReadResult<StopHold> put(StopHold wanted, long lease, Optional<StopHold> instead) {
    Compare.Builder compare =
        Compare.newBuilder().setKey(NAME).setResult(Compare.CompareResult.EQUAL);
    if (instead.isPresent()) {
      compare.setTarget(Compare.CompareTarget.VALUE).setValue(value(instead.get()));
    } else {
      compare.setTarget(Compare.CompareTarget.CREATE).setCreateRevision(0);
    }
    PutRequest put =
        PutRequest.newBuilder().setKey(NAME).setValue(value(wanted)).setLease(lease).build();
    RangeRequest get = RangeRequest.newBuilder().setKey(NAME).build();
    return member.call(
        KVGrpc.getTxnMethod(),
        TxnRequest.newBuilder()
            .addCompare(compare)
            .addSuccess(RequestOp.newBuilder().setRequestPut(put))
            .addFailure(RequestOp.newBuilder().setRequestRange(get))
            .build(),
        (TxnResponse answer) ->
            answer.getSucceeded()
                ? wanted
                : hold(answer.getResponses(0).getResponseRange().getKvsList())
                    .orElse(new StopHold("", "", "", Instant.EPOCH)));
  }

  /**
   * Gives the permission back, if it is this one.
   *
   * @return whether it was
   */
  public ReadResult<Boolean> release(StopHold held) {
    return member.call(
        KVGrpc.getTxnMethod(),
        TxnRequest.newBuilder()
            .addCompare(
                Compare.newBuilder()
                    .setKey(NAME)
                    .setResult(Compare.CompareResult.EQUAL)
                    .setTarget(Compare.CompareTarget.VALUE)
                    .setValue(value(held)))
            .addSuccess(
                RequestOp.newBuilder()
                    .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(NAME)))
            .build(),
        TxnResponse::getSucceeded);
  }

  private void revoke(long lease) {
    // If this fails, the unused lease ends by itself.
    member.call(
        LeaseGrpc.getLeaseRevokeMethod(),
        LeaseRevokeRequest.newBuilder().setID(lease).build(),
        Function.identity());
  }

  @Override
  public void close() {
    member.close();
  }

  private static <T> ReadResult<T> failed(ReadResult<?> failure) {
    return new ReadResult<>(failure.startNanos(), failure.endNanos(), null, failure.error());
  }

  private static boolean sameHolder(StopHold one, StopHold other) {
    return one.holder().equals(other.holder()) && one.member().equals(other.member());
  }

  private static ByteString value(StopHold hold) {
    return MemberGrpc.bytes(
        String.join("\n", hold.member(), hold.until().toString(), hold.holder(), hold.name()));
  }

  /** The hold in the key; one that somebody else wrote in another form has no end. */
  private static Optional<StopHold> hold(List<KeyValue> found) {
    if (found.isEmpty()) {
      return Optional.empty();
    }
    String text = found.getFirst().getValue().toString(StandardCharsets.UTF_8);
    String[] lines = text.split("\n", LINES);
    try {
      return Optional.of(new StopHold(lines[0], lines[3], lines[2], Instant.parse(lines[1])));
    } catch (DateTimeException | ArrayIndexOutOfBoundsException foreign) {
      return Optional.of(new StopHold("", "", "somebody", Instant.MAX));
    }
  }
}
