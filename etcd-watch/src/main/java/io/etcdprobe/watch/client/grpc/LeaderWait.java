package io.etcdprobe.watch.client.grpc;

import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.TxnRequest;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.util.concurrent.TimeUnit;

/**
 * Makes a request wait for a leader in the probe instead of in etcd.
 *
 * <p>A member without a leader holds a request until the client gives up. It then logs warnings and
 * counts a failed proposal or a slow read, and a later run would take those for harm to clients. So
 * the request asks the member to refuse it, and is sent again when there is a leader. It takes as
 * long, and times out at the same time, as any client's request.
 */
final class LeaderWait {

  /** MetadataRequireLeaderKey in api/v3rpc/rpctypes/md.go. */
  private static final Metadata.Key<String> REQUIRE_LEADER =
      Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

  private static final long POLL_NANOS = 100_000_000;

  private LeaderWait() {}

  /** Returns a channel on which a member without a leader refuses every request at once. */
  static Channel requiringLeader(Channel channel) {
    Metadata headers = new Metadata();
    headers.put(REQUIRE_LEADER, "true");
    return ClientInterceptors.intercept(
        channel, MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  /** Returns whether a request that the probe sends regularly needs a quorum. */
  static boolean needsLeader(Object message) {
    return switch (message) {
      case RangeRequest range -> !range.getSerializable();
      case TxnRequest _, AlarmRequest _, LeaseGrantRequest _ -> true;
      default -> false;
    };
  }

  /**
   * Waits until the member may have a leader.
   *
   * @throws StatusRuntimeException with the code {@code DEADLINE_EXCEEDED} at the deadline, or
   *     {@code CANCELLED} if the thread is interrupted
   */
  static void await(Channel channel, Deadline deadline) {
    try {
      do {
        long left = deadline.timeRemaining(TimeUnit.NANOSECONDS);
        // A request that is sent just before its deadline would be canceled inside etcd.
        if (left < 2 * POLL_NANOS) {
          TimeUnit.NANOSECONDS.sleep(left);
          throw Status.DEADLINE_EXCEEDED.withDescription("no leader").asRuntimeException();
        }
        TimeUnit.NANOSECONDS.sleep(POLL_NANOS);
      } while (isLeaderless(channel, deadline));
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw Status.CANCELLED.withDescription("interrupted").asRuntimeException();
    }
  }

  /** Reads the status, because newer versions count each refused request as an error. */
  private static boolean isLeaderless(Channel channel, Deadline deadline) {
    try {
      return ClientCalls.blockingUnaryCall(
                  channel,
                  MaintenanceGrpc.getStatusMethod(),
                  CallOptions.DEFAULT.withDeadline(deadline),
                  StatusRequest.getDefaultInstance())
              .getLeader()
          == 0;
    } catch (StatusRuntimeException unknown) {
      // The status may need a login. The request itself then shows whether there is a leader.
      return deadline.isExpired();
    }
  }
}
