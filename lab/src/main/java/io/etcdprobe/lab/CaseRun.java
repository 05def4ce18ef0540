package io.etcdprobe.lab;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.lab.campaign.Answer;
import io.etcdprobe.lab.campaign.Case;
import io.etcdprobe.lab.campaign.MachineRecorder;
import io.etcdprobe.lab.campaign.Observation;
import io.etcdprobe.lab.campaign.Oracle;
import io.etcdprobe.lab.campaign.RecordedCase;
import io.etcdprobe.lab.campaign.Tally;
import io.etcdprobe.lab.cluster.ClientLoad;
import io.etcdprobe.lab.cluster.Cluster;
import io.etcdprobe.lab.cluster.Group;
import io.etcdprobe.lab.cluster.Kubectl;
import io.etcdprobe.lab.cluster.Layout;
import io.etcdprobe.lab.cluster.LeaderRecorder;
import io.etcdprobe.lab.cluster.Member;
import io.etcdprobe.lab.cluster.NodeView;
import io.etcdprobe.lab.cluster.Shell;
import io.etcdprobe.lab.fault.Fault;
import io.etcdprobe.lab.fault.Injector;
import io.etcdprobe.lab.process.Cleanup;
import io.etcdprobe.testing.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Carries out one case of a campaign on a new cluster. */
final class CaseRun {

  private static final ObjectMapper JSON = new ObjectMapper();
  static final int WRITES_PER_SECOND = 2;
  static final int READS_PER_SECOND = 1;
  private static final int VALUE_BYTES = 1024;
  private static final int POLL_MILLIS = 250;
  private static final int COMMAND_SECONDS = 90;
  private static final int KILLED = 137;
  private static final int LEADER_SECONDS = 30;

  /** etcd refuses to change the members until they have been connected for 5s. */
  private static final int CONNECTED_SECONDS = 6;

  private static final int SETTLING_SECONDS = 4;

  /** How long a member gets to hand over the leadership and exit, before it is killed. */
  private static final int EXIT_SECONDS = 3;

  /** How long the cluster gets to take writes again after that. */
  private static final int RECOVERY_SECONDS = 8;

  /** How long a sidecar gets to start and to call the cluster healthy. */
  private static final int SIDECAR_SECONDS = 30;

  private static final String OTHER_NODE = "other-node";

  static final Path RECORDINGS = Path.of("target", "recordings");

  private final Case drawn;
  private final Setting setting;
  private final CaseOptions options;
  private final List<Observation.Injected> injected = new CopyOnWriteArrayList<>();
  private final List<Member> ranks = new ArrayList<>();
  private final Map<String, ClientLoad> writers = new HashMap<>();
  private final Map<String, ClientLoad> readers = new HashMap<>();
  private final CountDownLatch checked = new CountDownLatch(1);
  private long begin;

  /**
   * The settings that all cases of a run share.
   *
   * @param traces the directory for recordings
   * @param baseline whether the cases belong to the baseline, which records every case
   */
  record Setting(CaseOptions options, Path traces, boolean baseline) {
    RecordedCase recording(Case drawn) {
      return new RecordedCase(traces, drawn.name());
    }
  }

  CaseRun(Case drawn, Setting setting) {
    this.drawn = drawn;
    this.setting = setting;
    options = setting.options();
  }

  Observation run() throws IOException, InterruptedException {
    Path etcd = drawn.newer() && options.next != null ? options.next : options.lab.etcd;
    Layout layout = drawn.layout();
    if (layout.httpApart()
        && !Shell.run(etcd.toString(), "--help").contains(Layout.CLIENT_HTTP_URLS)) {
      layout = Layout.KUBEADM;
    }
    try (Testbed testbed = new Testbed(options.lab.disks, etcd);
        MachineRecorder machine = new MachineRecorder();
        Cleanup cleanup = new Cleanup("lab")) {
      Testbed.Running running =
          testbed.start(new Cluster.Plan(layout, 0, List.of(), drawn.size(), features()));
      Cluster cluster = running.cluster();
      Path directory = cleanup.directoryIn(running.scratch().directory());
      Group helpers = cleanup.own(new Group(running.scratch().name(), "helpers"));
      LeaderRecorder leaders = settle(cluster, cleanup);
      Member node = drawn.node() == Case.OUTSIDE ? null : ranks.get(drawn.node());
      NodeView view =
          node == null || drawn.source() == Case.Source.SIDECAR
              ? new NodeView(running.scratch().directory().resolve("outside"), helpers, false)
              : node.node();
      List<String> access = access(cluster, drawn.node());
      if (node != null && drawn.source() != Case.Source.MEMBERS) {
        String url = startSidecar(node, access, helpers, directory);
        access = drawn.source() == Case.Source.SIDECAR ? List.of("--sidecar=" + url) : access;
      }
      User user = new User(view, access, helpers, directory);

      Future<?> operation = act(new Injector(cluster, helpers, directory, etcd), cleanup);
      Answer check = user.check();
      Observation.Other other = checkElsewhere(cluster, helpers, directory);
      checked.countDown();
      await(operation);
      Member stopped = drawn.stop() == Case.WATCH ? null : ranks.get(drawn.stop());
      Answer second = stopped == null ? user.watch() : user.canStop(stopped);
      // The stop that follows a yes is not part of what the answers had to know.
      List<Observation.Harm> harm = harm();
      List<Observation.Leader> led =
          leaders.history().changes().stream()
              .map(each -> new Observation.Leader(each.to(), seconds(each.ledNanos())))
              .toList();
      if (check.status().equals("ok")) {
        saveMetrics(cluster, directory);
      }
      keep(directory, running.logs());
      Observation seen =
          new Observation(
              drawn.seed(),
              node == null ? "" : node.name(),
              List.copyOf(injected),
              harm,
              led,
              machine.worst(),
              check,
              second,
              stopped == null ? "" : stopped.name(),
              // A later version may say yes to the recording, so the stop follows every answer.
              stopped == null ? null : survives(stopped),
              other);
      Tally.Judged judged = new Tally.Judged(drawn, seen);
      if (setting.baseline() || !judged.violations().isEmpty()) {
        setting.recording(drawn).save(judged, directory);
      }
      return seen;
    }
  }

  /** Runs check on the node of the next member, unless the case has only one or is recorded. */
  private Observation.@Nullable Other checkElsewhere(Cluster cluster, Group helpers, Path directory)
      throws IOException, InterruptedException {
    if (setting.baseline() || drawn.size() == 1) {
      return null;
    }
    int rank = (drawn.node() == Case.OUTSIDE ? drawn.seed() : drawn.node() + 1) % drawn.size();
    Member node = ranks.get(rank);
    Path own = Files.createDirectory(directory.resolve(OTHER_NODE));
    return new Observation.Other(
        node.name(), new User(node.node(), access(cluster, rank), helpers, own).check());
  }

  /** Starts a sidecar on a member's node, with the default history, and returns its URL. */
  private String startSidecar(Member node, List<String> access, Group group, Path directory)
      throws IOException, InterruptedException {
    String address = "127.0.0.1:" + FreePorts.one();
    List<String> words = List.of("sidecar", "--listen=" + address);
    Path log = directory.resolve("sidecar.log");
    Process sidecar =
        group.start(
            command(node.node(), words, access),
            NodeView.withoutSettings().redirectErrorStream(true).redirectOutput(log.toFile()));
    String url = "http://" + address;
    double started = now();
    do {
      if (sidecar.waitFor(1, TimeUnit.SECONDS)) {
        throw new IOException("the sidecar exited: " + Files.readString(log).strip());
      }
    } while (!saysOk(url) && now() < started + SIDECAR_SECONDS);
    TimeUnit.SECONDS.sleep(SETTLING_SECONDS);
    return url;
  }

  private static boolean saysOk(String sidecar) throws InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(sidecar + "/api/v1/findings"))
            .timeout(Duration.ofSeconds(2))
            .build();
    try (HttpClient http = HttpClient.newHttpClient()) {
      String body = http.send(request, HttpResponse.BodyHandlers.ofString()).body();
      return Answer.status(JSON.readTree(body)).equals("ok");
    } catch (IOException starting) {
      return false;
    }
  }

  private List<String> command(NodeView view, List<String> words, List<String> access) {
    List<String> plugin = drawn.source() == Case.Source.PODS ? List.of("kubectl") : List.of();
    return Stream.of(view.prefix(), List.of(options.lab.probe), plugin, words, access)
        .flatMap(List::stream)
        .toList();
  }

  private Set<Cluster.Feature> features() {
    Set<Cluster.Feature> features = EnumSet.of(Cluster.Feature.NODES);
    if (drawn.authentication()) {
      features.add(Cluster.Feature.AUTHENTICATION);
    }
    // The proxies use more CPU time than the members, so only link faults get them.
    if (drawn.actions().stream().anyMatch(action -> Case.ofNetwork(action.fault()))) {
      features.add(drawn.routed() ? Cluster.Feature.ROUTER : Cluster.Feature.PROXIES);
    }
    return features;
  }

  /** Starts the clients and the recorders, and ranks the members. */
  private LeaderRecorder settle(Cluster cluster, Cleanup cleanup)
      throws IOException, InterruptedException {
    begin = System.nanoTime();
    LeaderRecorder leaders =
        cleanup.own(
            new LeaderRecorder(cluster.members(), cluster.credentials(), Duration.ofSeconds(1)));
    for (Member member : cluster.members()) {
      String url = member.addresses().pages();
      writers.put(
          member.name(),
          cleanup.own(ClientLoad.recorded(cluster.gateway(), url, WRITES_PER_SECOND, true)));
      readers.put(
          member.name(),
          cleanup.own(ClientLoad.recorded(cluster.gateway(), url, READS_PER_SECOND, false)));
    }
    if (drawn.putsPerSecond() > 0) {
      cleanup.own(
          ClientLoad.puts(
              cluster.gateway(), cluster.gateways(), drawn.putsPerSecond(), VALUE_BYTES));
    }
    TimeUnit.SECONDS.sleep(SETTLING_SECONDS);
    while (leaders.history().leader().isEmpty() && now() < LEADER_SECONDS) {
      Thread.sleep(POLL_MILLIS);
    }
    String leader = leaders.history().leader().orElseThrow(() -> new IOException("no leader"));
    ranks.addAll(cluster.members());
    ranks.sort(Comparator.comparing(member -> !member.name().equals(leader)));
    return leaders;
  }

  /**
   * Carries out the actions up to the time when the user asks.
   *
   * @return the planned operation that is to run during the question, if there is one
   */
  private Future<?> act(Injector injector, Cleanup cleanup)
      throws IOException, InterruptedException {
    boolean during = drawn.when() == Case.When.DURING;
    List<Future<?>> overlapping = new ArrayList<>();
    for (int i = 0; i < drawn.actions().size(); i++) {
      Case.Action action = drawn.actions().get(i);
      boolean last = i == drawn.actions().size() - 1;
      Member member = ranks.get(action.rank());
      if (Case.planned(action.fault())) {
        for (Future<?> fault : overlapping) {
          await(fault);
        }
        TimeUnit.SECONDS.sleep(action.fault() instanceof Fault.Replace ? CONNECTED_SECONDS : 2);
        if (during && last) {
          return start(() -> {
            TimeUnit.SECONDS.sleep(1);
            return inject(injector, action.fault(), member, 0);
          });
        }
        inject(injector, action.fault(), member, 0);
        TimeUnit.SECONDS.sleep(last ? 0 : 2);
      } else if (drawn.when() == Case.When.RECURRING) {
        cleanup.own(checked::countDown);
        Future<?> bursts =
            start(() -> {
              do {
                inject(injector, action.fault(), member, 2);
              } while (!checked.await(6, TimeUnit.SECONDS));
              return true;
            });
        // The user asks after the second burst, at some point of the cycle.
        TimeUnit.SECONDS.sleep(9L + drawn.seconds());
        return bursts;
      } else if (during) {
        injected.add(
            new Observation.Injected(action.fault(), member.name(), now(), Observation.NEVER));
        Injector.ActiveFault active = injector.begin(action.fault(), member);
        // Lifting these two would start the member again.
        if (!(action.fault() instanceof Fault.Kill || action.fault() instanceof Fault.FillDisk)) {
          cleanup.own(active::lift);
        }
        TimeUnit.SECONDS.sleep(last ? drawn.seconds() : 0);
      } else {
        overlapping.add(start(() -> inject(injector, action.fault(), member, drawn.seconds())));
      }
    }
    for (Future<?> fault : overlapping) {
      await(fault);
    }
    TimeUnit.SECONDS.sleep(drawn.when().seconds);
    return start(() -> true);
  }

  private boolean inject(Injector injector, Fault fault, Member member, int seconds)
      throws IOException, InterruptedException {
    double from = now();
    Injector.ActiveFault active = injector.begin(fault, member);
    TimeUnit.SECONDS.sleep(seconds);
    active.lift();
    return injected.add(new Observation.Injected(fault, member.name(), from, now()));
  }

  static Future<?> start(Callable<?> work) {
    FutureTask<?> task = new FutureTask<>(work);
    Thread.ofPlatform().daemon().start(task);
    return task;
  }

  static void await(Future<?> work) throws IOException, InterruptedException {
    try {
      work.get();
    } catch (ExecutionException failed) {
      throw new IOException(failed.getMessage(), failed);
    }
  }

  /** Returns the options that the user has to pass. On a node, that is only the login. */
  private List<String> access(Cluster cluster, int rank) {
    List<String> words = new ArrayList<>();
    if (drawn.source() == Case.Source.PODS) {
      words.add("--namespace=shop");
    } else if (rank == Case.OUTSIDE) {
      words.add("--endpoints=" + String.join(",", cluster.access().endpoints()));
      words.addAll(cluster.access().options());
    } else if (drawn.authentication() && cluster.credentials() == null) {
      // A member that was only discovered gets no password without TLS.
      words.add("--endpoints=" + ranks.get(rank).addresses().endpoint());
    }
    if (drawn.authentication()) {
      words.add("--user=root:" + Cluster.PASSWORD);
    }
    return words;
  }

  /** Runs etcd-probe, and leaves its output in a directory. */
  private final class User {
    private final NodeView view;
    private final List<String> access;
    private final Group group;
    private final Path directory;

    User(NodeView view, List<String> access, Group group, Path directory) {
      this.view = view;
      this.access = access;
      this.group = group;
      this.directory = directory;
    }

    Answer check() throws IOException, InterruptedException {
      Path json = directory.resolve("check.json");
      List<String> words = new ArrayList<>(List.of("check", "--output=" + json));
      if (drawn.when() == Case.When.AFTER_THE_FIX) {
        words.add("--since=" + Oracle.SINCE_SECONDS + "s");
      }
      return ask(words, json);
    }

    Answer watch() throws IOException, InterruptedException {
      return ask(List.of("watch", "--format=json", "--duration=8s"), out("watch"));
    }

    Answer canStop(Member member) throws IOException, InterruptedException {
      if (!setting.baseline()) {
        return ask(
            List.of("can-stop", "--observe=0s", "--no-hold", member.name(), "--format=json"),
            out("can-stop"));
      }
      // The golden file gets the screen that people read. The replay checks the JSON.
      Answer text =
          ask(
              List.of("can-stop", "--observe=0s", "--no-hold", member.name()),
              directory.resolve("no.json"));
      String status = text.exit() == 0 ? "yes" : text.exit() == 2 ? "no" : "unknown";
      return new Answer(
          text.command(), text.from(), text.to(), text.exit(), status, List.of(), text.text());
    }

    private Path out(String command) {
      return directory.resolve(command + ".out");
    }

    /** Runs a command whose result is the last line of a file. */
    private Answer ask(List<String> words, Path result) throws IOException, InterruptedException {
      String name = words.getFirst();
      Path err = directory.resolve(name + ".err");
      List<String> command = new ArrayList<>(command(view, words, access));
      command.add("--trace=" + directory.resolve(name + ".trace"));
      ProcessBuilder builder =
          NodeView.withoutSettings().redirectOutput(out(name).toFile()).redirectError(err.toFile());
      if (drawn.source() == Case.Source.PODS) {
        Path kubectl = directory.resolve(name + "-kubectl");
        Kubectl.install(
            kubectl, ranks.stream().sorted(Comparator.comparing(Member::name)).toList());
        builder.environment().merge("PATH", kubectl.toString(), (old, added) -> added + ":" + old);
      }
      double from = now();
      Process process = group.start(command, builder);
      int exit = process.waitFor(COMMAND_SECONDS, TimeUnit.SECONDS) ? process.exitValue() : -1;
      double to = now();
      if (exit == KILLED) {
        throw new IOException(name + " was killed, because the lab is being stopped");
      }
      JsonNode json = JSON.missingNode();
      if (Files.exists(result)) {
        for (JsonNode each :
            JSON.readerFor(JsonNode.class).<JsonNode>readValues(result.toFile()).readAll()) {
          json = each;
        }
      }
      String text =
          (result.equals(out(name))
                  ? String.join("\n", json.path("reasons").findValuesAsText("text"))
                  : Files.readString(out(name)))
              + (json.isMissingNode() ? Files.readString(err) : "");
      return new Answer(name, from, to, exit, Answer.status(json), Answer.claims(json), text);
    }
  }

  /** Stops a member, and returns whether another one then takes writes for a second. */
  private boolean survives(Member member) throws IOException, InterruptedException {
    member.signal("TERM");
    double asked = now();
    while (member.pid() > 0 && now() < asked + EXIT_SECONDS) {
      Thread.sleep(POLL_MILLIS);
    }
    // A member whose disk hangs cannot exit yet, so this must not wait for it.
    ProcessHandle.of(member.pid()).ifPresent(ProcessHandle::destroyForcibly);
    double gone = now();
    while (now() < gone + RECOVERY_SECONDS) {
      Thread.sleep(POLL_MILLIS);
      for (ClientLoad writer : writers.values()) {
        int inARow = 0;
        for (ClientLoad.Sent sent : writer.requests()) {
          boolean fine = !sent.pending() && !sent.failed() && took(sent) < Oracle.DAMAGE_SECONDS;
          inARow = fine && seconds(sent.sentNanos()) > gone ? inARow + 1 : 0;
          if (inARow > WRITES_PER_SECOND) {
            return true;
          }
        }
      }
    }
    return false;
  }

  private List<Observation.Harm> harm() {
    return Stream.concat(writers.entrySet().stream(), readers.entrySet().stream())
        .flatMap(client ->
            client.getValue().requests().stream()
                .filter(sent -> sent.failed() || took(sent) >= Oracle.SLOW_SECONDS)
                .map(sent ->
                    new Observation.Harm(
                        client.getKey(), seconds(sent.sentNanos()), took(sent), sent.failed())))
        .sorted(Comparator.comparingDouble(Observation.Harm::sent))
        .toList();
  }

  /** Saves the evidence that an OK may have missed. */
  private static void saveMetrics(Cluster cluster, Path directory) throws InterruptedException {
    for (Member member : cluster.members()) {
      try {
        String page = cluster.metrics(member, Duration.ofSeconds(1));
        Files.writeString(directory.resolve(member.name() + ".metrics"), page);
      } catch (IOException silent) {
        // The missing file shows it.
      }
    }
  }

  private void keep(Path directory, List<Path> logs) throws IOException {
    if (options.keep == null) {
      return;
    }
    Path kept = Files.createDirectories(options.keep.resolve(drawn.name()));
    try (Stream<Path> output = Files.walk(directory, 2).filter(Files::isRegularFile)) {
      for (Path file : Stream.concat(output, logs.stream()).toList()) {
        String prefix = file.startsWith(directory.resolve(OTHER_NODE)) ? OTHER_NODE + "-" : "";
        Files.copy(
            file, kept.resolve(prefix + file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }

  private static double took(ClientLoad.Sent sent) {
    return TimeUnit.NANOSECONDS.toMillis(sent.tookNanos()) / 1e3;
  }

  private double seconds(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(nanos - begin) / 1e3;
  }

  private double now() {
    return seconds(System.nanoTime());
  }
}
