package io.etcdprobe.watch.client.grpc;

import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.AlarmType;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DefragmentRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Sends the requests of {@code etcd-probe defrag} to one member. etcd continues a compaction or a
 * defragmentation even if the client gives up.
 *
 * @param member the connection, which is closed with this object
 */
public record MemberDatabase(MemberGrpc member) implements AutoCloseable {

  /**
   * Returns the error if the user lacks the root role, or null. It requests the hash of a future
   * revision. etcd checks the role as for a defragmentation, and then fails without reading data.
   */
  public @Nullable ReadError refusal() {
    ReadError error = member.hash(Long.MAX_VALUE).error();
    return error != null && error.refusal() ? error : null;
  }

  /** Returns false if all revisions before the given one are known to be compacted. */
  public boolean hasHistory(String key, long revision) {
    return revision > 1
        && !compacted(
            member.call(
                KVGrpc.getRangeMethod(),
                RangeRequest.newBuilder()
                    .setKey(MemberGrpc.bytes(key))
                    .setSerializable(true)
                    .setRevision(revision - 1)
                    .build(),
                _ -> true));
  }

  /**
   * Discards the cluster's history before a revision, and waits until this member has freed the
   * space. If the revision is already compacted, the request succeeds. The member then still waits
   * for its running compaction and updates its size in use (v3_server.go, Compact).
   */
  public ReadResult<Boolean> compact(long revision, Duration timeout) {
    ReadResult<Boolean> result =
        member.call(
            KVGrpc.getCompactMethod(),
            CompactionRequest.newBuilder().setRevision(revision).setPhysical(true).build(),
            _ -> true,
            timeout.toNanos());
    return compacted(result)
        ? ReadResult.answered(result.startNanos(), result.endNanos(), true)
        : result;
  }

  private static boolean compacted(ReadResult<?> result) {
    ReadError error = result.error();
    return error != null && error.reason().contains("required revision has been compacted");
  }

  /** Rewrites the member's database. The member serves no requests meanwhile. */
  public ReadResult<Boolean> defragment(Duration timeout) {
    return member.call(
        MaintenanceGrpc.getDefragmentMethod(),
        DefragmentRequest.getDefaultInstance(),
        _ -> true,
        timeout.toNanos());
  }

  /**
   * Disarms the NOSPACE alarm that a member raised. Other types of alarms stay.
   *
   * @param memberId that member's ID, in lowercase hexadecimal
   */
  public ReadResult<Boolean> disarmNospace(String memberId) {
    return member.call(
        MaintenanceGrpc.getAlarmMethod(),
        AlarmRequest.newBuilder()
            .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
            .setAlarm(AlarmType.NOSPACE)
            .setMemberID(Long.parseUnsignedLong(memberId, 16))
            .build(),
        _ -> true);
  }

  @Override
  public void close() {
    member.close();
  }
}
