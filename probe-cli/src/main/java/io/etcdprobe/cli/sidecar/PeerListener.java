package io.etcdprobe.cli.sidecar;

import io.etcdprobe.core.watch.history.PeerView;
import io.etcdprobe.watch.history.HistoryStore;
import io.etcdprobe.watch.peer.PeerViews;

/** Passes the peers' views to the sidecar's history. */
record PeerListener(HistoryStore history, EvaluationTimer timer, NoticeLog notices)
    implements PeerViews.Listener {

  @Override
  public void add(String memberId, PeerView view) {
    history.add(memberId, view);
  }

  @Override
  public void lost(String memberId) {
    history.lost(memberId);
  }

  @Override
  public void troubleBegins() {
    timer.wake();
  }

  @Override
  public void log(String member, String line) {
    notices.write("view " + member, line);
  }
}
