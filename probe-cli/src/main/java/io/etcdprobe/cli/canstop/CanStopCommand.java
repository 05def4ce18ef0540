package io.etcdprobe.cli.canstop;

import io.etcdprobe.cli.common.Choices;
import io.etcdprobe.cli.common.CommandHelp;
import io.etcdprobe.cli.common.Display;
import io.etcdprobe.cli.common.DurationText;
import io.etcdprobe.cli.common.ExitStatus;
import io.etcdprobe.cli.common.FormatOption;
import io.etcdprobe.cli.common.Interrupt;
import io.etcdprobe.cli.common.LibraryLogs;
import io.etcdprobe.cli.common.ProbeCommand;
import io.etcdprobe.cli.common.StopSignals;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.gate.Handover;
import io.etcdprobe.cli.gate.HoldTerms;
import io.etcdprobe.cli.gate.Holds;
import io.etcdprobe.cli.gate.Reports;
import io.etcdprobe.cli.gate.StopGate;
import io.etcdprobe.cli.settings.AccessOptions;
import io.etcdprobe.cli.settings.ClusterOptions;
import io.etcdprobe.cli.settings.HistoryOption;
import io.etcdprobe.cli.settings.RecordingOptions;
import io.etcdprobe.cli.settings.SettingOptions;
import io.etcdprobe.cli.settings.StoppedMember;
import io.etcdprobe.cli.settings.Target;
import io.etcdprobe.core.canstop.StopAnswer;
import io.etcdprobe.core.canstop.StopPurpose;
import io.etcdprobe.core.canstop.StopReason;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.watch.pod.PodState;
import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.export.text.canstop.StopText;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.fsync.posix.Terminal;
import io.etcdprobe.watch.engine.CarrierWatchdog;
import io.etcdprobe.watch.engine.ClusterProbe;
import io.etcdprobe.watch.kubernetes.PodCluster;
import io.etcdprobe.watch.kubernetes.Pods;
import io.etcdprobe.watch.live.loop.Canary;
import io.etcdprobe.watch.live.loop.MemberSources;
import io.etcdprobe.watch.live.loop.WatchOptions;
import io.etcdprobe.watch.trace.Input;
import io.etcdprobe.watch.trace.Inputs;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Implements {@code etcd-probe can-stop}, which checks whether a member can safely be stopped now.
 */
@Command(
    name = "can-stop",
    description = {
      "Check whether a member can be stopped without losing quorum.",
      "A yes takes about 40 seconds. Others then get a no until the member is back."
    },
    exitCodeList = {
      "0:OK: the member can be stopped",
      "2:CRITICAL: do not stop the member",
      "3:UNKNOWN: there is no proof that it is safe, or a usage error"
    })
@CommandHelp(
    page = "docs/reference/can-stop.md",
    task = CommandHelp.Task.OPERATE,
    examples = {
      "sudo etcd-probe can-stop --move-leader && sudo reboot",
      "etcd-probe can-stop m2 --endpoints 10.0.0.1:2379 --wait 10m && ssh m2 reboot",
      "sudo etcd-probe can-stop --purpose upgrade=3.6.6"
    },
    options = {
      "--endpoints",
      "--purpose",
      "--wait",
      "--move-leader",
      "--no-hold",
      "--hold",
      "--release",
      "--format"
    })
public final class CanStopCommand extends ProbeCommand {

  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(15);

  private static final Input<String> HOLDER = Input.of("holder", String.class);

  private static final Set<String> SIDECAR_OPTIONS =
      Stream.concat(
              Stream.of(
                  "--sidecar",
                  "--trace",
                  "--purpose",
                  "--wait",
                  "--observe",
                  "--no-hold",
                  "--format",
                  "--verbose",
                  "--no-color"),
              AccessOptions.CREDENTIALS.stream())
          .collect(Collectors.toUnmodifiableSet());

  @Parameters(
      paramLabel = "MEMBER",
      arity = "0..1",
      description = "name, ID or URL (default: the member on this node)")
  private @Nullable String member;

  @Option(
      names = "--purpose",
      paramLabel = "PURPOSE",
      defaultValue = "restart",
      description = "restart (default), defrag, remove or upgrade=VERSION")
  private String purpose;

  @Option(
      names = "--wait",
      paramLabel = "TIME",
      converter = DurationText.class,
      defaultValue = "0s",
      description = {
        "wait this long for the stop to become safe",
        "Standard error shows the reason for the wait."
      })
  private Duration wait;

  @Option(
      names = "--observe",
      paramLabel = "TIME",
      converter = DurationText.class,
      defaultValue = "35s",
      description = {
        "watch for this long before a yes (default: 35s)",
        "A shorter time misses a member that pauses every 30s."
      })
  private Duration observe;

  @Option(
      names = "--move-leader",
      description = {
        "if safe and the member leads, move the leadership first",
        "Needs the root role if authentication is on."
      })
  private boolean moveLeader;

  @Mixin private final HoldOptions holding = new HoldOptions();

  @Option(
      names = "--sidecar",
      paramLabel = "URL",
      description = {
        "ask the sidecar at this URL instead of etcd",
        "For example http://127.0.0.1:9579. The certificates and the user then apply to the"
            + " sidecar."
      })
  private @Nullable String sidecar;

  @Mixin
  private final SettingOptions cluster =
      SettingOptions.of(ClusterOptions.CANARY_KEY, ClusterOptions.NO_WRITES);

  @Mixin private final HistoryOption history = new HistoryOption();

  @Mixin private final AccessOptions access = new AccessOptions();

  @Mixin private final FormatOption format = FormatOption.textOrJson();

  @SuppressWarnings("UnusedVariable") // Main reads these options.
  @Mixin
  private final RecordingOptions recording = new RecordingOptions();

  @Mixin private final Display display = new Display();
  @Spec private CommandSpec command;

  private final CountDownLatch stop = new CountDownLatch(1);

  /** How the cluster's member on this machine is installed; null if a sidecar answers. */
  private @Nullable Installation installation;

  /** The answer in the latest progress line; null before the first. */
  private @Nullable StopAnswer shown;

  @Override
  public Integer call() throws Exception {
    LibraryLogs.silence();
    CarrierWatchdog.start();
    StopSignals.handle(stop::countDown, () -> {});
    if (member != null && member.isBlank()) {
      throw new UsageException("MEMBER is empty. Pass the member's name, ID or URL.");
    }
    if (sidecar != null) {
      rejectOptionsWith("--sidecar", SIDECAR_OPTIONS);
    }
    purpose();
    holding.check();
    if (moveLeader && holding.release()) {
      throw new UsageException("--move-leader has no effect with --release. Remove one of them.");
    }
    Target target = access.target(sidecar);
    target.requireNodeMember();
    if (holding.release()) {
      return release(target);
    }
    return print(
        switch (target) {
          case Target.Sidecar other -> ask(other.address(), List::of);
          case Target.InPods pods -> inPods(pods);
          case Target.Stopped stopped -> besideStopped(stopped);
          // With --wait, members may still be restarting, and connection errors appear in the
          // progress lines.
          case Target.Running _, Target.Remote _, Target.None _ -> live(target, wait.isZero());
        });
  }

  private StopAnswer ask(String address, Supplier<List<Finding>> others) throws Exception {
    StopGate gate = gate(new Reports.OfSidecar(address, access, others), null);
    return unheld(gate.qualified(gate.await(wait)), "a sidecar cannot take one");
  }

  /** Says why a yes comes without the usual hold (decision 0101). */
  private StopAnswer unheld(StopAnswer answer, String reason) {
    return answer.allowed() && holding.terms() != null
        ? answer.with(
            StopReason.note(
                "no hold was taken, because " + reason,
                Step.of("Make sure that nobody else stops a member now.")))
        : answer;
  }

  private StopAnswer inPods(Target.InPods target) throws Exception {
    Pods pods = target.pods();
    if (member == null) {
      throw new UsageException(
          "name the member: "
              + pods.readings().pods().stream()
                  .map(PodState::member)
                  .collect(Collectors.joining(" or ")));
    }
    if (purpose().kind() != StopPurpose.Kind.REMOVE
        && purpose().kind() != StopPurpose.Kind.DEFRAG
        && pods.readings().pods().stream()
            .flatMap(pod -> Stream.ofNullable(pod.volume()))
            .anyMatch(PodState.Volume::ephemeral)) {
      throw new ProbeException(
          "the data is not on a persistent volume, so a member cannot come back by itself after its"
              + " pod is deleted. Run check.");
    }
    boolean onlyAsks = !moveLeader && !holding.chosen();
    PodCluster.Sidecar informed =
        !pods.readings().lacking().isEmpty() && onlyAsks ? pods.sidecar() : null;
    if (informed == null) {
      return live(target, true);
    }
    installation = target.installation(environment());
    environment().err().println(OneLine.of("Asking the sidecar in pod " + informed.pod()));
    return ask(
        informed.url().toString(),
        () ->
            pods.readings().sidecars().values().stream()
                .flatMap(each -> each.local().findings().stream())
                .toList());
  }

  private int release(Target target) throws Exception {
    List<URI> endpoints = environment().machine().localFirst(target.settings().endpoints());
    try (MemberSources sources = access.sources(target);
        Holds holds = holds(sources, endpoints)) {
      if (wait.isZero()) {
        access.checkConnection(target, sources, _ -> null);
      }
      access.announce(target);
      return holds.release(member, environment().out());
    } catch (ProbeException failed) {
      throw target instanceof Target.Stopped || target instanceof Target.None
          ? new ProbeException("no hold was released: " + failed.getMessage(), failed)
          : failed;
    } catch (IllegalArgumentException refused) {
      throw new UsageException(String.valueOf(refused.getMessage()));
    }
  }

  /**
   * Asks the other members if the only endpoint is that of this node's stopped member. The default
   * member is then identified by its ID, because the first endpoint may be another member's.
   */
  private StopAnswer besideStopped(Target.Stopped target) throws Exception {
    if (target.settings().endpoints().size() == 1) {
      String meant =
          member != null ? member : StoppedMember.id(target.local(), environment().machine());
      Target others = meant == null ? null : StoppedMember.others(target, environment().machine());
      if (others != null) {
        member = meant;
        // The stopped member's list may be out of date, so its endpoints are not checked.
        return live(others, false);
      }
    }
    return live(target, wait.isZero());
  }

  private Holds holds(MemberSources sources, List<URI> endpoints) {
    Inputs inputs = environment().inputs();
    return new Holds(
        sources, endpoints, inputs.read(HOLDER, holding::holder), InstantSource.system(), inputs);
  }

  private StopGate gate(Reports reports, @Nullable Handover handover) throws UsageException {
    return new StopGate(
            reports,
            member,
            purpose(),
            handover,
            environment()::nanoTime,
            new Interrupt(stop, environment().inputs()),
            this::progress)
        .watching(observe);
  }

  /**
   * Rejects the options that have no effect together with {@code option}. These are all options
   * that are not in {@code allowed}.
   */
  private void rejectOptionsWith(String option, Set<String> allowed) throws UsageException {
    for (OptionSpec given : command.commandLine().getParseResult().matchedOptions()) {
      if (!allowed.contains(given.longestName())) {
        throw new UsageException(
            given.longestName() + " has no effect with " + option + ". Remove one of them.");
      }
    }
  }

  private StopPurpose purpose() throws UsageException {
    try {
      return StopPurpose.parse(purpose);
    } catch (IllegalArgumentException refused) {
      throw new UsageException(
          "--purpose: "
              + (purpose.startsWith("upgrade=")
                  ? refused.getMessage()
                  : Choices.invalid(
                      purpose,
                      List.of("restart", "reboot", "defrag", "remove", "upgrade=VERSION"))));
    }
  }

  private StopAnswer live(Target target, boolean checksConnection)
      throws UsageException, ProbeException, InterruptedException {
    List<URI> endpoints = environment().machine().localFirst(target.settings().endpoints());
    // A remote address may be a load balancer that routes to any member, so the user must name the
    // member.
    if (member == null && !target.isLocal(endpoints.getFirst(), environment().machine())) {
      throw new UsageException(
          "no endpoint is on this node, so name the member: etcd-probe can-stop MEMBER");
    }
    WatchOptions options =
        new WatchOptions(
            endpoints,
            INTERVAL,
            new Canary(
                Objects.requireNonNull(cluster.get(ClusterOptions.CANARY_KEY)),
                !cluster.isOn(ClusterOptions.NO_WRITES)),
            true,
            null);
    HistoryOption.Reading reading = history.start();
    MemberSources sources = access.sources(target);
    try (ClusterProbe probe = access.probe(target, options, sources).start();
        Holds holds = holds(sources, endpoints)) {
      if (checksConnection) {
        access.checkConnection(target, sources, probe.watch()::source);
      }
      access.announce(target);
      if (observe.isPositive()
          && purpose().kind() != StopPurpose.Kind.DEFRAG
          && Terminal.STDERR.interactive()) {
        environment()
            .err()
            .println("Watching for pauses. A yes takes about " + LatencyText.span(observe) + ".");
      }
      installation = probe.installation();
      HistoryOption.Found past = reading.await(environment().now());
      if (past.problem() != null) {
        environment().err().println("history: " + past.problem());
      }
      StopGate gate =
          gate(
              new Reports.OfProbe(probe, past.history()),
              moveLeader ? Handover.through(sources, environment().inputs()) : null);
      HoldTerms hold = holding.terms();
      return hold == null || (!hold.chosen() && cluster.isOn(ClusterOptions.NO_WRITES))
          ? unheld(gate.qualified(gate.await(wait)), "writes are off")
          : gate.qualified(gate.awaitHolding(wait, holds, hold));
    }
  }

  /** Prints why the command waits, whenever the verdict changes and otherwise at intervals. */
  private void progress(StopAnswer answer) {
    if (shown == null
        || shown.verdict() != answer.verdict()
        || answer.time().isAfter(shown.time().plus(PROGRESS_INTERVAL))) {
      environment().err().println("waiting: " + StopText.line(answer));
      shown = answer;
    }
  }

  private int print(StopAnswer answer) throws IOException, ProbeException {
    Style style = display.style();
    format.print(
        out ->
            out.print(
                StopText.full(answer, installation == null ? style : style.fittedTo(installation))),
        out -> DocumentType.CAN_STOP.writeLine(answer, out));
    return ExitStatus.of(answer.verdict());
  }
}
