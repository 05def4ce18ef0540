package io.etcdprobe.logs.log;

import io.etcdprobe.core.incident.event.ScrapeEvents;
import io.etcdprobe.core.incident.evidence.SourceFacts;
import io.etcdprobe.core.incident.evidence.SourceFacts.Kind;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.logs.metrics.MetricsDump;
import io.etcdprobe.logs.metrics.PrometheusHistory;
import io.etcdprobe.logs.metrics.PrometheusServer;
import io.etcdprobe.logs.metrics.SavedPage;
import io.etcdprobe.logs.metrics.ScrapedTarget;
import io.etcdprobe.watch.client.parse.SourceException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads metrics from saved {@code /metrics} pages and from Prometheus servers. A member that was
 * scraped twice is used only once.
 */
final class MetricsSources {

  /**
   * A member that was scraped.
   *
   * @param source all metrics that came from the same file or server
   */
  record Scraped(ScrapedTarget target, MetricsDump source) {

    /**
     * Returns whether this data makes {@code other} a duplicate. Both must be from the same member,
     * and this data must cover more than half of the other's time range.
     */
    private boolean covers(Scraped other) {
      long common =
          Math.min(target.toNanos(), other.target.toNanos())
              - Math.max(target.fromNanos(), other.target.fromNanos());
      boolean known =
          !target.memberId().isEmpty()
              && target.memberId().equals(other.target.memberId())
              && target.isSameMember(other.target);
      // Two Prometheus servers may scrape the same member into one store, which keeps both copies.
      boolean twice =
          source.equals(other.source)
              && target.isSameMember(other.target)
              && target.hasAllOf(other.target);
      return (known || twice) && 2 * common > other.target.toNanos() - other.target.fromNanos();
    }

    /**
     * Returns the typical scrape interval, rounded to seconds because scrape times vary slightly.
     */
    private long stepSeconds() {
      return Math.round(target.stepNanos() / 1e9);
    }

    /**
     * Returns whether the Prometheus scrape job is for a component other than etcd. Such a job can
     * still have etcd's metrics, because k3s exposes them on all of its ports.
     */
    private boolean isOfAnotherJob() {
      return !target.key().contains("etcd");
    }
  }

  /** What to tell the user about a file with more than one scrape of a member. */
  static final String SEVERAL_SCRAPES =
      "has a series of metrics, which is not supported. Pass one /metrics page per file, or use"
          + " --prometheus URL.";

  private final List<MetricsDump> dumps = new ArrayList<>();

  /**
   * The file names seen so far. Files of different members may have the same name in different
   * directories or archives.
   */
  private final Set<String> names = new HashSet<>();

  /**
   * Reads one metrics page.
   *
   * @param path the file's path, with all known parent directories
   * @return null if the file has several scrapes, which are not used
   */
  @Nullable SourceFacts page(InputStream in, String name, String path) {
    MetricsDump dump = new MetricsDump(ScrapeEvents.FAMILIES);
    SavedPage page = new SavedPage(names.add(name) ? name : path, dump);
    try {
      if (!page.read(in)) {
        return null;
      }
    } catch (SourceException | IOException broken) {
      return SourceFacts.unread(name, String.valueOf(broken.getMessage()));
    }
    String problem = page.problem();
    return facts(dump, name, problem == null ? problem(dump, "Save the whole page") : problem);
  }

  /**
   * Reads metrics from a Prometheus server for a time range, in nanoseconds since the epoch.
   *
   * @param selector additional label matchers, such as {@code cluster="prod"}; empty for none
   * @throws SourceException if the server does not return a valid response; the message is one line
   *     for the user
   */
  SourceFacts server(PrometheusServer server, String selector, long from, long to)
      throws SourceException {
    MetricsDump dump = new MetricsDump(ScrapeEvents.FAMILIES);
    new PrometheusHistory(server, selector, dump).read(from, to);
    String problem =
        dump.targets().isEmpty()
            ? "has no etcd metrics in that time range. kubeadm's etcd serves them on 127.0.0.1"
                + " only, unless --listen-metrics-urls has an address of the node; k3s and RKE2"
                + " need etcd-expose-metrics; EKS, GKE and AKS show none"
            : problem(dump, "Check whether a rule drops it (metricRelabelings)");
    return facts(dump, server.name(), problem);
  }

  private SourceFacts facts(MetricsDump dump, String name, @Nullable String problem) {
    long scrapes = dump.targets().stream().mapToLong(ScrapedTarget::scrapes).sum();
    dumps.add(dump);
    return new SourceFacts(name, Kind.METRICS, scrapes, scrapes, problem);
  }

  /**
   * Returns a description of what the metrics lack, or null if they are sufficient for a diagnosis.
   *
   * @param remedy the advice to show if the fdatasync histogram is missing
   */
  private static @Nullable String problem(MetricsDump dump, String remedy) {
    if (dump.partial() != null) {
      return "is incomplete because a server behind it did not respond (" + dump.partial() + ")";
    }
    long lacking = dump.targets().stream().filter(target -> !target.hasFdatasyncs()).count();
    return lacking == 0
        ? null
        : "lacks "
            + EtcdMetric.WAL_FSYNC
            + (lacking == dump.targets().size() ? "" : " of " + lacking + " members")
            + ", so disk latency is unknown. "
            + remedy;
  }

  /**
   * Returns the scraped members without duplicates. If two servers or jobs scraped the same member,
   * the data with the shortest scrape interval is used.
   */
  List<Scraped> members() {
    List<Scraped> members = new ArrayList<>();
    all()
        .sorted(
            Comparator.comparingLong(Scraped::stepSeconds)
                .thenComparing(Scraped::isOfAnotherJob)
                .thenComparingInt(scraped -> -scraped.target.scrapes()))
        .forEach(each -> {
          if (members.stream().noneMatch(finer -> finer.covers(each))) {
            members.add(each);
          }
        });
    return members;
  }

  private Stream<Scraped> all() {
    return dumps.stream()
        .flatMap(dump -> dump.targets().stream().map(target -> new Scraped(target, dump)));
  }

  /**
   * Returns how often the other members were scraped in a time range. The result is the count of
   * the member with the most scrapes. Only members from the same file or server are considered.
   *
   * <p>The caller uses this count to tell whether the given member was down. The result is 0 in two
   * cases where missing scrapes prove nothing: the data is incomplete, or another scraper reached
   * the member during the whole range.
   */
  long scrapesOfOthers(Scraped member, long from, long to) {
    boolean answered =
        all()
            .map(Scraped::target)
            .filter(each -> !each.equals(member.target) && each.isSameMember(member.target))
            .filter(each -> 2 * each.stepNanos() <= 3 * member.target.stepNanos())
            .anyMatch(each -> (each.scrapes(from, to) + 0.5) * each.stepNanos() >= to - from);
    return answered || member.source.partial() != null
        ? 0
        : member.source.targets().stream()
            .filter(other -> !other.isSameMember(member.target))
            .mapToLong(other -> other.scrapes(from, to))
            .max()
            .orElse(0);
  }
}
