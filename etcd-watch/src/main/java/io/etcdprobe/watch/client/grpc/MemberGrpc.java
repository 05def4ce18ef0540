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
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.etcd.jetcd.api.TxnRequest;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.watch.member.Alarm;
import io.etcdprobe.core.watch.member.DataHash;
import io.etcdprobe.core.watch.member.MemberInfo;
import io.etcdprobe.core.watch.member.ReadError;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.member.StatusReading;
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

/**
 * The gRPC side of one member. Calls of all kinds share one connection. Each call is one attempt
 * and ends within the timeout, including the time to connect and to authenticate. The result has
 * the error. The next call after a failure connects again if necessary.
 *
 * <p>Several threads may use it. A hanging call does not delay others.
 */
public final class MemberGrpc implements AutoCloseable {

  /**
   * A hash takes as long as reading the whole database, and etcd finishes it even if we give up.
   */
  private static final long HASH_TIMEOUT_NANOS = 60_000_000_000L;

  /** A handover takes about three of the leader's fdatasyncs, so the usual timeout is too short. */
  private static final Duration MOVE_TIMEOUT = Duration.ofSeconds(10);

  private final KeptChannel kept;
  private final AuthToken login;
  private final GrpcFault fault;
  private final Duration timeout;
  private final Executor loop;

  /**
   * Does not connect yet.
   *
   * @param endpoint scheme, host and port of one of the member's client URLs
   * @param credentials that all members share
   * @param timeout of each call as a whole
   * @param threads shared by all members
   * @throws IllegalArgumentException if the endpoint is not such a URL; the message is for the user
   */
  public MemberGrpc(URI endpoint, Credentials credentials, Duration timeout, GrpcThreads threads) {
    this(endpoint, credentials, timeout, threads, NameService.SYSTEM);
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
    this.kept =
        new KeptChannel(
            new ChannelFactory(url, credentials, timeout, threads, names),
            threads.loops(),
            timeout);
    this.login = new AuthToken(credentials);
    this.fault = new GrpcFault(url, credentials, timeout);
    this.timeout = timeout;
    this.loop = threads.loops();
  }

  /**
   * Requests the member's own status (Maintenance.Status). The member answers without its peers.
   */
  public ReadResult<StatusReading> status() {
    return call(
        MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance(), MemberGrpc::status);
  }

  /** Requests the raised alarms. Needs a quorum. */
  public ReadResult<List<Alarm>> alarms() {
    return call(
        MaintenanceGrpc.getAlarmMethod(),
        AlarmRequest.newBuilder().setAction(AlarmRequest.AlarmAction.GET).build(),
        MemberGrpc::alarms);
  }

  /** Requests the member list. The member answers without its peers. */
  public ReadResult<List<MemberInfo>> members() {
    return call(
        ClusterGrpc.getMemberListMethod(),
        MemberListRequest.getDefaultInstance(),
        MemberGrpc::members);
  }

  /**
   * Sends a write that changes nothing, and returns the store's revision.
   *
   * <p>It is a transaction that puts the key only if its version is negative, which is never true.
   * etcd treats it like a put: it goes through Raft and each member's WAL, needs write permission,
   * and is refused under NOSPACE. But it creates no revision and causes no backend commit.
   */
  public ReadResult<Long> emptyWrite(String key) {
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
        answer -> answer.getHeader().getRevision());
  }

  /**
   * Returns the length of the shortest lease that the member grants, in seconds. The lease is
   * revoked at once, and expires by itself if that fails. It has no keys, so it creates no
   * revision.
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
   * Requests the hash of all keys and values up to a revision. The member reads its whole database
   * for that. Needs root if authentication is on.
   */
  public ReadResult<DataHash> hash(long revision) {
    return call(
        MaintenanceGrpc.getHashKVMethod(),
        HashKVRequest.newBuilder().setRevision(revision).build(),
        answer -> new DataHash(revision, answer.getCompactRevision(), answer.getHash()),
        Math.max(timeout.toNanos(), HASH_TIMEOUT_NANOS));
  }

  /**
   * Asks this member to hand the leadership to another, and waits up to ten seconds until that one
   * leads. Fails if this member does not lead. Needs root if authentication is on.
   *
   * @param targetId lower-case hexadecimal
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
              new ReadError(error.kind(), "no handover within " + MOVE_TIMEOUT.toSeconds() + "s"));
      case FORBIDDEN ->
          result.failed(
              new ReadError(
                  error.kind(), "permission denied, because MoveLeader needs the root role"));
      default -> result;
    };
  }

  /** Reads a key, which may be missing, and returns the store's revision. Needs a quorum. */
  public ReadResult<Long> linearizableRead(String key) {
    return read(key, false);
  }

  /**
   * Reads a key, which may be missing, and returns the store's revision. The member answers alone.
   */
  public ReadResult<Long> serializableRead(String key) {
    return read(key, true);
  }

  private ReadResult<Long> read(String key, boolean serializable) {
    return call(
        KVGrpc.getRangeMethod(),
        RangeRequest.newBuilder().setKey(bytes(key)).setSerializable(serializable).build(),
        answer -> answer.getHeader().getRevision());
  }

  static ByteString bytes(String text) {
    return ByteString.copyFrom(text, StandardCharsets.UTF_8);
  }

  /** Closes the connection. Calls that are under way fail. */
  @Override
  public void close() {
    kept.close();
  }

  <Q, A, T> ReadResult<T> call(MethodDescriptor<Q, A> method, Q message, Function<A, T> reading) {
    return call(method, message, reading, timeout.toNanos());
  }

  private <Q, A, T> ReadResult<T> call(
      MethodDescriptor<Q, A> method, Q message, Function<A, T> reading, long timeoutNanos) {
    long start = System.nanoTime();
    Deadline deadline = Deadline.after(timeoutNanos, TimeUnit.NANOSECONDS);
    KeptChannel.Line line = kept.line();
    try {
      UnaryCall<A> call = answer(line.channel(), method, message, deadline);
      line.answered();
      return ReadResult.answered(call.startNanos(), call.endNanos(), reading.apply(call.answer()));
    } catch (StatusRuntimeException failure) {
      long end = System.nanoTime();
      note(line, failure.getStatus());
      return ReadResult.failed(
          start, end, fault.explain(method.getFullMethodName(), failure.getStatus(), line));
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
      Channel channel, MethodDescriptor<Q, A> method, Q message, Deadline deadline) {
    CallOptions options = CallOptions.DEFAULT.withDeadline(deadline);
    String token = login.token();
    try {
      return UnaryCall.call(loop, AuthToken.bearing(channel, token), method, options, message);
    } catch (StatusRuntimeException failure) {
      if (!login.helps(failure.getStatus(), token)) {
        throw failure;
      }
    }
    String renewed = login.renew(channel, token, deadline);
    return UnaryCall.call(loop, AuthToken.bearing(channel, renewed), method, options, message);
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
    // By number, because jetcd's AlarmType lacks CORRUPT (etcd: rpc.proto).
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
