package io.etcdprobe.export.html;

import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.finding.WatchReport.Cluster;
import io.etcdprobe.export.text.Quantity;
import io.etcdprobe.export.text.watch.ReachabilityText;

/** The state of a cluster, at the top of its page. */
final class Banner {

  private Banner() {}

  static void render(Html html, WatchReport watch) {
    Cluster cluster = watch.cluster();
    StatusStyle look = StatusStyle.of(watch.status());
    html.add("<section class='banner {}' aria-label='status'>", look.style());
    html.add("<span class='sign' aria-hidden='true'>{}</span>", look.sign());
    html.add("<div><p class='word'>{}</p><p>", look.word());
    if (cluster.leader().isEmpty()) {
      html.add("No leader is known");
    } else {
      html.add("<bdi>{}</bdi> is the leader", cluster.leader());
    }
    if (cluster.term() > 0) {
      html.add(" in term {}", cluster.term());
    }
    html.add(
        "; {}; {} of the leader since the watch began.</p>",
        ReachabilityText.of(watch),
        cluster.leaderChanges() == 0
            ? "no change"
            : Quantity.count(cluster.leaderChanges(), "change", "changes"));
    if (!ReachabilityText.assumption(watch).isEmpty()) {
      html.add("<p class='muted'>{}.</p>", ReachabilityText.assumption(watch));
    }
    if (!cluster.id().isEmpty()) {
      html.add("<p class='muted'>Cluster <bdi>{}</bdi></p>", cluster.id());
    }
    html.add("</div></section>\n");
  }
}
