package io.etcdprobe.lab.backtest;

import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.lab.cluster.ClientLoad;
import io.etcdprobe.lab.cluster.Cluster;
import io.etcdprobe.lab.cluster.Group;
import io.etcdprobe.lab.cluster.Layout;
import io.etcdprobe.lab.cluster.Member;
import io.etcdprobe.lab.cluster.Scratch;
import io.etcdprobe.lab.fault.Injector;
import io.etcdprobe.lab.process.Cleanup;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * One run of the backtest, on a new cluster of three members.
 *
 * @param disks the directory for the members' disk images
 * @param seen the first part, which the ranking sees
 * @param term for how long each member leads in the second part
 */
record LiveRun(Path disks, Path etcd, Duration seen, Duration term, InstantSource clock) {

  private static final List<String> MEMBERS = List.of("m1", "m2", "m3");

  /** With it, a follower that wakes up cannot depose the leader. It is the default since 3.5. */
  private static final List<String> FLAGS = List.of("--pre-vote=true");

  RecordedRun run(int seed) throws IOException, InterruptedException, ExecutionException {
    SplittableRandom random = new SplittableRandom(seed);
    double seconds = 1.05 * seen.plus(term.multipliedBy(MEMBERS.size())).toSeconds();
    Map<String, Habit> habits = new TreeMap<>();
    MEMBERS.forEach(name -> habits.put(name, Habit.draw(random, seconds)));
    try (Cleanup owner = new Cleanup("backtest");
        ExecutorService tasks = Executors.newCachedThreadPool()) {
      Scratch scratch = owner.own(new Scratch(disks));
      Cluster cluster =
          new Cluster(owner, scratch, etcd, new Cluster.Plan(Layout.PLAIN, 0, FLAGS, 3, Set.of()));
      cluster.start();
      Group helpers = owner.own(new Group(scratch.name(), "helpers"));
      Injector injector = new Injector(cluster, helpers, scratch.directory(), etcd);
      List<Future<Void>> faults = new ArrayList<>();
      habits.forEach((name, habit) ->
          faults.add(
              tasks.submit(
                  new Misbehavior(injector, cluster.members(), cluster.member(name), habit))));
      try {
        RecordedRun run = measure(seed, habits, cluster, tasks);
        for (Future<Void> fault : faults) {
          if (fault.isDone()) {
            fault.get();
          }
        }
        return run;
      } finally {
        tasks.shutdownNow();
      }
    }
  }

  private RecordedRun measure(
      int seed, Map<String, Habit> habits, Cluster cluster, ExecutorService tasks)
      throws IOException, InterruptedException, ExecutionException {
    Instant end = clock.instant().plus(seen);
    Observer observer = new Observer(cluster, clock);
    History history;
    List<RecordedRun.Scrape> scrapes;
    try (ClientLoad _ =
        ClientLoad.puts(cluster.gateway(), cluster.gateways(), Referee.WRITES_PER_SECOND, 256)) {
      Future<History> watched = tasks.submit(() -> observer.history(end));
      scrapes = observer.scrapes(end);
      history = watched.get();
    }
    Map<String, RecordedRun.Harm> harms = new TreeMap<>();
    for (Member member : cluster.members()) {
      harms.put(member.name(), new Referee(cluster).term(member, term));
    }
    Map<String, Habit.Kind> kinds = new TreeMap<>();
    habits.forEach((name, habit) -> kinds.put(name, habit.kind()));
    return new RecordedRun(seed, kinds, history, scrapes, harms);
  }
}
