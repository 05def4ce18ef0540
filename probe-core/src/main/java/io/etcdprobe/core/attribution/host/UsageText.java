package io.etcdprobe.core.attribution.host;

import io.etcdprobe.core.common.latency.FigureText;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.finding.Contributor;
import io.etcdprobe.core.finding.Contributor.Confidence;
import io.etcdprobe.core.finding.Finding;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/** A sentence on the users of a resource while a finding lasted. */
public final class UsageText {

  private static final String MEANWHILE = "Meanwhile ";
  private static final String DISCARDED = "The disk discarded ";
  private static final String DISCARDED_END =
      ", more than usual (look for fstrim or deleted files)";

  private static final String SKIPPED =
      "Some processes or cgroups were not examined because the node has too many processes, open"
          + " files or cgroups";

  /** How the sentences begin that name nobody. */
  private static final List<String> NOBODY =
      List.of(
          "No process on this node used more ",
          "Disk use rose",
          "CPU use rose",
          "Naming the process ");

  /** Beyond this, the time of day is easier to read. */
  private static final Duration LONG = Duration.ofHours(1);

  private UsageText() {}

  /**
   * The sentence without a full stop.
   *
   * @param began when the finding began
   */
  static String more(List<Contributor> contributors, Instant began) {
    List<String> each = new ArrayList<>();
    for (Contributor contributor : contributors) {
      each.add(
          name(contributor)
              + " "
              + did(contributor, each.isEmpty())
              + since(contributor, began)
              + confidence(contributor));
    }
    return MEANWHILE + String.join("; ", each);
  }

  /**
   * The sentence about those who used more, from the text of a finding; empty if it has none. It
   * does not begin a new sentence: {@code backup wrote 31 MB/s to the same device}.
   */
  public static String of(String finding) {
    int at = finding.lastIndexOf(". " + MEANWHILE);
    return at < 0 ? "" : finding.substring(at + MEANWHILE.length() + 2);
  }

  /**
   * The sentence from another finding about the same; empty if it has none.
   *
   * @param began when the finding began that the sentence is for
   */
  static String sentence(Finding other, Instant began) {
    int from = other.text().lastIndexOf(". " + DISCARDED);
    int to = other.text().indexOf(DISCARDED_END, from);
    String users = users(other, began);
    return from < 0 || to < 0
        ? users
        : joined(other.text().substring(from + 2, to) + DISCARDED_END, users);
  }

  /**
   * The sentence about discards, which are in no process's account.
   *
   * @param next the sentence after it; may be empty
   */
  static String discarded(long bytes, String next) {
    return joined(DISCARDED + FigureText.bytes((double) bytes) + DISCARDED_END, next);
  }

  /** Returns a sentence, which may be empty, followed by the note that a limit was reached. */
  static String skipped(String sentence) {
    return sentence.isEmpty() ? SKIPPED : joined(sentence, SKIPPED);
  }

  private static String joined(String first, String next) {
    return next.isEmpty() ? first : first + ". " + next;
  }

  private static String users(Finding other, Instant began) {
    if (!other.contributors().isEmpty()) {
      String named = more(other.contributors(), began);
      return other.text().contains(SKIPPED) ? skipped(named) : named;
    }
    int at =
        NOBODY.stream().mapToInt(begin -> other.text().lastIndexOf(". " + begin)).max().orElse(-1);
    return at < 0 ? "" : other.text().substring(at + 2);
  }

  /** The sentence if nobody used more than before. */
  static String asBefore(Resource resource, List<Contributor> steady) {
    String all = "No process on this node used more " + name(resource) + " than before";
    String storage = resource == Resource.DISK ? ", so check the underlying storage" : "";
    return all
        + (steady.isEmpty()
            ? ""
            : " (" + name(steady.getFirst()) + " " + does(steady.getFirst()) + " steadily)")
        + storage;
  }

  /**
   * The sentence if the machine was busier, but no account shows by whom.
   *
   * @param complete whether all accounts could be read
   */
  static String unaccounted(Resource resource, boolean complete) {
    return (resource == Resource.DISK ? "Disk" : "CPU")
        + " use rose, but no process accounts for it"
        + (complete ? "" : " (etcd-probe cannot read all processes)");
  }

  /** The sentence if nothing can be read. */
  static String unseen(Resource resource) {
    return "Naming the process that uses " + name(resource) + " needs root on the host";
  }

  private static String name(Resource resource) {
    return switch (resource) {
      case DISK -> "disk I/O";
      case PROCESSOR -> "CPU";
      case MEMORY -> "memory";
    };
  }

  /** The process, and where it runs: {@code tar (container backup of pod jobs/nightly-1)}. */
  static String name(Contributor contributor) {
    String container = contributor.container();
    String pod = contributor.pod();
    String unit = contributor.unit();
    String place =
        pod != null
            ? (container == null ? "" : "container " + container + " of ") + "pod " + pod
            : container != null ? "container " + container : unit == null ? "" : unit;
    String process = contributor.process();
    if (process == null) {
      return place.isEmpty() ? "an unknown process" : OneLine.brief(place);
    }
    return OneLine.brief(process) + (place.isEmpty() ? "" : " (" + OneLine.brief(place) + ")");
  }

  private static String did(Contributor contributor, boolean first) {
    String amount = FigureText.bytes(contributor.perSecond()) + "/s";
    String device = first ? " the same device" : " it";
    String what =
        switch (contributor.use()) {
          case DISK_WRITES -> "wrote " + amount + " to" + device;
          case DISK_READS -> "read " + amount + " from" + device;
          case PROCESSOR -> "used " + cpus(contributor);
          case MEMORY -> "took " + amount + " more memory";
        };
    Double share = contributor.share();
    return what + (share == null ? "" : ", " + FigureText.percent(share) + " of the total");
  }

  private static String does(Contributor contributor) {
    String amount = FigureText.bytes(contributor.perSecond()) + "/s";
    return switch (contributor.use()) {
      case DISK_WRITES -> "writes " + amount;
      case DISK_READS -> "reads " + amount;
      case PROCESSOR -> "uses " + cpus(contributor);
      case MEMORY -> "takes " + amount;
    };
  }

  private static String cpus(Contributor contributor) {
    double number = Math.round(contributor.perSecond() * 100) / 100.0;
    return LatencyText.significant(number) + (number == 1 ? " CPU" : " CPUs");
  }

  private static String since(Contributor contributor, Instant began) {
    Instant since = contributor.since();
    if (since == null) {
      return "";
    }
    Duration before = Duration.between(since, began);
    if (before.abs().compareTo(LONG) >= 0) {
      return ", since " + since.truncatedTo(ChronoUnit.SECONDS);
    }
    long seconds = Math.round(before.toMillis() / 1e3);
    return seconds == 0
        ? ", starting at the same time"
        : ", starting "
            + FigureText.seconds(Math.abs(seconds))
            + (seconds > 0 ? " earlier" : " later");
  }

  private static String confidence(Contributor contributor) {
    Confidence confidence = contributor.confidence();
    return confidence == null ? "" : " (" + confidence.key() + " confidence)";
  }
}
