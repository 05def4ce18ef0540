package io.etcdprobe.lab;

import io.etcdprobe.lab.campaign.MachineRecorder;
import io.etcdprobe.lab.campaign.Observation.Injected;
import io.etcdprobe.lab.campaign.Observation.Leader;
import io.etcdprobe.lab.cluster.ClientLoad;
import io.etcdprobe.lab.cluster.Cluster;
import io.etcdprobe.lab.cluster.Group;
import io.etcdprobe.lab.cluster.Layout;
import io.etcdprobe.lab.cluster.LeaderRecorder;
import io.etcdprobe.lab.cluster.Member;
import io.etcdprobe.lab.cluster.Scratch;
import io.etcdprobe.lab.cluster.Shell;
import io.etcdprobe.lab.fault.Fault;
import io.etcdprobe.lab.fault.Injector;
import io.etcdprobe.lab.night.Entry;
import io.etcdprobe.lab.night.Journal;
import io.etcdprobe.lab.night.Night;
import io.etcdprobe.lab.night.OnCall;
import io.etcdprobe.lab.night.Pager;
import io.etcdprobe.lab.night.SidecarService;
import io.etcdprobe.lab.night.Trouble;
import io.etcdprobe.lab.process.Cleanup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Carries out one night on a new cluster, and records it. It judges nothing. */
final class NightRun {

  private static final Cluster.Plan PLAN =
      new Cluster.Plan(
          Layout.KUBEADM, 0, List.of(), 3, Set.of(Cluster.Feature.NODES, Cluster.Feature.ROUTER));

  private static final int ASK_BEFORE_END_SECONDS = 35;
  private static final int ASK_AFTER_SECONDS = 35;

  /** The time between the questions on two nodes, so that they do not compete for the CPUs. */
  private static final int STAGGER_SECONDS = 5;

  private static final int LOAD_SECONDS = 10;

  /** Three members, three sidecars, Prometheus and Alertmanager. */
  private static final int CPU_WEIGHT = 8;

  /** With the recorded client, about 20 keys change in a second. */
  private static final int CHURN_KEYS = 15;

  private record Client(String member, boolean writes, ClientLoad load) {}

  private final Night night;
  private final Cluster cluster;
  private final Journal journal;
  private final Injector injector;
  private final LeaderRecorder leaders;
  private final Pager pager;
  private final Map<String, SidecarService> sidecars = new TreeMap<>();
  private final List<OnCall> users = new ArrayList<>();
  private final List<Client> clients = new ArrayList<>();

  /** Runs a night, and saves it in an empty directory. */
  static void record(Night night, LabOptions options, Alerting alerting, Path directory)
      throws IOException, InterruptedException {
    try (Testbed testbed = options.testbed();
        Cleanup cleanup = new Cleanup("lab")) {
      Testbed.Running running = testbed.start(PLAN);
      new NightRun(night, options, alerting, running, new Journal(directory, night.seed()), cleanup)
          .run();
    }
  }

  private NightRun(
      Night night,
      LabOptions options,
      Alerting alerting,
      Testbed.Running running,
      Journal journal,
      Cleanup cleanup)
      throws IOException {
    this.night = night;
    this.journal = journal;
    cluster = running.cluster();
    Group helpers = cleanup.own(new Group(running.scratch().name(), "helpers"));
    // The commands need more CPU time than the cluster, and must not become a fault of their own.
    helpers.weighRun(CPU_WEIGHT);
    Group login = cleanup.own(new Group(cleanup.own(new Scratch(options.disks)).name(), "users"));
    login.weighRun(cluster.members().size());
    injector = new Injector(cluster, helpers, running.scratch().directory(), options.etcd);
    leaders =
        cleanup.own(
            new LeaderRecorder(cluster.members(), cluster.credentials(), Duration.ofSeconds(1)));
    for (Member member : cluster.members()) {
      cleanup.own(() -> keepFiles(member, journal.directory("logs")));
      // Separate cgroups, so that each gets as much of a busy CPU as a member.
      Group service = cleanup.own(new Group(running.scratch().name(), member.name() + "-sidecar"));
      SidecarService sidecar =
          cleanup.own(new SidecarService(member, options.probe, service, journal));
      sidecars.put(member.name(), sidecar);
      users.add(new OnCall(sidecar, login, journal));
      for (boolean writes : List.of(true, false)) {
        int rate = writes ? CaseRun.WRITES_PER_SECOND : CaseRun.READS_PER_SECOND;
        ClientLoad load =
            ClientLoad.recorded(cluster.gateway(), member.addresses().pages(), rate, writes);
        clients.add(new Client(member.name(), writes, cleanup.own(load)));
      }
    }
    cleanup.own(ClientLoad.churn(cluster.gateway(), cluster.gateways(), CHURN_KEYS));
    pager = cleanup.own(new Pager(helpers, journal, alerting.routes()));
    pager.watch(alerting.prometheus(), alerting.rules(), sidecars.values());
  }

  /** The Prometheus program, its rule files, and Alertmanager's configuration. */
  record Alerting(Path prometheus, List<Path> rules, Path routes) {}

  private static void keepFiles(Member member, Path logs) throws IOException {
    Files.copy(member.log(), logs.resolve(member.name() + ".log"));
    Shell.run(
        "cp",
        "-a",
        member.node().state().toString(),
        logs.resolve(member.name() + "-state").toString());
  }

  private void run() throws IOException, InterruptedException {
    List<Future<?>> background = new ArrayList<>(List.of(CaseRun.start(this::recordLoad)));
    try {
      night.compactions().forEach(at -> background.add(CaseRun.start(() -> compact(at))));
      for (int i = 0; i < users.size(); i++) {
        OnCall user = users.get(i);
        int delay = i * STAGGER_SECONDS;
        background.add(CaseRun.start(() -> ask(user, delay)));
      }
      for (Trouble trouble : night.troubles()) {
        journal.sleepUntil(trouble.at());
        pager.requireRunning();
        carryOut(trouble);
      }
      for (Future<?> work : background) {
        CaseRun.await(work);
      }
      pager.requireRunning();
      finish();
    } finally {
      background.forEach(work -> work.cancel(true));
    }
  }

  private boolean recordLoad() throws InterruptedException {
    while (journal.now() < night.seconds()) {
      double from = journal.now();
      try (MachineRecorder machine = new MachineRecorder()) {
        journal.sleepUntil(from + LOAD_SECONDS);
        journal.add(new Entry.Load(from, journal.now(), machine.worst()));
      }
    }
    return true;
  }

  private boolean compact(int at) throws InterruptedException {
    journal.sleepUntil(at);
    try {
      cluster.compact(ranks().getFirst());
      journal.add(new Entry.Compacted(at));
    } catch (IOException failed) {
      journal.note("a compaction failed: " + failed);
    }
    return true;
  }

  private boolean ask(OnCall user, int delay) throws IOException, InterruptedException {
    for (Trouble trouble : night.troubles()) {
      int during = Math.max(trouble.at(), trouble.end() - ASK_BEFORE_END_SECONDS);
      if (!trouble.kind().planned()) {
        user.ask(trouble.kind().key() + "-during", during + delay);
      }
      user.ask(trouble.kind().key() + "-after", trouble.end() + ASK_AFTER_SECONDS + delay);
    }
    return true;
  }

  /** Returns the members, the leader first. */
  private List<Member> ranks() {
    String leader = leaders.history().leader().orElse("");
    return cluster.members().stream()
        .sorted(Comparator.comparing(member -> !member.name().equals(leader)))
        .toList();
  }

  private void carryOut(Trouble trouble) throws InterruptedException {
    List<Member> ranks = ranks();
    List<Injected> injected = new CopyOnWriteArrayList<>();
    List<Future<?>> actions = new ArrayList<>();
    for (Trouble.Action action : trouble.actions()) {
      actions.add(CaseRun.start(() -> act(trouble, action, ranks.get(action.rank()), injected)));
    }
    for (Future<?> action : actions) {
      try {
        CaseRun.await(action);
      } catch (IOException failed) {
        journal.note(trouble.kind().key() + " failed: " + failed.getMessage());
      }
    }
    journal.add(new Entry.Happened(trouble.kind(), List.copyOf(injected)));
  }

  private boolean act(
      Trouble trouble, Trouble.Action action, Member member, List<Injected> injected)
      throws IOException, InterruptedException {
    journal.sleepUntil(trouble.at() + action.after());
    SidecarService sidecar = Objects.requireNonNull(sidecars.get(member.name()));
    List<Injector.ActiveFault> active = new ArrayList<>();
    List<Double> times = new ArrayList<>();
    try {
      if (trouble.kind() == Trouble.Kind.REBOOT) {
        sidecar.stop();
      }
      for (Fault stage : action.stages()) {
        times.add(journal.now());
        active.add(injector.begin(stage, member));
        journal.sleepUntil(times.getLast() + action.stageSeconds());
      }
    } finally {
      sidecar.start();
      lift(active, member);
      times.add(journal.now());
      for (int i = 1; i < times.size(); i++) {
        injected.add(
            new Injected(
                action.stages().get(i - 1), member.name(), times.get(i - 1), times.get(i)));
      }
    }
    return true;
  }

  private void lift(List<Injector.ActiveFault> active, Member member) throws InterruptedException {
    try {
      for (Injector.ActiveFault fault : active) {
        fault.lift();
      }
      if (member.pid() < 0) {
        journal.note(member.name() + " died of its fault, and is started again");
        cluster.restart(member);
      }
    } catch (IOException failed) {
      journal.note(member.name() + " did not recover: " + failed.getMessage());
    }
  }

  private void finish() throws IOException {
    for (OnCall user : users) {
      user.readPage("morning");
    }
    journal.add(pager.pending());
    double end = journal.now();
    for (Client client : clients) {
      for (ClientLoad.Sent sent : client.load().requests()) {
        double took = TimeUnit.NANOSECONDS.toMillis(sent.tookNanos()) / 1e3;
        journal.add(
            new Entry.Request(
                client.member(),
                client.writes(),
                journal.seconds(sent.sentNanos()),
                took,
                sent.failed()));
      }
    }
    journal.add(
        new Entry.Ended(
            end,
            leaders.history().changes().stream()
                .map(each -> new Leader(each.to(), journal.seconds(each.ledNanos())))
                .toList()));
  }
}
