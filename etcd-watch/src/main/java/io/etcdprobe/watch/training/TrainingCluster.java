package io.etcdprobe.watch.training;

import io.etcd.jetcd.api.AlarmResponse;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.HashKVResponse;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.MemberListResponse;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.StatusResponse;
import io.etcd.jetcd.api.TxnResponse;
import io.grpc.Server;
import io.grpc.ServerCallHandler;
import io.grpc.ServerServiceDefinition;
import io.grpc.TlsServerCredentials;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCalls;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * Imitates three healthy members with TLS on the loopback interface, so that the JVM's startup
 * cache gets the code that handles responses. The cache is made during installation, where no etcd
 * may be contacted. Nothing else uses this class.
 */
public final class TrainingCluster implements AutoCloseable {

  private static final int MEMBERS = 3;
  private static final String HOST = "127.0.0.1";

  /** Protects nothing, because the key is new and exists only during the training. */
  private static final String PASSWORD = "training";

  private static final String HISTOGRAM =
      """
      # TYPE %1$s histogram
      %1$s_bucket{%2$sle="0.001"} %3$d
      %1$s_bucket{%2$sle="0.128"} %3$d
      %1$s_bucket{%2$sle="+Inf"} %3$d
      %1$s_sum{%2$s} %3$de-4
      %1$s_count{%2$s} %3$d
      """;

  private final long startedMillis = System.currentTimeMillis();
  private final Path pem;
  private final List<Server> grpc = new ArrayList<>();
  private final List<ServerSocket> http = new ArrayList<>();

  /**
   * Starts the members.
   *
   * @param work a directory for their key and certificate
   */
  public TrainingCluster(Path work)
      throws IOException, InterruptedException, GeneralSecurityException {
    KeyStore store = generateKey(work.resolve("training.p12"));
    pem = work.resolve("training.pem");
    Files.writeString(
        pem,
        block("CERTIFICATE", store.getCertificate("mykey").getEncoded())
            + block("PRIVATE KEY", store.getKey("mykey", PASSWORD.toCharArray()).getEncoded()));
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, PASSWORD.toCharArray());
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    InetAddress loopback = InetAddress.ofLiteral(HOST);
    for (int member = 1; member <= MEMBERS; member++) {
      int id = member;
      grpc.add(
          NettyServerBuilder.forAddress(
                  new InetSocketAddress(loopback, 0),
                  TlsServerCredentials.newBuilder()
                      .keyManager(keys.getKeyManagers())
                      .trustManager(trust.getTrustManagers())
                      .clientAuth(TlsServerCredentials.ClientAuth.REQUIRE)
                      .build())
              .directExecutor()
              .addServices(services(id))
              .build()
              .start());
      ServerSocket socket = tls.getServerSocketFactory().createServerSocket(0, 0, loopback);
      http.add(socket);
      Thread.ofPlatform().daemon().start(() -> accept(socket, id));
    }
  }

  private static KeyStore generateKey(Path file)
      throws IOException, InterruptedException, GeneralSecurityException {
    List<String> command =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
            "-genkeypair",
            "-keyalg",
            "RSA",
            "-keysize",
            "2048",
            "-dname",
            "CN=training",
            "-ext",
            "san=ip:" + HOST,
            "-storepass",
            PASSWORD,
            "-keystore",
            file.toString());
    if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0) {
      throw new IOException("keytool failed");
    }
    return KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
  }

  private static String block(String label, byte[] der) {
    return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
        .formatted(label, Base64.getMimeEncoder().encodeToString(der));
  }

  /** Returns the members' gRPC addresses. */
  public List<String> endpoints() {
    return grpc.stream().map(server -> url(server.getPort())).toList();
  }

  /** Returns the members' HTTP addresses, in the same order. */
  public List<String> metricsEndpoints() {
    return http.stream().map(socket -> url(socket.getLocalPort())).toList();
  }

  /** Returns the file that serves as CA, client certificate and key. */
  public Path credentials() {
    return pem;
  }

  private static String url(int port) {
    return "https://" + HOST + ":" + port;
  }

  /** Returns a number that grows by ten each second, for indexes and counters. */
  private long count() {
    return 1000 + (System.currentTimeMillis() - startedMillis) / 100;
  }

  private List<ServerServiceDefinition> services(int id) {
    ResponseHeader header =
        ResponseHeader.newBuilder()
            .setClusterId(1)
            .setMemberId(id)
            .setRevision(1)
            .setRaftTerm(2)
            .build();
    return List.of(
        ServerServiceDefinition.builder(KVGrpc.SERVICE_NAME)
            .addMethod(
                KVGrpc.getRangeMethod(), reply(RangeResponse.newBuilder().setHeader(header)::build))
            .addMethod(
                KVGrpc.getTxnMethod(), reply(TxnResponse.newBuilder().setHeader(header)::build))
            .build(),
        ServerServiceDefinition.builder(MaintenanceGrpc.SERVICE_NAME)
            .addMethod(MaintenanceGrpc.getStatusMethod(), reply(() -> status(header)))
            .addMethod(
                MaintenanceGrpc.getAlarmMethod(),
                reply(AlarmResponse.newBuilder().setHeader(header)::build))
            .addMethod(
                MaintenanceGrpc.getHashKVMethod(),
                reply(HashKVResponse.newBuilder().setHeader(header)::build))
            .build(),
        ServerServiceDefinition.builder(ClusterGrpc.SERVICE_NAME)
            .addMethod(ClusterGrpc.getMemberListMethod(), reply(() -> members(header)))
            .build());
  }

  private static <Q, R> ServerCallHandler<Q, R> reply(Supplier<R> response) {
    return ServerCalls.asyncUnaryCall((_, client) -> {
      client.onNext(response.get());
      client.onCompleted();
    });
  }

  private StatusResponse status(ResponseHeader header) {
    return StatusResponse.newBuilder()
        .setHeader(header)
        .setVersion("3.5.0")
        .setDbSize(2_000_000)
        .setDbSizeInUse(1_000_000)
        .setLeader(1)
        .setRaftTerm(2)
        .setRaftIndex(count())
        .setRaftAppliedIndex(count())
        .build();
  }

  private MemberListResponse members(ResponseHeader header) {
    MemberListResponse.Builder list = MemberListResponse.newBuilder().setHeader(header);
    for (int id = 1; id <= MEMBERS; id++) {
      list.addMembersBuilder()
          .setID(id)
          .setName("m" + id)
          .addClientURLs(endpoints().get(id - 1))
          .addPeerURLs(metricsEndpoints().get(id - 1));
    }
    return list.build();
  }

  private void accept(ServerSocket server, int id) {
    try {
      while (true) {
        Socket client = server.accept();
        Thread.ofPlatform().daemon().start(() -> serve(client, id));
      }
    } catch (IOException closed) {
      // The training is over.
    }
  }

  private void serve(Socket client, int id) {
    try (client;
        BufferedReader in =
            new BufferedReader(
                new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8))) {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        if (line.startsWith("GET ")) {
          String page = page(line.split(" ", -1)[1], id);
          String date =
              DateTimeFormatter.RFC_1123_DATE_TIME.format(Instant.now().atOffset(ZoneOffset.UTC));
          String response =
              "HTTP/1.1 200 OK\r\nDate: %s\r\nTransfer-Encoding: chunked\r\n\r\n%x\r\n%s\r\n0\r\n\r\n"
                  .formatted(date, page.length(), page);
          client.getOutputStream().write(response.getBytes(StandardCharsets.UTF_8));
        }
      }
    } catch (IOException closed) {
      // The client has finished.
    }
  }

  private String page(String path, int id) {
    return switch (path) {
      case "/metrics" -> metrics(id);
      case "/debug/vars" ->
          """
          {"cmdline": ["etcd"], "raft.status": {"id":"%d","term":2,"vote":"1","commit":%d,"lead":"1",\
          "raftState":"%s","applied":%2$d,"progress":{"2":{"match":%2$d},"3":{"match":%2$d}}}}
          """
              .formatted(id, count(), id == 1 ? "StateLeader" : "StateFollower");
      default -> "{\"health\":\"true\"}";
    };
  }

  private String metrics(int id) {
    StringBuilder page =
        new StringBuilder(
            """
            etcd_server_version{server_version="3.5.0"} 1
            etcd_cluster_version{cluster_version="3.5"} 1
            etcd_server_id{server_id="%d"} 1
            etcd_server_has_leader 1
            etcd_server_leader_changes_seen_total 1
            etcd_server_proposals_committed_total %d
            etcd_server_proposals_applied_total %2$d
            etcd_server_quota_backend_bytes 2e9
            etcd_mvcc_db_total_size_in_bytes 2e6
            etcd_mvcc_db_total_size_in_use_in_bytes 1e6
            etcd_network_peer_received_bytes_total{From="0"} %2$d0
            grpc_server_handled_total{grpc_code="OK",grpc_method="Txn",grpc_service="etcdserverpb.KV",grpc_type="unary"} %2$d
            process_start_time_seconds %d
            """
                .formatted(id, count(), startedMillis / 1000 - 3600));
    page.append(HISTOGRAM.formatted("etcd_disk_wal_fsync_duration_seconds", "", count()));
    page.append(HISTOGRAM.formatted("etcd_disk_backend_commit_duration_seconds", "", count()));
    String peer = "To=\"" + (id % MEMBERS + 1) + "\",";
    return page + HISTOGRAM.formatted("etcd_network_peer_round_trip_time_seconds", peer, count());
  }

  @Override
  public void close() throws IOException {
    grpc.forEach(Server::shutdownNow);
    for (ServerSocket socket : http) {
      socket.close();
    }
  }
}
