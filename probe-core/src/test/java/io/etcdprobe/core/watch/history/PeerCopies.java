package io.etcdprobe.core.watch.history;

import java.util.List;
import java.util.Set;

/** Gives the tests of other packages what a sidecar keeps of its peers' views. */
public final class PeerCopies {

  private PeerCopies() {}

  /** Returns the records that are kept. The members are m1, m2 and m3, and their IDs 1, 2 and 3. */
  public static List<HistoryRecord> of(List<PeerView> views) {
    PeerRecords peers = new PeerRecords(_ -> {});
    views.forEach(
        view -> peers.add(view.member().substring(1), view, Set.copyOf(WeekBuilder.MEMBERS)));
    return List.copyOf(peers.all());
  }
}
