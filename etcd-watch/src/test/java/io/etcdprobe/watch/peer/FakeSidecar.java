package io.etcdprobe.watch.peer;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.watch.history.HistoryRecord;
import io.etcdprobe.core.watch.history.PeerView;
import io.etcdprobe.core.watch.history.RecordedFinding;
import io.etcdprobe.core.watch.history.Roster;
import io.etcdprobe.testing.RecordBuilder;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.access.Credentials;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/** The listener of m2's sidecar, which responds as a test tells it to. */
final class FakeSidecar implements AutoCloseable {

  static final MemberInfo M1 = member("a1", "m1", "127.0.0.1");
  static final MemberInfo M2 = member("a2", "m2", "127.0.0.2");

  /** The queries of the requests so far. */
  final List<String> queries = new CopyOnWriteArrayList<>();

  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final HttpServer server;
  private volatile HttpHandler handler = exchange -> send(exchange, 200, json(Instant.now()));

  FakeSidecar() throws IOException {
    this("127.0.0.2", 0);
  }

  FakeSidecar(String host, int port) throws IOException {
    server = HttpServer.create(new InetSocketAddress(host, port), 0);
    server.createContext(
        ViewServer.PATH,
        exchange -> {
          queries.add(exchange.getRequestURI().getRawQuery());
          handler.handle(exchange);
        });
    server.setExecutor(threads);
    server.start();
  }

  void respond(HttpHandler how) {
    handler = how;
  }

  int port() {
    return server.getAddress().getPort();
  }

  /** Returns a client that takes this for the sidecar of m2 in cluster c1. */
  ViewClient client(Duration timeout) {
    return new ViewClient(
        new ViewClient.Member("c1", "a2", "m2"),
        new Route(Credentials.offline(), false, port(), true, timeout),
        new ClientUrl(false, "127.0.0.2", port()),
        Instant.EPOCH,
        InstantSource.system(),
        () -> 0);
  }

  static MemberInfo member(String id, String name, String host) {
    return new MemberInfo(
        id, name, List.of("http://" + host + ":2379"), List.of("http://" + host + ":2380"), false);
  }

  /** Returns the member list of cluster c1, as m1's sidecar has it. */
  static Roster roster(MemberInfo... members) {
    return new Roster("c1", "a1", "http://127.0.0.1:2379", List.of(members));
  }

  static void send(HttpExchange exchange, int status, String body) throws IOException {
    try (exchange) {
      byte[] bytes = body.getBytes(UTF_8);
      exchange.sendResponseHeaders(status, bytes.length);
      exchange.getResponseBody().write(bytes);
    }
  }

  /** Returns m2's response at a time, with one open record if there are causes. */
  static String json(Instant now, Cause... causes) {
    return ViewDocument.write(view(now, causes), "a2", now);
  }

  static PeerView view(Instant now, Cause... causes) {
    HistoryRecord record =
        new HistoryRecord(
            "20261229T031502Z",
            "c1",
            "m2",
            now,
            false,
            Map.of(),
            List.of(),
            Stream.of(causes)
                .map(each -> new RecordedFinding(finding(each, now), now, now))
                .toList(),
            List.of(),
            Stream.of(causes)
                .map(each -> new HistoryRecord.Open("m2", each, Severity.WARNING))
                .toList());
    return new PeerView(
        "c1", "its own name", now, causes.length == 0 ? List.of() : List.of(record), false);
  }

  /** Returns a report of cluster c1 with these problems of m2. */
  static WatchReport report(Cause... causes) {
    Instant now = Instant.now();
    return RecordBuilder.from(WatchReport.unknown(now))
        .with("cluster", new WatchReport.Cluster("c1", 1, "m1", 2, 0, 2, 0))
        .build()
        .withFindings(Stream.of(causes).map(each -> finding(each, now)).toList());
  }

  /** Returns a copy of a report in which m2 responds. */
  static WatchReport withRespondingM2(WatchReport report) {
    MemberReport m2 =
        RecordBuilder.of(MemberReport.class).with("name", "m2").with("reachable", true).build();
    return RecordBuilder.from(report).with("members", List.of(m2)).build();
  }

  private static Finding finding(Cause cause, Instant since) {
    return new Finding("m2", cause, Severity.WARNING, since, "text", List.of(), List.of());
  }

  @Override
  public void close() {
    threads.shutdownNow();
    server.stop(0);
  }
}
