package io.etcdprobe.logs.catalog;

import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.event.KnownError;
import io.etcdprobe.core.kernel.KernelMessage.Kind;
import io.etcdprobe.watch.kernel.KernelTable;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds the storage errors in a saved kernel log, which does not say which devices are etcd's. */
public final class KernelErrors {

  /** A timeout or a lost connection is too common among the volumes of a node's pods. */
  private static final Set<Kind> KINDS = Set.of(Kind.FAILED, Kind.DAMAGED, Kind.STOPPED);

  /** Floppy disks, CD drives and such report I/O errors on healthy hosts. */
  private static final Pattern NOISY = Pattern.compile(" dev(ice)? (fd\\d|sr\\d|loop|nbd)");

  private KernelErrors() {}

  /** Returns the error that a message of the kernel states. */
  public static Optional<KnownError> find(String message) {
    return KernelTable.find(message, false).stream()
        .findFirst()
        .filter(match -> KINDS.contains(match.row().kind()))
        .filter(match -> match.row().kind() == Kind.STOPPED || !NOISY.matcher(message).find())
        .map(match ->
            new KnownError(
                Cause.DISK_ERROR,
                "The kernel logged that " + match.meaning() + ".",
                List.of(
                    Step.run("Check whether that holds etcd's data", HostCommand.DATA_MOUNT)
                        .on("%"),
                    Step.of(match.row().fix()))));
  }
}
