package io.etcdprobe.watch.client.grpc;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.AlarmMember;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.AlarmResponse;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.HashKVRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.Member;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberListResponse;
import io.etcd.jetcd.api.MoveLeaderRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.etcd.jetcd.api.TxnRequest;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.member.Alarm;
import io.etcdprobe.core.member.DataHash;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.member.StatusReading;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.access.Credentials;
import io.etcdprobe.watch.client.access.NameService;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Deadline;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends gRPC requests to one member over a single connection. A call is not retried and finishes
 * within the timeout, which includes the time to connect and authenticate. Errors are returned in
 * the result. After a failure, the next call reconnects if necessary. While the member has no
 * leader, a call that needs one {@linkplain LeaderWait waits here}.
 *
 * <p>This class is thread-safe, and a call that hangs does not delay other calls.
 */
public final class MemberGrpc implements AutoCloseable {

  /**
   * The minimum timeout for a hash request. Hashing reads the whole database, and etcd continues
   * even if the client gives up.
   */
  private static final long HASH_TIMEOUT_NANOS = 60_000_000_000L;

  /**
   * The timeout for a leadership transfer. A transfer takes about three fdatasyncs on the leader,
   * so the normal timeout is too short.
   */
  private static final Duration MOVE_TIMEOUT = Duration.ofSeconds(10);

  /** Hashing a password takes about 100ms, and ten times as long on a busy member. */
  private static final Duration LOGIN_GRACE = Duration.ofSeconds(2);

  private final ChannelFactory channels;
  private final KeptChannel kept;
  private final AuthToken login;
  private final GrpcFault fault;
  private final Duration timeout;
  private final Executor loop;

  /**
   * Creates a client without connecting yet.
   *
   * @param endpoint the member's client URL (scheme, host and port)
   * @param credentials the credentials, shared by all members
   * @param timeout the total timeout of each call
   * @param threads the gRPC threads, shared by all members
   * @throws IllegalArgumentException if the endpoint is not a client URL. The message is meant for
   *     the user.
   */
  public MemberGrpc(URI endpoint, Credentials credentials, Duration timeout, GrpcThreads threads) {
    this(endpoint, credentials, timeout, threads, credentials.access().names());
  }

  MemberGrpc(
      URI endpoint,
      Credentials credentials,
      Duration timeout,
      GrpcThreads threads,
      NameService names) {
    if (timeout.isNegative() || timeout.isZero()) {
      throw new IllegalArgumentException("the timeout must be longer than 0");
    }
    ClientUrl url = ClientUrl.of(endpoint);
    this.channels = new ChannelFactory(url, credentials, timeout, threads, names);
    this.kept = new KeptChannel(channels, threads.loops(), timeout);
    this.login = new AuthToken(credentials);
    this.fault = new GrpcFault(url, credentials, timeout);
    this.timeout = timeout;
    this.loop = threads.loops();
  }

  /** Returns the monotonic time at which the member last announced a shutdown, or null. */
  public @Nullable Long shutdownNanos() {
    return channels.shutdownNanos();
  }

  /**
   * Requests the member's status (Maintenance.Status). The member responds without contacting its
   * peers.
   */
  public ReadResult<StatusReading> status() {
    return call(
        MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance(), MemberGrpc::status);
  }

  /** Requests the active alarms. This requires a quorum. */
  public ReadResult<List<Alarm>> alarms() {
    return call(
        MaintenanceGrpc.getAlarmMethod(),
        AlarmRequest.newBuilder().setAction(AlarmRequest.AlarmAction.GET).build(),
        MemberGrpc::alarms);
  }

  /** Requests the member list. The member responds without contacting its peers. */
  public ReadResult<List<MemberInfo>> members() {
    return call(
        ClusterGrpc.getMemberListMethod(),
        MemberListRequest.getDefaultInstance(),
        MemberGrpc::members);
  }

  /**
   * Sends a write that changes nothing, and returns the store's revision.
   *
   * <p>The write is a transaction that puts the key only if the key's version is negative. A
   * version is never negative. etcd still treats the transaction like a put: it goes through Raft
   * and each member's WAL. It also needs write permission, and is refused during a NOSPACE alarm.
   * But it creates no revision and causes no backend commit.
   */
  public ReadResult<Long> emptyWrite(String key) {
    return emptyWrite(key, null);
  }

  /** Sends a write that changes nothing, and that may succeed after its timeout. */
  public ReadResult<Long> emptyWrite(String key, @Nullable LateResponse<Long> late) {
    Compare never =
        Compare.newBuilder()
            .setKey(bytes(key))
            .setTarget(Compare.CompareTarget.VERSION)
            .setResult(Compare.CompareResult.LESS)
            .setVersion(0)
            .build();
    PutRequest put = PutRequest.newBuilder().setKey(bytes(key)).build();
    return call(
        KVGrpc.getTxnMethod(),
        TxnRequest.newBuilder()
            .addCompare(never)
            .addSuccess(RequestOp.newBuilder().setRequestPut(put))
            .build(),
        answer -> answer.getHeader().getRevision(),
        timeout.toNanos(),
        CallOptions.DEFAULT,
        late);
  }

  /**
   * Returns the minimum lease TTL that the member grants, in seconds. To find it, this method
   * creates a lease and revokes it immediately. If the revocation fails, the lease expires by
   * itself. The lease has no keys, so the store's revision does not change.
   */
  public ReadResult<Long> shortestLeaseSeconds() {
    ReadResult<LeaseGrantResponse> granted =
        call(
            LeaseGrpc.getLeaseGrantMethod(),
            LeaseGrantRequest.getDefaultInstance(),
            lease -> lease);
    LeaseGrantResponse lease = granted.answer();
    if (lease != null) {
      call(
          LeaseGrpc.getLeaseRevokeMethod(),
          LeaseRevokeRequest.newBuilder().setID(lease.getID()).build(),
          answer -> answer);
    }
    return granted.map(LeaseGrantResponse::getTTL);
  }

  /**
   * Requests the hash of all keys and values up to a revision. The member reads its whole database,
   * and applies no write meanwhile. It requires the root role if authentication is enabled.
   */
  public ReadResult<DataHash> hash(long revision) {
    return call(
        MaintenanceGrpc.getHashKVMethod(),
        HashKVRequest.newBuilder().setRevision(revision).build(),
        answer -> new DataHash(revision, answer.getCompactRevision(), answer.getHash()),
        Math.max(timeout.toNanos(), HASH_TIMEOUT_NANOS));
  }

  /**
   * Transfers the leadership from this member to another, and waits up to 10s for the transfer.
   * Fails if this member is not the leader. Requires the root role if authentication is enabled.
   *
   * @param targetId the ID of the new leader, in lowercase hexadecimal
   * @return the target's ID
   */
  public ReadResult<String> moveLeader(String targetId) {
    ReadResult<String> result =
        call(
            MaintenanceGrpc.getMoveLeaderMethod(),
            MoveLeaderRequest.newBuilder()
                .setTargetID(Long.parseUnsignedLong(targetId, 16))
                .build(),
            answer -> targetId,
            MOVE_TIMEOUT.toNanos());
    ReadError error = result.error();
    if (error == null) {
      return result;
    }
    return switch (error.kind()) {
      case TIMEOUT ->
          result.failed(
              new ReadError(
                  error.kind(),
                  "the leadership transfer timed out after " + MOVE_TIMEOUT.toSeconds() + "s"));
      case FORBIDDEN ->
          result.failed(
              new ReadError(
                  error.kind(), "permission denied, because MoveLeader needs the root role"));
      default -> result;
    };
  }

  /**
   * Reads a key, which does not have to exist, and returns the store's revision. This requires a
   * quorum.
   */
  public ReadResult<Long> linearizableRead(String key) {
    return linearizableRead(key, null);
  }

  /** Sends a linearizable read that may succeed after its timeout. */
  public ReadResult<Long> linearizableRead(String key, @Nullable LateResponse<Long> late) {
    return read(key, false, late);
  }

  /**
   * Reads a key, which does not have to exist, and returns the store's revision. The member
   * responds without contacting its peers.
   */
  public ReadResult<Long> serializableRead(String key) {
    return read(key, true, null);
  }

  private ReadResult<Long> read(
      String key, boolean serializable, @Nullable LateResponse<Long> late) {
    return call(
        KVGrpc.getRangeMethod(),
        RangeRequest.newBuilder().setKey(bytes(key)).setSerializable(serializable).build(),
        answer -> answer.getHeader().getRevision(),
        timeout.toNanos(),
        CallOptions.DEFAULT,
        late);
  }

  /** Sends a range request whose response may be larger than usual. */
  ReadResult<RangeResponse> range(RangeRequest request, int maxResponseBytes) {
    return call(
        KVGrpc.getRangeMethod(),
        request,
        answer -> answer,
        timeout.toNanos(),
        CallOptions.DEFAULT.withMaxInboundMessageSize(maxResponseBytes),
        null);
  }

  static ByteString bytes(String text) {
    return ByteString.copyFrom(text, StandardCharsets.UTF_8);
  }

  /** Closes the connection, which fails any calls in flight. A recent login may finish first. */
  @Override
  public void close() {
    login.finishLogin(LOGIN_GRACE);
    kept.close();
  }

  <Q, A, T> ReadResult<T> call(MethodDescriptor<Q, A> method, Q message, Function<A, T> reading) {
    return call(method, message, reading, timeout.toNanos());
  }

  <Q, A, T> ReadResult<T> call(
      MethodDescriptor<Q, A> method, Q message, Function<A, T> reading, long timeoutNanos) {
    return call(method, message, reading, timeoutNanos, CallOptions.DEFAULT, null);
  }

  private <Q, A, T> ReadResult<T> call(
      MethodDescriptor<Q, A> method,
      Q message,
      Function<A, T> reading,
      long timeoutNanos,
      CallOptions options,
      @Nullable LateResponse<T> late) {
    long start = System.nanoTime();
    Deadline deadline = Deadline.after(timeoutNanos, TimeUnit.NANOSECONDS);
    KeptChannel.Line line = kept.line();
    // Without a connection, the request would only wait in this process.
    UnaryCall.Overtime<A> overtime =
        late == null || late.limit().toNanos() <= timeoutNanos || !line.connected()
            ? null
            : new UnaryCall.Overtime<>(
                Deadline.after(late.limit().toNanos(), TimeUnit.NANOSECONDS),
                call -> {
                  line.answered();
                  late.receiver()
                      .accept(
                          ReadResult.answered(
                              start, call.endNanos(), reading.apply(call.response())));
                });
    try {
      for (boolean waited = false; ; waited = true) {
        try {
          UnaryCall<A> call = answer(line.channel(), method, message, deadline, options, overtime);
          line.answered();
          return ReadResult.answered(
              waited ? start : call.startNanos(), call.endNanos(), reading.apply(call.response()));
        } catch (StatusRuntimeException failure) {
          if (!EtcdError.noLeader(failure.getStatus())) {
            throw failure;
          }
        }
        line.answered();
        LeaderWait.await(AuthToken.withToken(line.channel(), login.held()), deadline);
      }
    } catch (StatusRuntimeException failure) {
      long end = System.nanoTime();
      note(line, failure.getStatus());
      Status reason = login.reason(failure.getStatus(), () -> askAsRoot(line, deadline));
      return ReadResult.failed(start, end, fault.explain(method.getFullMethodName(), reason, line));
    } finally {
      line.release();
    }
  }

  /** Requests the hash of a future revision. etcd checks the user, and then reads no data. */
  private Status askAsRoot(KeptChannel.Line line, Deadline deadline) {
    try {
      UnaryCall.call(
          loop,
          line.channel(),
          MaintenanceGrpc.getHashKVMethod(),
          CallOptions.DEFAULT.withDeadline(deadline),
          HashKVRequest.newBuilder().setRevision(Long.MAX_VALUE).build());
      return Status.OK;
    } catch (StatusRuntimeException failure) {
      return failure.getStatus();
    }
  }

  private static void note(KeptChannel.Line line, Status status) {
    if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
      line.timedOut();
    } else if (EtcdError.ofMember(status)) {
      line.answered();
    }
  }

  private <Q, A> UnaryCall<A> answer(
      Channel plain,
      MethodDescriptor<Q, A> method,
      Q message,
      Deadline deadline,
      CallOptions given,
      UnaryCall.@Nullable Overtime<A> overtime) {
    CallOptions options = given.withDeadline(deadline);
    Channel channel = LeaderWait.needsLeader(message) ? LeaderWait.requiringLeader(plain) : plain;
    String token = login.token(LeaderWait.requiringLeader(plain), method, deadline);
    try {
      return UnaryCall.call(
          loop, AuthToken.withToken(channel, token), method, options, message, overtime);
    } catch (StatusRuntimeException failure) {
      if (!login.needsRenewal(failure.getStatus(), token)) {
        throw failure;
      }
    }
    String renewed = login.renew(LeaderWait.requiringLeader(plain), token, deadline);
    return UnaryCall.call(
        loop, AuthToken.withToken(channel, renewed), method, options, message, overtime);
  }

  static StatusReading status(StatusResponse answer) {
    StatusFields later = new StatusFields(answer);
    return new StatusReading(
        hex(answer.getHeader().getClusterId()),
        hex(answer.getHeader().getMemberId()),
        hex(answer.getLeader()),
        answer.getRaftTerm(),
        answer.getRaftIndex(),
        answer.getRaftAppliedIndex(),
        answer.getDbSize(),
        answer.getDbSizeInUse(),
        answer.getIsLearner(),
        OneLine.brief(answer.getVersion()),
        lines(answer.getErrorsList()),
        OneLine.brief(later.storageVersion()),
        later.quotaBytes(),
        OneLine.brief(later.downgradeTo()));
  }

  private static List<Alarm> alarms(AlarmResponse answer) {
    return answer.getAlarmsList().stream().map(MemberGrpc::alarm).toList();
  }

  private static Alarm alarm(AlarmMember alarm) {
    // Match by number, because jetcd's AlarmType lacks CORRUPT (see etcd's rpc.proto).
    String type =
        switch (alarm.getAlarmValue()) {
          case 1 -> Alarm.NOSPACE;
          case 2 -> Alarm.CORRUPT;
          default -> "TYPE_" + alarm.getAlarmValue();
        };
    return new Alarm(hex(alarm.getMemberID()), type);
  }

  private static List<MemberInfo> members(MemberListResponse answer) {
    return answer.getMembersList().stream().map(MemberGrpc::member).toList();
  }

  private static MemberInfo member(Member member) {
    return new MemberInfo(
        hex(member.getID()),
        OneLine.brief(member.getName()),
        lines(member.getClientURLsList()),
        lines(member.getPeerURLsList()),
        member.getIsLearner());
  }

  static String hex(long id) {
    return Long.toHexString(id);
  }

  private static List<String> lines(List<String> texts) {
    return texts.stream().map(OneLine::brief).toList();
  }
}
