package io.etcdprobe.testing;

import static io.etcdprobe.testing.Waits.await;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;

/**
 * A real etcd member on free loopback ports. It runs as a child process, and is killed by its
 * process ID.
 *
 * <p>The process is created immediately, but it starts etcd only when {@link #begin} is called. So
 * a benchmark can attach a tracer first, and see etcd's very first call.
 */
public final class EtcdMember implements AutoCloseable {

  private static final int TIMEOUT_MILLIS = 2000;

  private final EtcdBuild build;
  private final String name;
  private final Path directory;
  private final URI endpoint;
  private final List<String> command;
  private Process process;

  private EtcdMember(
      EtcdBuild build, String name, Path directory, URI endpoint, List<String> command)
      throws IOException {
    this.build = build;
    this.name = name;
    this.directory = directory;
    this.endpoint = endpoint;
    this.command = command;
    this.process = gated();
  }

  /**
   * Prepares the members m1, m2 and so on of a new cluster. Each member gets a data directory with
   * its name inside the given directory, and a log file next to it.
   *
   * @param scheme the scheme of the client URLs, http or https
   * @param flags the flags for all members; {@code {port}} stands for the member's client port, and
   *     {@code {n}} for the number in its name
   */
  static List<EtcdMember> prepare(
      EtcdBuild build, Path directory, String scheme, int size, String... flags)
      throws IOException {
    List<Integer> ports = FreePorts.some(2 * size);
    boolean peerTls = Stream.of(flags).anyMatch(flag -> flag.startsWith("--peer-cert-file="));
    List<String> peers = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      peers.add((peerTls ? "https" : "http") + "://127.0.0.1:" + ports.get(2 * i + 1));
    }
    StringBuilder initial = new StringBuilder();
    for (int i = 0; i < size; i++) {
      initial.append(i == 0 ? "m" : ",m").append(i + 1).append('=').append(peers.get(i));
    }
    List<EtcdMember> members = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      String name = "m" + (i + 1);
      int port = ports.get(2 * i);
      String client = scheme + "://127.0.0.1:" + port;
      List<String> command =
          command(build, name, directory.resolve(name), client, peers.get(i), initial.toString());
      for (String flag : flags) {
        command.add(
            flag.replace("{port}", Integer.toString(port)).replace("{n}", Integer.toString(i + 1)));
      }
      members.add(new EtcdMember(build, name, directory, URI.create(client), command));
    }
    return members;
  }

  /**
   * Returns the command line of a member. A flag that is appended overrides an earlier flag with
   * the same name.
   *
   * @param client the URL for clients
   * @param peer the URL for the other members
   * @param cluster all members, in the format of {@code --initial-cluster}
   */
  public static List<String> command(
      EtcdBuild build, String name, Path data, String client, String peer, String cluster) {
    return new ArrayList<>(
        List.of(
            build.etcd().toString(),
            "--name=" + name,
            "--data-dir=" + data,
            "--listen-client-urls=" + client,
            "--advertise-client-urls=" + client,
            "--listen-peer-urls=" + peer,
            "--initial-advertise-peer-urls=" + peer,
            "--initial-cluster=" + cluster));
  }

  /**
   * Adds a new member to this member's cluster and starts it. Does not wait until it serves
   * requests.
   *
   * @param prefix a wrapper command such as strace; empty for none
   */
  public EtcdMember add(String other, boolean learner, List<String> prefix)
      throws IOException, InterruptedException {
    List<Integer> ports = FreePorts.some(2);
    String client = "http://127.0.0.1:" + ports.getFirst();
    String peer = "http://127.0.0.1:" + ports.getLast();
    String cluster =
        ctl("member", "add", other, "--learner=" + learner, "--peer-urls=" + peer)
            .replaceFirst("(?s).*ETCD_INITIAL_CLUSTER=\"(.*?)\".*", "$1");
    List<String> joining = command(build, other, directory.resolve(other), client, peer, cluster);
    joining.addAll(0, prefix);
    joining.add("--initial-cluster-state=existing");
    EtcdMember added = new EtcdMember(build, other, directory, URI.create(client), joining);
    added.begin();
    return added;
  }

  /** Prepares a single-member cluster that logs only errors. See {@link #start}. */
  public static EtcdMember prepare(EtcdBuild build, Path directory) throws IOException {
    return prepare(build, directory, "http", 1, "--log-level=error").getFirst();
  }

  /**
   * Starts a single-member cluster with a short election timeout. Does not wait until it serves
   * requests.
   */
  public static EtcdMember launch(EtcdBuild build, Path directory, String... flags)
      throws IOException {
    return launch(build, directory, "http", 1, flags).getFirst();
  }

  /**
   * Starts a single-member cluster with an https client URL. Does not wait until it serves
   * requests.
   */
  public static EtcdMember launchTls(EtcdBuild build, Path directory, String... flags)
      throws IOException {
    return launch(build, directory, "https", 1, flags).getFirst();
  }

  /** Like {@link #launchTls}, but starts three members. */
  public static List<EtcdMember> launchThreeTls(EtcdBuild build, Path directory, String... flags)
      throws IOException {
    return launch(build, directory, "https", 3, flags);
  }

  /**
   * Starts a two-member cluster, but does not wait until it serves requests. Its quorum needs both
   * members.
   */
  public static List<EtcdMember> launchPair(EtcdBuild build, Path directory) throws IOException {
    return launch(build, directory, "http", 2);
  }

  private static List<EtcdMember> launch(
      EtcdBuild build, Path directory, String scheme, int size, String... flags)
      throws IOException {
    List<String> all =
        new ArrayList<>(
            List.of("--heartbeat-interval=50", "--election-timeout=500", "--log-level=error"));
    all.addAll(List.of(flags));
    List<EtcdMember> members = prepare(build, directory, scheme, size, all.toArray(String[]::new));
    for (EtcdMember member : members) {
      member.begin();
    }
    return members;
  }

  private Process gated() throws IOException {
    List<String> gated =
        new ArrayList<>(List.of("sh", "-c", "read -r go && exec \"$@\" </dev/null", "sh"));
    gated.addAll(command);
    return new ProcessBuilder(gated)
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()))
        .start();
  }

  /** Starts etcd, but does not wait until it serves requests. */
  public void begin() throws IOException {
    process.getOutputStream().write('\n');
    process.getOutputStream().close();
  }

  /** Starts etcd and waits until it reports that it is healthy. */
  public void start() throws IOException, InterruptedException {
    begin();
    awaitHealthy();
  }

  void awaitHealthy() throws IOException, InterruptedException {
    try {
      awaitHealthy(url());
    } catch (IOException never) {
      throw new IOException(Files.readString(log()).strip(), never);
    }
  }

  /** Waits until the member at this URL reports that it is healthy. */
  public static void awaitHealthy(String url) throws IOException, InterruptedException {
    try {
      await("the member is healthy").until(() -> healthy(url));
    } catch (ConditionTimeoutException late) {
      throw new IOException(url + " never became healthy", late);
    }
  }

  private static boolean healthy(String url) {
    try {
      HttpURLConnection connection =
          (HttpURLConnection) URI.create(url + "/health").toURL().openConnection();
      connection.setConnectTimeout(TIMEOUT_MILLIS);
      connection.setReadTimeout(TIMEOUT_MILLIS);
      try (InputStream answer = connection.getInputStream()) {
        return new String(answer.readAllBytes(), StandardCharsets.UTF_8).contains("true");
      }
    } catch (IOException notYet) {
      return false;
    }
  }

  public String name() {
    return name;
  }

  public long pid() {
    return process.pid();
  }

  public boolean alive() {
    return process.isAlive();
  }

  /** Returns the client URL. */
  public URI endpoint() {
    return endpoint;
  }

  public String url() {
    return endpoint.toString();
  }

  /** Returns the value of one of the member's flags, such as {@code --initial-cluster}. */
  public String flag(String name) {
    return command.reversed().stream()
        .filter(flag -> flag.startsWith(name + "="))
        .findFirst()
        .orElseThrow()
        .substring(name.length() + 1);
  }

  /** Returns the member ID in lower-case hexadecimal. */
  public String id() throws IOException, InterruptedException {
    return ctl("endpoint", "status").split(", ", -1)[1];
  }

  public Path log() {
    return directory.resolve(name + ".log");
  }

  /** Returns the member's data directory. */
  public Path data() {
    return directory.resolve(name);
  }

  /** Kills the member to simulate a crash. */
  public void kill() {
    process.destroyForcibly();
    process.onExit().join();
  }

  /**
   * Restarts the member after it has exited. Does not wait until it serves requests.
   *
   * @param options flags that replace earlier flags with the same name
   */
  public void restart(String... options) throws IOException {
    for (String option : options) {
      String key = option.substring(0, option.indexOf('=') + 1);
      command.removeIf(given -> given.startsWith(key));
      command.add(option);
    }
    process = gated();
    begin();
  }

  /**
   * Kills the member and starts another etcd build with the same data directory. Does not wait
   * until the member serves requests.
   */
  public void restartWith(EtcdBuild other) throws IOException {
    kill();
    command.set(0, other.etcd().toString());
    restart();
  }

  /** Pauses the member with SIGSTOP. Its sockets stay open. */
  public void halt() throws IOException, InterruptedException {
    signal("STOP");
    // The threads stop one by one, and the last one may still respond.
    await("all threads have stopped").until(this::halted);
  }

  private boolean halted() throws IOException {
    try (Stream<Path> threads = Files.list(Path.of("/proc/" + process.pid() + "/task"))) {
      for (Path thread : threads.toList()) {
        if (!Files.readString(thread.resolve("stat")).contains(") T ")) {
          return false;
        }
      }
      return true;
    }
  }

  /** Resumes a paused member. */
  public void resume() throws IOException, InterruptedException {
    signal("CONT");
  }

  private void signal(String signal) throws IOException, InterruptedException {
    // A minimal Debian has kill only as a shell built-in.
    Programs.run(new ProcessBuilder("sh", "-c", "kill -" + signal + " " + process.pid()));
  }

  /** Runs etcdctl against this member and returns its output. */
  public String ctl(String... arguments) throws IOException, InterruptedException {
    List<String> ctl = new ArrayList<>(List.of(build.ctl().toString(), "--endpoints=" + endpoint));
    ctl.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(ctl);
    builder.environment().put("ETCDCTL_API", "3");
    return Programs.run(builder);
  }

  /** Puts one key through the HTTP gateway. */
  public void put(String key, byte[] value) throws IOException {
    Base64.Encoder encoder = Base64.getEncoder();
    String body =
        "{\"key\":\"%s\",\"value\":\"%s\"}"
            .formatted(
                encoder.encodeToString(key.getBytes(StandardCharsets.UTF_8)),
                encoder.encodeToString(value));
    post("/v3/kv/put", body);
  }

  /** Puts up to 128 empty keys in one transaction. */
  public void putAll(List<String> keys) throws IOException {
    post(
        "/v3/kv/txn",
        keys.stream()
            .map(key -> Base64.getEncoder().encodeToString(key.getBytes(StandardCharsets.UTF_8)))
            .map("{\"request_put\":{\"key\":\"%s\"}}"::formatted)
            .collect(Collectors.joining(",", "{\"success\":[", "]}")));
  }

  /** Raises the NOSPACE or CORRUPT alarm for the whole cluster. */
  public void raiseAlarm(String type) throws IOException {
    post("/v3/maintenance/alarm", "{\"action\":\"ACTIVATE\",\"alarm\":\"" + type + "\"}");
  }

  private void post(String path, String body) throws IOException {
    HttpURLConnection connection =
        (HttpURLConnection) URI.create(url() + path).toURL().openConnection();
    connection.setDoOutput(true);
    connection.getOutputStream().write(body.getBytes(StandardCharsets.US_ASCII));
    try (InputStream answer = connection.getInputStream()) {
      answer.readAllBytes();
    }
  }

  /** Kills the process and deletes its data, but keeps its log. */
  @Override
  public void close() {
    kill();
    if (!Files.exists(data())) {
      return;
    }
    try (Stream<Path> files = Files.walk(data())) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException left) {
      throw new UncheckedIOException(left);
    }
  }
}
