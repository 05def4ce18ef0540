package io.etcdprobe.cli.explain;

import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.event.LineOrder;
import io.etcdprobe.core.kernel.KernelLog;
import io.etcdprobe.core.kernel.KernelMessage;
import io.etcdprobe.logs.catalog.KernelErrors;
import io.etcdprobe.logs.log.EvidenceReader;
import io.etcdprobe.watch.discovery.LocalMachine;
import io.etcdprobe.watch.kernel.KernelLines;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds the kernel's log to an explanation of this node's member.
 *
 * @param data the member's data directory, or null
 */
record NodeKernel(LocalMachine machine, Installation installation, @Nullable Path data) {

  /** The causes that don't say what ended the member's last process. */
  private static final Set<Cause> MAY_BE_KILLED =
      EnumSet.of(
          Cause.MEMBER_DOWN,
          Cause.DOWN_TOGETHER,
          Cause.RESTART_LOOP,
          Cause.NOT_STARTED,
          Cause.NOT_SERVING,
          Cause.OUT_OF_MEMORY);

  /**
   * Passes on the lines that can name a cause, in the format of a saved log.
   *
   * @param running whether the member runs now
   * @param alone explains etcd's log without them
   */
  void feed(EvidenceReader reader, boolean running, Supplier<Explanation> alone) {
    KernelLines lines = machine.kernelLog(Instant.EPOCH, null, data, installation);
    if (lines == null) {
      return;
    }
    List<KernelMessage> causes =
        lines.messages().stream()
            .filter(each ->
                each.kind() == KernelMessage.Kind.KILLED
                    || KernelErrors.find(each.text()).isPresent())
            .toList();
    if (causes.isEmpty()) {
      return;
    }
    Explanation own = alone.get();
    String text =
        causes.stream()
            .filter(each -> showsIn(own, running, each.time()))
            .map(each -> "[" + each.time() + "] " + each.text() + "\n")
            .collect(Collectors.joining());
    if (!text.isEmpty()) {
      reader.read(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), "kernel");
    }
  }

  /**
   * Another process can have etcd's name, so the member must have ended or had an incident at that
   * time. A running member's log can end earlier because it is quiet. A member that has logged why
   * it ended was not killed afterward.
   */
  static boolean showsIn(Explanation own, boolean running, Instant time) {
    return !own.members().isEmpty()
        && !LineOrder.is(own.time().fromNanos())
        && time.isAfter(own.time().from())
        && ((!running && time.isAfter(own.time().to()) && !loggedItsEnd(own))
            || own.incidents().stream()
                .map(Incident::time)
                .anyMatch(each ->
                    time.isAfter(each.from().minus(KernelLog.LEAD))
                        && time.isBefore(each.to().plus(KernelLog.NEAR))));
  }

  private static boolean loggedItsEnd(Explanation own) {
    return own.incidents().stream()
        .filter(each -> !each.time().to().isBefore(own.time().to().minusSeconds(1)))
        .flatMap(each -> Stream.ofNullable(each.cause()))
        .anyMatch(cause -> cause.endsProcess() && !MAY_BE_KILLED.contains(cause));
  }

  /**
   * Returns what an explanation of this node's log calls its member. The end of a log may lack the
   * name, and so may the settings of a stopped member.
   */
  String member(Explanation explanation) {
    return explanation.members().size() == 1
        ? explanation.members().getFirst().member()
        : installation.member();
  }

  /** Returns the explanation with the lines around its worst incident. */
  Explanation addTo(Explanation explanation) {
    Incident worst = explanation.incidents().stream().min(Incident.ORDER).orElse(null);
    if (worst == null) {
      return explanation;
    }
    Instant from = worst.time().from();
    KernelLines lines = machine.kernelLog(from, null, data, installation);
    return lines == null
        ? explanation
        : explanation.with(
            lines
                .around(member(explanation), from, worst.time().to())
                .only(each ->
                    each.kind() != KernelMessage.Kind.KILLED || !each.time().isBefore(from)));
  }
}
