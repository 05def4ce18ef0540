package io.etcdprobe.export.text;

import io.etcdprobe.core.attribution.host.Resource;
import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.finding.Contributor;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Headline;
import io.etcdprobe.core.finding.LoadSource;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Describes the processes or keys behind a finding. The texts have no final period. */
public final class CulpritText {

  private static final DateTimeFormatter CLOCK =
      DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

  private CulpritText() {}

  /** Returns the title of a present finding, with the process or pod that is its main load. */
  public static String title(Finding finding) {
    if (finding.contributors().isEmpty()) {
      return Headline.title(finding);
    }
    StallReason reason = finding.reason();
    return reason != null && reason.kind() == WaitReason.BUSY_DEVICE
        ? "%s: %s because %s keeps it busy"
            .formatted(
                finding.member(), finding.cause().text(), finding.contributors().getFirst().name())
        : Headline.title(finding) + ", while " + mainLoad(finding);
  }

  /** Returns the finding's description, followed by what is known about its limit or culprit. */
  public static String detail(Finding finding) {
    StallReason reason = finding.reason();
    String owner = reason == null ? "" : new WaitText(reason).limitOwner();
    String text = finding.text() + (owner.isEmpty() ? "" : ". " + owner);
    LoadSource culprit = finding.culprit();
    if (culprit == null) {
      return text;
    }
    List<String> sentences = new ArrayList<>(List.of(text));
    if (culprit.discardedBytes() > 0) {
      sentences.add(
          "The disk discarded "
              + ValueText.bytes((double) culprit.discardedBytes())
              + ", more than usual (look for fstrim or deleted files)");
    }
    String found = found(finding, culprit);
    if (!found.isEmpty()) {
      sentences.add(found);
    }
    if (culprit.skipped()) {
      sentences.add(
          "Some processes or cgroups were not examined because the node has too many processes,"
              + " open files or cgroups");
    }
    return String.join(". ", sentences);
  }

  /** Returns a phrase such as {@code tar wrote 31 MB/s to the same device}, or an empty string. */
  public static String contributors(Finding finding) {
    List<String> each = new ArrayList<>();
    for (Contributor contributor : finding.contributors()) {
      Double share = contributor.share();
      each.add(
          did(contributor, each.isEmpty())
              + (share == null ? "" : ", " + ValueText.percent(share) + " of the total")
              + when(contributor));
    }
    return String.join("; ", each);
  }

  /** Returns what the main contributor did, without its share and times, or "" if none is named. */
  public static String mainLoad(Finding finding) {
    return finding.contributors().isEmpty() ? "" : did(finding.contributors().getFirst(), true);
  }

  private static String found(Finding finding, LoadSource culprit) {
    Resource resource = Resource.of(finding);
    boolean disk = resource == Resource.DISK;
    String used = disk ? "disk I/O" : resource == Resource.MEMORY ? "memory" : "CPU";
    StallReason reason = finding.reason();
    boolean limited = reason != null && reason.kind() == WaitReason.IO_LIMIT;
    String storage = disk && !limited ? ", so check the underlying storage" : "";
    String rose = (disk ? "Disk" : "CPU") + " use rose, but no process accounts for it";
    Contributor steady = culprit.steady();

    return switch (culprit.kind()) {
      case PROCESSES -> "Meanwhile " + contributors(finding);

      case AS_BEFORE ->
          "No process on its node used more "
              + used
              + " than before"
              + (steady == null ? "" : " (" + steady.name() + " " + does(steady) + " steadily)")
              + storage;
      case STALLED_FIRST -> "The stalls began before any process used more " + used + storage;
      case UNACCOUNTED -> rose;
      case PARTLY_VISIBLE -> rose + " (etcd-probe cannot read all processes)";
      case NOT_VISIBLE ->
          "The process that uses " + used + " was hidden by a container or a lack of privileges";
      case UNKNOWN -> "";
    };
  }

  private static String did(Contributor contributor, boolean first) {
    String name = contributor.name();
    String rate = contributor.amount();
    String device = first ? "the same device" : "it";
    String pod = contributor.pod();
    return switch (contributor.use()) {
      case DISK_WRITES -> name + " wrote " + rate + " to " + device;
      case DISK_READS -> name + " read " + rate + " from " + device;
      case CPU -> name + " used " + rate;
      case MEMORY -> name + " took " + rate + " more memory";
      case IMAGE_PULL -> "an image pull or import by " + name + " put " + rate + " on " + device;
      case CONTAINER_REMOVAL ->
          "the deletion of "
              + (pod == null ? "a pod" : "pod " + OneLine.brief(pod))
              + " (or the exit of its container) synced the whole file system and flushed "
              + rate
              + " to "
              + device;
    };
  }

  private static String does(Contributor contributor) {
    String rate = contributor.amount();
    return switch (contributor.use()) {
      case DISK_WRITES, IMAGE_PULL, CONTAINER_REMOVAL -> "writes " + rate;
      case DISK_READS -> "reads " + rate;
      case CPU -> "uses " + rate;
      case MEMORY -> "takes " + rate;
    };
  }

  private static String when(Contributor contributor) {
    Instant since = contributor.since();
    Instant until = contributor.until();
    if (since == null || until == null) {
      return "";
    }
    String from = ValueText.time(since);
    String to = ValueText.time(until);
    return from.equals(to) ? ", at " + to : ", from " + CLOCK.format(since) + " to " + to;
  }
}
