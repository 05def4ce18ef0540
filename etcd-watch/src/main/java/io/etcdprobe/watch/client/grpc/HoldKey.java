package io.etcdprobe.watch.client.grpc;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.etcdprobe.core.availability.StopHold;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the etcd key that implements {@code can-stop --hold}. A hold is the exclusive
 * permission to stop one member. The key has a lease, so etcd deletes the key when the hold
 * expires. Revoking the lease releases the hold early.
 *
 * <p>The value has four lines: the member's ID, the expiry time, the owner of the hold and the
 * member's name. If the hold ends when the member is back, a fifth line has its start time, and for
 * a defragmentation the number of earlier ones.
 */
public final class HoldKey implements AutoCloseable {

  /**
   * The name of the key. The probe's test writes use a key with the same prefix, so one etcd role
   * can grant access to both keys.
   */
  public static final String KEY = "etcd-probe/hold";

  private static final ByteString NAME = MemberGrpc.bytes(KEY);
  private static final int LINES = 4;

  private static final Pattern BEFORE = Pattern.compile("\\n(\\d{1,12})(?: (\\d{1,12}))?\\z");

  private final MemberGrpc member;

  /**
   * Holds the state of the key in etcd.
   *
   * @param lease the ID of the key's lease, or 0 if it has none
   * @param revision the revision at which the key was last modified
   */
  public record Entry(StopHold hold, long lease, long revision) {}

  /**
   * Creates a client that reads and writes {@link #KEY}.
   *
   * @param member the gRPC client that sends the requests. Closing this object also closes {@code
   *     member}.
   */
  public HoldKey(MemberGrpc member) {
    this.member = member;
  }

  /** Reads the key with a linearizable read. */
  public ReadResult<Optional<Entry>> read() {
    return explained(
        "read",
        member.call(
            KVGrpc.getRangeMethod(),
            RangeRequest.newBuilder().setKey(NAME).build(),
            answer -> answer.getKvsList().stream().findFirst().map(HoldKey::entry)));
  }

  /** Creates a lease with the given TTL, rounded down to seconds, and returns its ID. */
  public ReadResult<Long> grant(Duration time) {
    return explained(
        "written",
        member.call(
            LeaseGrpc.getLeaseGrantMethod(),
            LeaseGrantRequest.newBuilder().setTTL(time.toSeconds()).build(),
            LeaseGrantResponse::getID));
  }

  /**
   * Writes the key only if it has not changed since the given revision. Returns whether it was
   * written.
   *
   * @param revision the revision of the entry to replace, or 0 to create the key
   */
  public ReadResult<Boolean> write(StopHold hold, long lease, long revision) {
    Compare unchanged =
        Compare.newBuilder()
            .setKey(NAME)
            .setTarget(Compare.CompareTarget.MOD)
            .setResult(Compare.CompareResult.EQUAL)
            .setModRevision(revision)
            .build();
    String value =
        String.join("\n", hold.member(), hold.until().toString(), hold.holder(), hold.name())
            + line(hold.before());
    PutRequest put =
        PutRequest.newBuilder()
            .setKey(NAME)
            .setValue(MemberGrpc.bytes(value))
            .setLease(lease)
            .build();
    return explained(
        "written",
        member.call(
            KVGrpc.getTxnMethod(),
            TxnRequest.newBuilder()
                .addCompare(unchanged)
                .addSuccess(RequestOp.newBuilder().setRequestPut(put))
                .build(),
            TxnResponse::getSucceeded));
  }

  private static String line(StopHold.@Nullable BeforeStop before) {
    return before == null
        ? ""
        : "\n"
            + before.started().getEpochSecond()
            + (before.defragmentations() == null ? "" : " " + before.defragmentations());
  }

  /** Revokes a lease. etcd then deletes the key if the key is still attached to that lease. */
  public ReadResult<Long> revoke(long lease) {
    return explained(
        "released",
        member.call(
            LeaseGrpc.getLeaseRevokeMethod(),
            LeaseRevokeRequest.newBuilder().setID(lease).build(),
            answer -> lease));
  }

  @Override
  public void close() {
    member.close();
  }

  private static <T> ReadResult<T> explained(String done, ReadResult<T> result) {
    ReadError error = result.error();
    if (error == null) {
      return result;
    }
    String why =
        error.kind() == ReadError.Kind.FORBIDDEN
            ? "permission denied; run etcdctl role grant-permission ROLE --prefix=true readwrite"
                + " etcd-probe/"
            : error.text();
    return result.failed(
        new ReadError(error.kind(), "the key %s could not be %s: %s".formatted(KEY, done, why)));
  }

  /**
   * Parses the stored key into a hold (the permission to stop one member). If the value has an
   * unknown format, the hold names no member and never expires.
   */
  private static Entry entry(KeyValue stored) {
    String value = stored.getValue().toStringUtf8();
    Matcher last = BEFORE.matcher(value);
    StopHold.BeforeStop before = null;
    if (last.find() && value.lines().count() > LINES) {
      before =
          new StopHold.BeforeStop(
              Instant.ofEpochSecond(Long.parseLong(last.group(1))),
              last.group(2) == null ? null : Long.valueOf(last.group(2)));
      value = value.substring(0, last.start());
    }
    String[] lines = value.split("\n", LINES);
    StopHold hold;
    try {
      hold = new StopHold(lines[0], lines[3], lines[2], Instant.parse(lines[1]), before);
    } catch (DateTimeException | ArrayIndexOutOfBoundsException foreign) {
      hold = new StopHold("", "", "", Instant.MAX);
    }
    return new Entry(hold, stored.getLease(), stored.getModRevision());
  }
}
