package io.etcdprobe.cli.defrag;

import io.etcdprobe.cli.common.CommandHelp;
import io.etcdprobe.cli.common.Display;
import io.etcdprobe.cli.common.ExitStatus;
import io.etcdprobe.cli.common.FormatOption;
import io.etcdprobe.cli.common.LibraryLogs;
import io.etcdprobe.cli.common.ProbeCommand;
import io.etcdprobe.cli.common.StopSignals;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.gate.Reports;
import io.etcdprobe.cli.node.NodeSidecar;
import io.etcdprobe.cli.settings.AccessOptions;
import io.etcdprobe.cli.settings.HistoryOption;
import io.etcdprobe.cli.settings.Target;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.defrag.Databases;
import io.etcdprobe.core.defrag.DefragPlanner;
import io.etcdprobe.core.defrag.DefragReport;
import io.etcdprobe.core.defrag.DefragReport.Outcome;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.export.text.defrag.DefragText;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.fsync.posix.Terminal;
import io.etcdprobe.watch.engine.ClusterProbe;
import io.etcdprobe.watch.live.loop.Canary;
import io.etcdprobe.watch.live.loop.MemberSources;
import io.etcdprobe.watch.live.loop.WatchOptions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code etcd-probe defrag}, which shrinks the databases and clears NOSPACE. */
@Command(
    name = "defrag",
    description = {
      "Shrink the database files safely, and clear the NOSPACE alarm.",
      "Shows its plan and asks. Then pauses one member at a time, the leader last."
    },
    exitCodeList = {
      "0:OK: done, or nothing to do",
      "1:WARNING: a database stays close to its quota, or its disk is unchecked",
      "2:CRITICAL: the alarm stays, or it is not safe to go on",
      "3:UNKNOWN: not confirmed, interrupted, a failed request, or a usage error"
    })
@CommandHelp(
    page = "docs/reference/defrag.md",
    task = CommandHelp.Task.OPERATE,
    examples = {
      "sudo etcd-probe defrag",
      "sudo etcd-probe defrag --compact # also discard old revisions",
      "etcd-probe defrag --endpoints 10.0.0.1:2379 --dry-run"
    },
    options = {"--endpoints", "--compact", "--dry-run", "--yes", "--format"})
public final class DefragCommand extends ProbeCommand {

  @Option(
      names = "--compact",
      description = {
        "first discard the old revisions of all keys",
        "Current keys and values stay. This cannot be undone."
      })
  private boolean compact;

  @Option(names = "--dry-run", description = "show the plan and change nothing")
  private boolean dryRun;

  @Option(
      names = {"-y", "--yes"},
      description = "do not ask (needed without a terminal)")
  private boolean yes;

  @Option(
      names = "--assume-space",
      description = {
        "with --yes, include members whose free disk space is unknown",
        "A member needs room for a copy of its database. Only its own node sees that."
      })
  private boolean assumeSpace;

  @Mixin private final HistoryOption history = new HistoryOption();
  @Mixin private final AccessOptions access = new AccessOptions();
  @Mixin private final FormatOption format = FormatOption.textOrJson();
  @Mixin private final Display display = new Display();

  private final CountDownLatch stop = new CountDownLatch(1);

  @Override
  public Integer call() throws Exception {
    LibraryLogs.silence();
    StopSignals.handle(stop::countDown, () -> {});
    if (assumeSpace && !yes) {
      throw new UsageException(
          "--assume-space has no effect without --yes. Add --yes, or remove it.");
    }
    NodeSidecar sidecar = NodeSidecar.ask(history, environment());
    Target target = access.target();
    target.requireNodeMember();
    HistoryOption.Reading past = history.start();
    boolean mayRun =
        !dryRun && (yes || (Terminal.STDIN.interactive() && Terminal.STDERR.interactive()));
    List<URI> endpoints = target.settings().endpoints();
    // Only can-stop needs the test writes, and they can raise NOSPACE.
    WatchOptions options =
        new WatchOptions(
            environment().machine().localFirst(endpoints),
            Duration.ofSeconds(1),
            new Canary(Canary.DEFAULT_KEY, mayRun),
            true,
            null);
    MemberSources sources = access.sources(target);
    try (ClusterProbe probe = access.probe(target, options, sources).start();
        DatabaseReader databases =
            new DatabaseReader(probe, sources, () -> sidecar.freeSpace(target, endpoints), stop)) {
      access.checkConnection(target, sources, probe.watch()::source);
      access.announce(target);
      DefragReport plan = plan(databases);
      Style style =
          display.style().fittedTo(probe.installation().with(Installation.Trait.ROOT_ROLE, true));
      long planned = System.nanoTime();
      if (plan.outcome() != Outcome.PLANNED || dryRun) {
        return print(plan, style);
      }
      if (!mayRun) {
        return print(plan.ended(Outcome.UNCONFIRMED, null, null), style);
      }
      environment().err().println(DefragText.plan(plan, style));
      if (!yes && !confirmed()) {
        return print(plan.ended(Outcome.DECLINED, null, null), style);
      }
      boolean watched = sidecar.confirmsSteady(target);
      if (watched) {
        environment().err().println("This node's sidecar has seen no recent delays.");
      }
      Reports reports =
          new TurnReports(
              probe,
              new Reports.OfProbe(probe, past.await(environment().now()).history()),
              watched);
      DefragReport result;
      PrintStream terminal = environment().err();
      try (Progress progress = new Progress(terminal, Terminal.STDERR.interactive(), style)) {
        result =
            new DefragRun(plan, databases, reports, sources, progress, stop)
                .run(Duration.ofNanos(System.nanoTime() - planned));
      }
      return print(result, style);
    }
  }

  /** Makes the plan, and checks the permission first, because any user may compact. */
  private DefragReport plan(DatabaseReader databases) throws InterruptedException, ProbeException {
    Databases found = databases.read();
    ReadError refusal =
        found.failure() != null
            ? databases.refusal()
            : databases.of(found.members().getFirst().id()).refusal();
    if (refusal != null) {
      throw new ProbeException(
          "nothing was changed: "
              + (refusal.kind() == ReadError.Kind.FORBIDDEN
                  ? "defrag needs a user with the root role. Pass --user and --password-file"
                  : refusal.reason())
              + ".");
    }
    Long live = DefragPlanner.needsLiveBytes(found, compact) ? databases.liveBytes(found) : null;
    DefragReport plan = DefragPlanner.plan(found, compact, live);
    if (yes && !assumeSpace) {
      // Nobody reads the plan's note about them.
      plan = DefragPlanner.withoutUnchecked(plan, found);
    }
    return stop.getCount() == 0 ? plan.ended(Outcome.INTERRUPTED, null, null) : plan;
  }

  private boolean confirmed() throws InterruptedException {
    environment().err().print("Continue? [y/N] ");
    environment().err().flush();
    String answer = Interruptible.get(DefragCommand::readLine, stop);
    if (answer == null) {
      environment().err().println();
    }
    return answer != null && answer.strip().matches("(?i)y|yes");
  }

  private static String readLine() {
    try {
      return Objects.requireNonNullElse(
          new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine(),
          "");
    } catch (IOException closed) {
      return "";
    }
  }

  private int print(DefragReport report, Style style) throws IOException, ProbeException {
    format.print(
        out -> out.print(DefragText.result(report, style)),
        out -> DocumentType.DEFRAG.writeLine(report, out));
    return ExitStatus.of(report.status());
  }
}
