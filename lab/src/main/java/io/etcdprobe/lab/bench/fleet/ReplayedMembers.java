package io.etcdprobe.lab.bench.fleet;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.AlarmResponse;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.Member;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberListResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Simulates any number of etcd members. Each has its own address in 127.0.0.0/8, with one port for
 * gRPC and one for HTTP. Each cluster has three members, and the first is the leader. Half of the
 * clusters replay pages recorded from etcd 3.4, and the rest from etcd 3.5.
 */
final class ReplayedMembers implements AutoCloseable {

  private static final int MEMBERS = 3;
  private static final int CLUSTERS_IN_A_NETWORK = 250;
  static final int PROPOSALS_PER_SECOND = 5;

  private static final Context.Key<Address> ADDRESS = Context.key("address");

  /**
   * Identifies a simulated member and maps it to a loopback address.
   *
   * @param cluster the cluster number, starting at 0
   * @param member the member number within the cluster, starting at 1
   */
  record Address(int cluster, int member) {

    static Address of(InetSocketAddress local) {
      byte[] bytes = local.getAddress().getAddress();
      return new Address((bytes[1] - 1) * CLUSTERS_IN_A_NETWORK + (bytes[2] & 0xff), bytes[3]);
    }

    String host() {
      return "127."
          + (1 + cluster / CLUSTERS_IN_A_NETWORK)
          + "."
          + cluster % CLUSTERS_IN_A_NETWORK
          + "."
          + member;
    }
  }

  /**
   * The pages recorded from one etcd version.
   *
   * @param variables the start of the /debug/vars page, up to the Raft status
   * @param leaderId the member ID of the recorded leader
   * @param followerId the member ID of the recorded follower
   * @param otherId the member ID of the third member
   */
  private record Recorded(
      String version,
      ReplayedPage leaderMetrics,
      ReplayedPage followerMetrics,
      String variables,
      String leaderId,
      String followerId,
      String otherId) {

    static Recorded of(Path pages, String version, String leader, String follower, String other)
        throws IOException {
      Path directory = pages.resolve(version);
      String variables = Files.readString(directory.resolve("debug-vars-leader.json"));
      return new Recorded(
          version,
          new ReplayedPage(directory.resolve("metrics-leader.txt")),
          new ReplayedPage(directory.resolve("metrics-follower.txt")),
          variables.substring(0, variables.indexOf("\"raft.status\"")),
          leader,
          follower,
          other);
    }
  }

  /**
   * The gRPC logger. It is turned off because some clients try HTTP on the gRPC port, and gRPC
   * would log every attempt.
   */
  private static final Logger GRPC = Logger.getLogger("io.grpc");

  private final long begin = System.nanoTime();
  private final List<Recorded> recorded;
  private final Set<Address> hanging = ConcurrentHashMap.newKeySet();

  /**
   * Maps each member that simulates an exited process to the number of simulated Raft proposals
   * when it exited.
   */
  private final Map<Address, Long> ended = new ConcurrentHashMap<>();

  /** The number of times that each member was replaced. */
  private final Map<Address, Integer> replaced = new ConcurrentHashMap<>();

  private final ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor();
  private final Server grpc;
  private final HttpServer http;

  /**
   * Loads the recorded pages and starts the gRPC and HTTP servers.
   *
   * @param pages the directory of recorded pages, with a subdirectory for each etcd version
   */
  ReplayedMembers(Path pages) throws IOException {
    recorded =
        List.of(
            Recorded.of(
                pages, "3.4.23", "811e544f1319a622", "bd5e5384ca8d4770", "f9e91c57c54b30d9"),
            Recorded.of(
                pages, "3.5.16", "47a9b151770260e9", "c8a8ae746a2fddce", "5f9ee0636a9c7b4b"));
    GRPC.setLevel(Level.OFF);
    grpc =
        NettyServerBuilder.forAddress(new InetSocketAddress("0.0.0.0", 0))
            .directExecutor()
            .addService(new Maintenance())
            .addService(new Keys())
            .addService(new Membership())
            .intercept(new Addressed())
            .build()
            .start();
    http = HttpServer.create(new InetSocketAddress("0.0.0.0", 0), 1000);
    http.createContext("/", this::answer);
    http.setExecutor(clients);
    http.start();
  }

  int grpcPort() {
    return grpc.getPort();
  }

  int httpPort() {
    return http.getAddress().getPort();
  }

  /** Makes a member accept requests but never respond. */
  void hang(Address member) {
    hanging.add(member);
  }

  /** Makes a member reject every request, as if its process had exited. */
  void end(Address member) {
    ended.put(member, events());
  }

  /** Makes a member respond normally again. */
  void recover(Address member) {
    hanging.remove(member);
    ended.remove(member);
  }

  /** Replaces the member at this address with one that has a new member ID. */
  void replace(Address member) {
    replaced.merge(member, 1, Integer::sum);
  }

  private long id(Address member) {
    return 0x1000_0000_0000_0000L
        + 0x100_0000L * replaced.getOrDefault(member, 0)
        + 16L * member.cluster
        + member.member;
  }

  private long events() {
    return PROPOSALS_PER_SECOND * ((System.nanoTime() - begin) / 1_000_000_000);
  }

  private Recorded recorded(Address member) {
    return recorded.get(member.cluster % recorded.size());
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      Address address = Address.of(exchange.getLocalAddress());
      while (hanging.contains(address)) {
        Thread.sleep(100);
      }
      if (ended.containsKey(address)) {
        return;
      }
      byte[] body = page(address, exchange.getRequestURI().getPath());
      exchange.sendResponseHeaders(
          body.length == 0 ? 404 : 200, body.length == 0 ? -1 : body.length);
      exchange.getResponseBody().write(body);
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }

  private byte[] page(Address address, String path) {
    Recorded of = recorded(address);
    boolean leads = address.member == 1;
    return switch (path) {
      case "/metrics" ->
          (leads ? of.leaderMetrics : of.followerMetrics).now(ids(address, of), events());
      case "/debug/vars" -> variables(address);
      case "/health" -> "{\"health\":\"true\",\"reason\":\"\"}".getBytes(StandardCharsets.UTF_8);
      default -> new byte[0];
    };
  }

  /**
   * Maps each member ID in a recorded metrics page to an ID in the simulated cluster. If the member
   * at this address is a follower, it takes the place of the recorded follower. This matters
   * because a page mostly describes the member that served it.
   */
  private Map<String, String> ids(Address address, Recorded of) {
    int follower = address.member == 1 ? 2 : address.member;
    return Map.of(
        of.leaderId, hex(address.cluster, 1),
        of.followerId, hex(address.cluster, follower),
        of.otherId, hex(address.cluster, 2 + MEMBERS - follower));
  }

  private String hex(int cluster, int member) {
    return Long.toHexString(id(new Address(cluster, member)));
  }

  private byte[] variables(Address address) {
    long events = events();
    long index = 1000 + events;
    StringBuilder progress = new StringBuilder();
    for (int member = 1; address.member == 1 && member <= MEMBERS; member++) {
      long match = 1000 + ended.getOrDefault(new Address(address.cluster, member), events);
      progress
          .append(member == 1 ? "" : ",")
          .append('"')
          .append(hex(address.cluster, member))
          .append("\":{\"match\":")
          .append(match)
          .append(",\"next\":")
          .append(match + 1)
          .append(",\"state\":\"StateReplicate\"}");
    }
    String leader = hex(address.cluster, 1);
    String state =
        """
        "raft.status": {"id":"%s","term":2,"vote":"%s","commit":%d,"lead":"%s",\
        "raftState":"%s","applied":%d,"progress":{%s},"leadtransferee":"0"}
        }
        """
            .formatted(
                hex(address.cluster, address.member),
                leader,
                index,
                leader,
                address.member == 1 ? "StateLeader" : "StateFollower",
                index,
                progress);
    return (recorded(address).variables + state).getBytes(StandardCharsets.UTF_8);
  }

  private ResponseHeader header(Address address) {
    return ResponseHeader.newBuilder()
        .setClusterId(0x2000_0000_0000_0000L + address.cluster)
        .setMemberId(id(address))
        .setRevision(events() + 1)
        .setRaftTerm(2)
        .build();
  }

  private <A> void send(StreamObserver<A> client, A answer) {
    Address address = ADDRESS.get();
    if (ended.containsKey(address)) {
      client.onError(Status.UNAVAILABLE.asRuntimeException());
    } else if (!hanging.contains(address)) {
      client.onNext(answer);
      client.onCompleted();
    }
  }

  /**
   * Stores the local address of each gRPC call in the context, to identify the simulated member.
   */
  private static final class Addressed implements ServerInterceptor {

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
      InetSocketAddress local =
          (InetSocketAddress)
              Objects.requireNonNull(call.getAttributes().get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR));
      return Contexts.interceptCall(
          Context.current().withValue(ADDRESS, Address.of(local)), call, headers, next);
    }
  }

  private final class Maintenance extends MaintenanceGrpc.MaintenanceImplBase {

    @Override
    public void status(StatusRequest request, StreamObserver<StatusResponse> client) {
      Address address = ADDRESS.get();
      long index = 1000 + events();
      send(
          client,
          StatusResponse.newBuilder()
              .setHeader(header(address))
              .setVersion(recorded(address).version)
              .setDbSize(20_000_000)
              .setDbSizeInUse(10_000_000)
              .setLeader(id(new Address(address.cluster, 1)))
              .setRaftIndex(index)
              .setRaftAppliedIndex(index)
              .setRaftTerm(2)
              .build());
    }

    @Override
    public void alarm(AlarmRequest request, StreamObserver<AlarmResponse> client) {
      send(client, AlarmResponse.newBuilder().setHeader(header(ADDRESS.get())).build());
    }
  }

  private final class Keys extends KVGrpc.KVImplBase {

    @Override
    public void range(RangeRequest request, StreamObserver<RangeResponse> client) {
      send(client, RangeResponse.newBuilder().setHeader(header(ADDRESS.get())).build());
    }

    @Override
    public void txn(TxnRequest request, StreamObserver<TxnResponse> client) {
      send(client, TxnResponse.newBuilder().setHeader(header(ADDRESS.get())).build());
    }
  }

  private final class Membership extends ClusterGrpc.ClusterImplBase {

    @Override
    public void memberList(MemberListRequest request, StreamObserver<MemberListResponse> client) {
      Address address = ADDRESS.get();
      MemberListResponse.Builder list = MemberListResponse.newBuilder().setHeader(header(address));
      for (int member = 1; member <= MEMBERS; member++) {
        Address each = new Address(address.cluster, member);
        list.addMembers(
            Member.newBuilder()
                .setID(id(each))
                .setName("m" + member)
                .addPeerURLs("http://" + each.host() + ":2380")
                .addClientURLs("http://" + each.host() + ":" + grpc.getPort()));
      }
      send(client, list.build());
    }
  }

  @Override
  public void close() {
    http.stop(0);
    grpc.shutdownNow();
    clients.shutdownNow();
  }
}
