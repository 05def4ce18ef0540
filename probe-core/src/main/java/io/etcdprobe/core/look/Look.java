package io.etcdprobe.core.look;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Plural;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.WordList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleFunction;

/** The steps that only look, and that check can do itself as root (docs/development/steps.md). */
public enum Look implements Keyed {
  /** The bytes in the directories of etcd's volume, without etcd's own files. */
  SPACE,
  /** The number of files there. */
  INODES,
  /** The CPUs that each process uses. */
  CPU,
  /** The bytes of each process that the kernel cannot reclaim. */
  MEMORY,
  /** The connections of each client. */
  CONNECTIONS,
  /** The bytes that each client has not read. */
  SEND_QUEUES,
  /** The process that listens on the port that etcd could not open. Its amount is that port. */
  LISTENER,
  /** The processes named etcd. */
  ETCD_PROCESSES,
  /** The errors of the interface to the peers since the boot. */
  INTERFACE,
  /** The node's addresses, each with the amount 1. */
  ADDRESSES,
  /** The mount point of the data directory. Its amount is 1 if it is read-only. */
  MOUNT;

  /** Deleting less than this frees no room for a WAL segment. */
  private static final double WORTH_BYTES = 64e6;

  /** A client that keeps up can have this much on its way. */
  private static final double USUAL_QUEUE_BYTES = 64 << 10;

  /** Returns the look that a step asks the user for, if it has one. */
  public static Optional<Look> of(Step step) {
    return Optional.ofNullable(
        switch (step.origin()) {
          case FREE_SPACE, FREE_SPACE_AND_INODES -> SPACE;
          case FREE_INODES -> INODES;
          case CPU_USERS -> CPU;
          case MEMORY_USERS -> MEMORY;
          case CONNECTIONS -> CONNECTIONS;
          case SEND_QUEUES -> SEND_QUEUES;
          case LISTENERS -> LISTENER;
          case ETCD_PROCESSES -> ETCD_PROCESSES;
          case INTERFACE_ERRORS -> INTERFACE;
          case ADDRESSES -> ADDRESSES;
          case MOUNT_OPTIONS -> MOUNT;
          case null, default -> null;
        });
  }

  /** Returns the steps that take the place of one with this look. It stays if nothing was found. */
  public List<Step> resolve(Step step, Seen seen) {
    if (seen.extent() == Seen.Extent.NOTHING) {
      return List.of(step, Step.of("etcd-probe tried to look itself, but the read timed out."));
    }
    if (this == SPACE || this == INODES) {
      return List.of(Step.of(volume(seen)));
    }
    if (seen.largest().isEmpty()) {
      return List.of(step);
    }
    Share first = seen.largest().getFirst();
    if (this == MOUNT && first.amount() > 0) {
      return List.of(
          Step.run(
              name(first)
                  + " is mounted read-only. Unless a disk error caused that, correct /etc/fstab,"
                  + " and remount it",
              HostCommand.REMOUNT_WRITABLE));
    }
    String text =
        switch (this) {
          case CPU ->
              said(step, "Reduce the load on the CPUs.")
                  + " The busiest now: "
                  + list(seen, cpus -> ValueText.percent(cpus) + " of a CPU");
          case MEMORY ->
              said(step, "Free or add memory.")
                  + " The largest now: "
                  + list(seen, ValueText::bytes);
          case CONNECTIONS ->
              "%s holds %d of etcd's %s. %s"
                  .formatted(
                      name(first),
                      Math.round(first.amount()),
                      Plural.of(Math.round(seen.total()), "client connection"),
                      first.amount() > seen.total() / 2
                          ? "Restart that client, and make it reuse its connections."
                          : "No single client has most of them.");
          case SEND_QUEUES ->
              first.amount() < USUAL_QUEUE_BYTES
                  ? said(step, "") + " No client has a large send queue now."
                  : "%s has not read %s that etcd sent. Restart that client, or give it more CPU."
                      .formatted(name(first), ValueText.bytes(first.amount()));
          case LISTENER ->
              "%s listens on port %d. Stop it, or change etcd's port."
                  .formatted(name(first), Math.round(first.amount()));
          case ETCD_PROCESSES ->
              "%s runs now. Stop it if it should not."
                  .formatted(WordList.of(seen.largest().stream().map(Look::name).toList()));
          case INTERFACE ->
              "%s %s has its link, and has counted %s since the boot."
                  .formatted(
                      said(step, step.text() + "."),
                      name(first),
                      first.amount() > 0
                          ? Plural.of(Math.round(first.amount()), "error")
                          : "no errors");
          case ADDRESSES ->
              "It has %s%s."
                  .formatted(
                      seen.total() > seen.largest().size()
                          ? Math.round(seen.total()) + " others, such as "
                          : "",
                      WordList.of(seen.largest().stream().map(Look::name).toList()));
          case MOUNT ->
              name(first)
                  + " is writable now. If etcd fails again, add its data directory to"
                  + " ReadWritePaths in its unit, or remove readOnly from its pod's mount.";
          case SPACE, INODES -> throw new IllegalStateException("a volume has its own text");
        };
    return List.of(Step.of((this == ETCD_PROCESSES ? said(step, "") + " " + text : text).strip()));
  }

  /** Returns what a step says apart from its look. */
  private static String said(Step step, String otherwise) {
    Step alone = step.fallback();
    return alone == null || alone.text().isEmpty() ? otherwise : alone.text();
  }

  private String volume(Seen seen) {
    List<String> facts = new ArrayList<>();
    Share growing = seen.growing();
    if (growing != null) {
      facts.add(
          "Stop what writes to %s, which grows by %s per second."
              .formatted(name(growing), amount(growing.amount())));
    }
    Share deleted = seen.deleted();
    if (deleted != null && deleted.amount() >= WORTH_BYTES && this == SPACE) {
      facts.add(
          "Restart %s, which keeps %s of deleted files open."
              .formatted(name(deleted), amount(deleted.amount())));
    }
    boolean all = seen.extent() == Seen.Extent.ALL;
    if (!seen.largest().isEmpty() && (this == INODES || seen.total() >= WORTH_BYTES)) {
      Share first = seen.largest().getFirst();
      // The largest directory can be /usr, the images of containerd, or the WAL of PostgreSQL.
      facts.add(
          ("%s holds %s%s. Free space there with the program that owns those files, or enlarge"
                  + " the volume. Keep etcd's member directory.")
              .formatted(name(first), all ? "" : "at least ", amount(first.amount())));
    } else if (facts.isEmpty()) {
      facts.add(
          all
              ? "Enlarge the volume, because it has only %s apart from etcd's own files."
                  .formatted(amount(seen.total()))
              : "Free space on the volume, but keep etcd's member directory.");
    }
    if (!all) {
      facts.add("Only a part of the volume could be searched in time.");
    }
    return String.join(" ", facts);
  }

  private String amount(double value) {
    return this == INODES ? Plural.of(Math.round(value), "file") : ValueText.bytes(value);
  }

  private static String list(Seen seen, DoubleFunction<String> amount) {
    double least = seen.largest().getFirst().amount() / 10;
    return WordList.of(
            seen.largest().stream()
                .filter(each -> each.amount() >= least)
                .map(each -> name(each) + " with " + amount.apply(each.amount()))
                .toList())
        + ".";
  }

  static String name(Share share) {
    return Step.name(share.name()) + (share.pid() == 0 ? "" : " (PID " + share.pid() + ")");
  }
}
