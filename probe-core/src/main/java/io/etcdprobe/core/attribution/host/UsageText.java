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
      ", more than before: look for fstrim or deleted files";

  private static final String SKIPPED =
      "Some processes or cgroups were not examined because the node has too many processes, open"
          + " files or cgroups";

  /** How the sentences begin that name nobody. */
  private static final List<String> NOBODY =
      List.of(
          "The processes here used the ",
          "No process here took ",
          "The disk was used more than before",
          "The processors were used more than before",
          "Who used the ");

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
    String all =
        switch (resource) {
          case DISK ->
              "The processes here used the disk no more than before: look at the storage below it"
                  + " and its other users";
          case PROCESSOR -> "The processes here used the processors no more than before";
          case MEMORY -> "No process here took more memory than before";
        };
    return steady.isEmpty()
        ? all
        : all + " (" + name(steady.getFirst()) + " " + does(steady.getFirst()) + " all the time)";
  }

  /**
   * The sentence if the machine was busier, but no account shows by whom.
   *
   * @param complete whether all accounts could be read
   */
  static String unaccounted(Resource resource, boolean complete) {
    return (resource == Resource.DISK ? "The disk was" : "The processors were")
        + " used more than before; the processes' accounts do not show by whom"
        + (complete ? "" : ", as etcd-probe may not read all of them");
  }

  /** The sentence if nothing can be read. */
  static String unseen(Resource resource) {
    return "Who used the "
        + (resource == Resource.DISK
            ? "disk"
            : resource == Resource.MEMORY ? "memory" : "processors")
        + " meanwhile is unknown: etcd-probe may not read the accounts of other processes";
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
          case PROCESSOR -> "used " + processors(contributor);
          case MEMORY -> "took " + amount + " more memory";
        };
    Double share = contributor.share();
    return what + (share == null ? "" : ", " + FigureText.percent(share) + " of all");
  }

  private static String does(Contributor contributor) {
    String amount = FigureText.bytes(contributor.perSecond()) + "/s";
    return switch (contributor.use()) {
      case DISK_WRITES -> "writes " + amount;
      case DISK_READS -> "reads " + amount;
      case PROCESSOR -> "uses " + processors(contributor);
      case MEMORY -> "takes " + amount;
    };
  }

  private static String processors(Contributor contributor) {
    double number = Math.round(contributor.perSecond() * 100) / 100.0;
    return LatencyText.significant(number) + (number == 1 ? " processor" : " processors");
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
        ? ", from the same moment on"
        : ", beginning "
            + FigureText.seconds(Math.abs(seconds))
            + (seconds > 0 ? " before" : " later");
  }

  private static String confidence(Contributor contributor) {
    Confidence confidence = contributor.confidence();
    return confidence == null ? "" : " (" + confidence.key() + " confidence)";
  }
}
