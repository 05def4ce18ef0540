package io.etcdprobe.export.server;

import static io.etcdprobe.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import at.favre.lib.crypto.bcrypt.BCrypt;
import at.favre.lib.crypto.bcrypt.LongPasswordStrategies;
import io.etcdprobe.export.SidecarReports;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HttpListenerUsersTest {

  /** The lowest bcrypt cost at which a password check takes a measurable time. */
  private static final int COST = 9;

  /** The lowest bcrypt cost. Each wrong password is new, so a flood still fills the queue. */
  private static final int FLOOD_COST = 4;

  /**
   * A bcrypt cost at which one password check lasts long enough for many other clients to connect.
   */
  private static final int SLOW_COST = 12;

  @TempDir private Path directory;
  private Path webConfig;
  private HttpListener listener;

  @BeforeEach
  void open() throws Exception {
    webConfig =
        Files.writeString(directory.resolve("web.yaml"), users("prometheus", "right", COST));
    listener = Listeners.open(webConfig, SidecarReports.healthy());
  }

  @AfterEach
  void close() {
    listener.close();
  }

  private static String users(String name, String password, int cost) {
    return "basic_auth_users:\n  '" + name + "': " + hash(password, cost) + "\n";
  }

  private static String hash(String password, int cost) {
    return BCrypt.with(
            BCrypt.Version.VERSION_2B,
            new java.security.SecureRandom(),
            LongPasswordStrategies.truncate(BCrypt.Version.VERSION_2B))
        .hashToString(cost, password.toCharArray());
  }

  /** Restarts the listener with a user whose password hash has the given bcrypt cost. */
  private void reopen(int cost, ServerLimits limits) throws Exception {
    listener.close();
    Files.writeString(webConfig, users("prometheus", "right", cost));
    listener = Listeners.open(webConfig, SidecarReports.healthy(), limits);
  }

  private HttpResponse<String> ask(String path, String name, String password) throws Exception {
    return Listeners.get(listener, path, "Authorization", basic(name, password));
  }

  private static String basic(String name, String password) {
    String basicCredentials = name + ":" + password;
    return "Basic "
        + Base64.getEncoder().encodeToString(basicCredentials.getBytes(StandardCharsets.UTF_8));
  }

  @ParameterizedTest
  @ValueSource(strings = {"/metrics", "/", "/api/v1/status", "/-/healthy", "/-/ready", "/nowhere"})
  void requiresCredentialsOnEveryPath(String path) throws Exception {
    HttpResponse<String> refused = Listeners.get(listener, path);

    assertThat(refused.statusCode()).isEqualTo(401);
    assertThat(refused.headers().firstValue("www-authenticate"))
        .get()
        .asString()
        .startsWith("Basic");
    assertThat(refused.body()).isEqualTo("A user name and password are required.\n");
  }

  @Test
  void acceptsOnlyTheCorrectPassword() throws Exception {
    assertThat(ask("/metrics", "prometheus", "right").statusCode()).isEqualTo(200);
    assertThat(ask("/metrics", "prometheus", "right").statusCode())
        .as("the same request again")
        .isEqualTo(200);
    assertThat(ask("/metrics", "prometheus", "wrong").statusCode()).isEqualTo(401);
    assertThat(ask("/metrics", "prometheus", "").statusCode()).isEqualTo(401);
    assertThat(ask("/metrics", "prometheus", "right\u0000x").statusCode()).isEqualTo(401);
    assertThat(ask("/metrics", "nobody", "right").statusCode()).isEqualTo(401);
    assertThat(ask("/metrics", "", "").statusCode()).isEqualTo(401);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Basic", "Basic !!!", "Bearer abc", "Basic cHJvbWV0aGV1cw==", "x"})
  void rejectsMalformedAuthorizationHeader(String basicCredentials) throws Exception {
    assertThat(Listeners.get(listener, "/metrics", "Authorization", basicCredentials).statusCode())
        .isEqualTo(401);
  }

  @Test
  void acceptsCachedPasswordFastAndTakesEquallyLongToRejectWrongUserOrPassword() throws Exception {
    long known = Long.MAX_VALUE;
    long wrong = Long.MAX_VALUE;
    long unknown = Long.MAX_VALUE;
    // Keep the lowest time of each kind, because the first checks run before they are compiled.
    for (int round = 0; round < 6; round++) {
      known = Math.min(known, nanos("prometheus", "right"));
      wrong = Math.min(wrong, nanos("prometheus", "wrong" + round));
      unknown = Math.min(unknown, nanos("nobody", "wrong" + round));
    }

    assertThat(unknown).isBetween(wrong / 2, wrong * 2);
    assertThat(known).isLessThan(wrong / 2);
  }

  /** Returns the CPU time of a request's password check, which other load does not change. */
  private long nanos(String name, String password) throws Exception {
    Map<Long, Long> before = checkerCpuNanos();
    ask("/-/healthy", name, password);
    return checkerCpuNanos().entrySet().stream()
        .mapToLong(each -> Math.max(0, each.getValue() - before.getOrDefault(each.getKey(), 0L)))
        .sum();
  }

  /** Returns the CPU time of each thread that checks passwords, by its ID. */
  private static Map<Long, Long> checkerCpuNanos() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().startsWith("etcd-probe-http-passwords"))
        .map(Thread::threadId)
        .collect(Collectors.toMap(id -> id, ManagementFactory.getThreadMXBean()::getThreadCpuTime));
  }

  /**
   * Clients that send requests with a new wrong password each time, until this object is closed.
   */
  private final class Flood implements AutoCloseable {

    private final ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor();
    private final HttpClient http = HttpClient.newHttpClient();
    private final LongAdder asked = new LongAdder();
    private final Set<Integer> answers = ConcurrentHashMap.newKeySet();

    Flood(int many) {
      for (int i = 0; i < many; i++) {
        int client = i;
        clients.submit(() -> ask(client));
      }
    }

    private Void ask(int client) throws InterruptedException {
      for (int i = 0; !clients.isShutdown(); i++) {
        String name = client % 2 == 0 ? "prometheus" : "nobody";
        asked.increment();
        try {
          answers.add(
              http.send(
                      Listeners.request(
                              Listeners.url(listener, "/metrics"),
                              "Authorization",
                              basic(name, "wrong " + client + " " + i))
                          .timeout(Duration.ofMinutes(1))
                          .build(),
                      HttpResponse.BodyHandlers.discarding())
                  .statusCode());
        } catch (IOException turnedAway) {
          // Retry, as a real attacker would.
        }
      }
      return null;
    }

    @Override
    public void close() {
      clients.shutdownNow();
      http.shutdownNow();
      clients.close();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {45, 100})
  void acceptsCorrectPasswordDuringFloodOfWrongPasswords(int many) throws Exception {
    // At this cost, 100 queued password checks take a hundredth of the 20s that a request may wait.
    reopen(FLOOD_COST, HttpListener.limits());
    try (Flood flood = new Flood(many)) {
      await("the flood of requests is under way")
          .until(() -> flood.asked.sum() > many && flood.answers.contains(401));

      assertThat(ask("/metrics", "prometheus", "right").statusCode())
          .as("a correct password on its first use")
          .isEqualTo(200);
      long before = flood.asked.sum();
      assertThat(ask("/metrics", "prometheus", "right").statusCode())
          .as("the same request again")
          .isEqualTo(200);
      await("more flood requests are sent").until(() -> flood.asked.sum() > before);

      assertThat(flood.answers).isSubsetOf(401, 503);
    }
  }

  @Test
  void finishesARunningPasswordCheckWhenTooManyOtherClientsConnect() throws Exception {
    reopen(SLOW_COST, new ServerLimits(8, 32, 1 << 20));
    List<Socket> others = new ArrayList<>();
    try (ExecutorService client = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<HttpResponse<String>> first =
          client.submit(() -> ask("/metrics", "prometheus", "right"));
      await("the password check starts").until(() -> first.isDone() || checking());

      for (int i = 0; i < 30; i++) {
        Socket other = new Socket(InetAddress.getLoopbackAddress(), listener.address().getPort());
        others.add(other);
        String request =
            "GET /metrics HTTP/1.1\r\nHost: localhost\r\nAuthorization: "
                + basic("prometheus", "wrong " + i)
                + "\r\n\r\n";
        other.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      }

      assertThat(first.get().statusCode()).isEqualTo(200);
    } finally {
      for (Socket other : others) {
        other.close();
      }
    }
  }

  /** Returns whether a password check is running. */
  private static boolean checking() {
    return Thread.getAllStackTraces().values().stream()
        .flatMap(Arrays::stream)
        .anyMatch(frame ->
            frame.getClassName().equals(Users.class.getName())
                && frame.getMethodName().equals("check"));
  }

  @Test
  void keepsAcceptingPasswordWhenOtherSettingsChange() throws Exception {
    assertThat(ask("/metrics", "prometheus", "right").statusCode()).isEqualTo(200);
    assertThat(ask("/metrics", "prometheus", "wrong").statusCode()).isEqualTo(401);
    String text = Files.readString(webConfig);

    Files.writeString(
        webConfig, text + "http_server_config: {headers: {X-Frame-Options: sameorigin}}\n");
    await("the new header")
        .until(() ->
            ask("/metrics", "prometheus", "right")
                .headers()
                .firstValue("X-Frame-Options")
                .equals(Optional.of("sameorigin")));

    assertThat(ask("/metrics", "prometheus", "right").statusCode()).isEqualTo(200);
    assertThat(ask("/metrics", "prometheus", "wrong").statusCode()).isEqualTo(401);
  }

  @Test
  void rejectsOldPasswordAfterItChangesInTheFile() throws Exception {
    assertThat(ask("/metrics", "prometheus", "right").statusCode()).isEqualTo(200);

    Files.writeString(webConfig, users("prometheus", "changed", 4));
    await("the new password")
        .until(() -> ask("/metrics", "prometheus", "changed").statusCode() == 200);

    assertThat(ask("/metrics", "prometheus", "right").statusCode()).isEqualTo(401);
  }

  @Test
  void keepsPreviousUsersAndWarnsWhenFileBecomesInvalid() throws Exception {
    Files.writeString(webConfig, "basic_auth_user: {}\n");

    await("a notice").until(() -> !listener.notices().isEmpty());

    assertThat(listener.notices())
        .singleElement()
        .asString()
        .contains("web.yaml", "Did you mean 'basic_auth_users'?", "stays in use");
    assertThat(ask("/metrics", "prometheus", "right").statusCode()).isEqualTo(200);
    assertThat(Listeners.get(listener, "/metrics").statusCode()).isEqualTo(401);

    Files.writeString(webConfig, users("prometheus", "right", COST));
    await("the notice clears").until(() -> listener.notices().isEmpty());
  }

  @Test
  void acceptsNonAsciiNamesAndPasswords() throws Exception {
    String password = "pässwörd:with colon";
    Files.writeString(webConfig, users("Zoë", password, 4));

    await("the new user").until(() -> ask("/metrics", "Zoë", password).statusCode() == 200);
  }

  @ParameterizedTest
  @ValueSource(strings = {"2a", "2b", "2y"})
  void acceptsAllCommonBcryptVersions(String version) throws Exception {
    Files.writeString(
        webConfig, users("tool", "made by " + version, 4).replace("$2b$", "$" + version + "$"));

    await("the new user")
        .until(() -> ask("/metrics", "tool", "made by " + version).statusCode() == 200);
    assertThat(ask("/metrics", "tool", "made by nobody").statusCode()).isEqualTo(401);
  }

  @Test
  void acceptsPasswordLongerThanBcryptLimit() throws Exception {
    String password = "a".repeat(100);
    Files.writeString(webConfig, users("long", password, 4));

    await("the new user").until(() -> ask("/metrics", "long", password).statusCode() == 200);
  }
}
