package io.etcdprobe.lab.backtest;

import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.risk.MetricSlots;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.lab.cluster.Cluster;
import io.etcdprobe.lab.cluster.Member;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.engine.ClusterProbe;
import io.etcdprobe.watch.history.HistoryStore;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** Collects what {@code risk} may see of a cluster. */
record Observer(Cluster cluster, InstantSource clock) {

  private static final Duration SCRAPE_INTERVAL = Duration.ofSeconds(15);
  private static final Duration SCRAPE_TIMEOUT = Duration.ofSeconds(10);

  /** Keeps a history until a time, as one sidecar on another machine would. */
  History history(Instant end) throws ProbeException, InterruptedException {
    List<URI> endpoints = cluster.gateways().stream().map(URI::create).toList();
    try (HistoryStore store = new HistoryStore(null, clock, _ -> {}, () -> new byte[0]);
        ClusterProbe probe =
            ClusterProbe.at(endpoints, Access.PLAIN).onNode(false).history(store).start()) {
      while (clock.instant().isBefore(end)) {
        WatchReport report = probe.next(() -> false);
        store.add(Objects.requireNonNull(probe.watch().readings()), report);
      }
      return store.snapshot();
    }
  }

  /** Reads the members' metrics until a time, as a Prometheus would. */
  List<RecordedRun.Scrape> scrapes(Instant end) throws IOException, InterruptedException {
    List<RecordedRun.Scrape> scrapes = new ArrayList<>();
    for (Instant at = clock.instant(); at.isBefore(end); at = at.plus(SCRAPE_INTERVAL)) {
      Thread.sleep(Duration.between(clock.instant(), at));
      for (Member member : cluster.members()) {
        String text =
            cluster
                .metrics(member, SCRAPE_TIMEOUT)
                .lines()
                .filter(Observer::isUsed)
                .collect(Collectors.joining("\n", "", "\n"));
        scrapes.add(new RecordedRun.Scrape(member.name(), at, text));
      }
    }
    return scrapes;
  }

  private static boolean isUsed(String line) {
    return line.startsWith(EtcdMetric.PROCESS_START)
        || line.startsWith("etcd_server_")
        || MetricSlots.FAMILIES.stream().anyMatch(line::startsWith);
  }
}
