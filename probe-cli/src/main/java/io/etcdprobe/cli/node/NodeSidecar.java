package io.etcdprobe.cli.node;

import io.etcdprobe.cli.common.Environment;
import io.etcdprobe.cli.common.Interrupt;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.settings.HistoryOption;
import io.etcdprobe.cli.settings.Target;
import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.availability.FreeSpace;
import io.etcdprobe.core.availability.MemberAvailability;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.member.CertificateChain;
import io.etcdprobe.core.member.FlagsReading;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.fsync.host.EtcdProcess;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.start.StartSettings;
import io.etcdprobe.watch.discovery.LocalEtcd;
import io.etcdprobe.watch.discovery.LocalMachine;
import io.etcdprobe.watch.discovery.LocalMembers;
import io.etcdprobe.watch.history.SidecarSocket;
import io.etcdprobe.watch.trace.Input;
import java.net.SocketException;
import java.net.URI;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A request to this node's sidecar, whose report may replace a measurement (decision 0078). */
public final class NodeSidecar {
  private static final Input<Response> INPUT =
      Input.of("response of sidecar", Response.class).as(Input.Role.OPTIONAL);

  private static final Input<Boolean> CAUGHT_UP =
      Input.of("sidecar caught up", Boolean.class).as(Input.Role.OPTIONAL);

  private static final Input<Late> LATE =
      Input.of("late response of sidecar", Late.class).as(Input.Role.OPTIONAL);

  /** How long a request stays open. A command waits only for {@link SidecarSocket#LIMIT}. */
  private static final Duration OPEN = Duration.ofSeconds(30);

  /** The age at which a report of trouble is stale. A sidecar then makes one every second. */
  private static final Duration STALE = Duration.ofSeconds(5);

  private static final Duration PAUSE = Duration.ofMillis(500);

  /** How long to wait for a sidecar that is confirming a problem. */
  private static final Duration CONFIRMING = Duration.ofSeconds(10);

  /** How long to wait for one that suspects nothing yet, but cannot vouch for its OK. */
  private static final Duration HESITATING = Duration.ofSeconds(2);

  /**
   * The outcome of asking.
   *
   * @param report the current report; null if there is none
   * @param obstacle why there is none. It completes "This node's sidecar", and is empty if there is
   *     no sidecar
   */
  public record Response(@Nullable NodeReport report, String obstacle) {
    static final Response NONE = without("");
    static final Response SILENT = without("did not respond in time");
    static final Response OUTDATED = without("has no current report");

    static Response without(String obstacle) {
      return new Response(null, obstacle);
    }

    /** Returns a sentence on why the sidecar was not used, or an empty string. */
    public String remark() {
      return obstacle.isEmpty() ? "" : "This node's sidecar " + obstacle + ", so it was not used";
    }
  }

  /**
   * What a slow sidecar has to add to a command's own measurement.
   *
   * @param report its latest report, if that has trouble; otherwise null
   * @param saved the records in its history that may go on
   */
  public record Late(@Nullable NodeReport report, History saved) {}

  /**
   * One request. Only the transfer has a time limit, because a new process on a busy node needs
   * seconds to parse a report, and that is not the sidecar's delay.
   *
   * @param received completes when the sidecar has responded or the request has failed
   * @param parsed completes after that, without a failure
   */
  record Request(
      long sentNanos, CompletableFuture<byte[]> received, CompletableFuture<Response> parsed) {

    /** Returns the response if it is received within {@link SidecarSocket#LIMIT}, or already is. */
    Response await() {
      long left = sentNanos + SidecarSocket.LIMIT.toNanos() - System.nanoTime();
      received.handle((_, _) -> true).completeOnTimeout(false, left, TimeUnit.NANOSECONDS).join();
      return received.isDone() ? parsed.join() : Response.SILENT;
    }
  }

  private final Environment environment;
  private final boolean asked;
  private final @Nullable Path directory;
  private Request request;

  /** The endpoints that a slow sidecar is still asked about; empty if it is not. */
  private List<URI> awaited = List.of();

  private @Nullable NodeReport late;

  private NodeSidecar(Environment environment, boolean asked, @Nullable Path directory) {
    this.asked = asked;
    this.environment = environment;
    this.directory = directory;
    request = send();
  }

  /** Starts the request in the background. */
  public static NodeSidecar ask(HistoryOption history, Environment environment)
      throws UsageException {
    return new NodeSidecar(
        environment, true, environment.inputs().replayed() ? null : history.directory());
  }

  /** Asks nobody. */
  public static NodeSidecar none(Environment environment) {
    return new NodeSidecar(environment, false, null);
  }

  /** Returns whether a request was sent. */
  public boolean asked() {
    return asked;
  }

  /**
   * Returns the sidecar's report in any state, for a command that wants its history. Waits up to
   * 10s.
   */
  public Optional<NodeReport> anyReport() {
    request
        .received()
        .handle((_, _) -> true)
        .completeOnTimeout(false, CONFIRMING.toNanos(), TimeUnit.NANOSECONDS)
        .join();
    return request.received().state() == Future.State.SUCCESS
        ? NodeReport.parse(request.received().resultNow())
        : Optional.empty();
  }

  private Request send() {
    if (directory == null) {
      return new Request(
          System.nanoTime(),
          CompletableFuture.completedFuture(new byte[0]),
          CompletableFuture.completedFuture(Response.NONE));
    }
    Instant sent = Instant.now();
    CompletableFuture<byte[]> received = SidecarSocket.ask(directory, OPEN);
    return new Request(
        System.nanoTime(),
        received,
        received.handle((json, failure) -> json == null ? failed(failure) : parse(json, sent)));
  }

  private static Response failed(Throwable failure) {
    return switch (failure instanceof CompletionException ? failure.getCause() : failure) {
      case NoSuchFileException _ -> Response.NONE;
      case TimeoutException _ -> Response.SILENT;
      case AccessDeniedException _ -> Response.without("answers only root");
      case SocketException _ -> Response.without("is not running");
      case null, default -> Response.without("has a directory that is not trusted");
    };
  }

  /** Accepts a report from this build and network. Without trouble, it must follow the request. */
  static Response parse(byte[] json, Instant asked) {
    NodeReport report = NodeReport.parse(json).orElse(null);
    if (report == null) {
      return Response.without(json.length == 0 ? "is still starting" : "has another version");
    }
    if (!report.origin().equals(NodeReport.ORIGIN)) {
      return Response.without("has another version or network");
    }
    Instant oldest = NodeReport.trouble(report.watch()).isEmpty() ? asked : asked.minus(STALE);
    if (report.watch().time().isBefore(oldest)) {
      return Response.OUTDATED;
    }
    return switch (report.state()) {
      case SETTLED, UNSETTLED -> new Response(report, "");
      case UNSTEADY -> Response.without("has not confirmed 30s without delays");
      case STARTING -> Response.without("is still starting");
      case BLIND -> Response.without("cannot measure the cluster now");
    };
  }

  /** Returns whether the sidecar has just confirmed that the target has had no delays for 30s. */
  public boolean confirmsSteady(Target target) throws UsageException {
    return target instanceof Target.Running
        && Optional.ofNullable(latest(target).report()).filter(NodeReport::steady).isPresent();
  }

  /**
   * Asks for the free space that the sidecar sees now, by member ID. A command in its pod cannot
   * find the member's volume itself.
   */
  public Map<String, FreeSpace> freeSpace(Target target, List<URI> endpoints) {
    Map<String, FreeSpace> byId = new HashMap<>();
    request = send();
    NodeReport report = latest(target, endpoints).report();
    ClusterAvailability cluster = report == null ? null : report.watch().availability();
    if (cluster != null) {
      for (MemberAvailability member : cluster.members()) {
        if (member.id() != null && member.freeSpace() != null) {
          byId.put(member.id(), member.freeSpace());
        }
      }
    }
    return byId;
  }

  /**
   * Returns the report that answers for a target, or why there is none. While the sidecar is
   * confirming a problem, this asks again for up to 10s.
   */
  public Response about(Target target, Interrupt interrupt)
      throws UsageException, InterruptedException {
    if (!asked) {
      return Response.NONE;
    }
    List<URI> endpoints = target.settings().endpoints();
    return Objects.requireNonNullElse(
        environment.inputs().readOrNull(INPUT, () -> settled(target, endpoints, interrupt)),
        Response.NONE);
  }

  private Response settled(Target target, List<URI> endpoints, Interrupt interrupt)
      throws InterruptedException {
    long start = System.nanoTime();
    while (true) {
      Response latest = latest(target, endpoints);
      NodeReport report = latest.report();
      if (report == null || report.state() == NodeReport.State.SETTLED) {
        awaited = isSlow(latest) ? endpoints : List.of();
        return latest;
      }
      boolean ok = report.watch().status() == Status.OK;
      if (System.nanoTime() - start > (ok ? HESITATING : CONFIRMING).toNanos()
          || interrupt.await(PAUSE)) {
        return ok ? Response.without("has not confirmed that the delays are over") : latest;
      }
      request = send();
    }
  }

  private static boolean isSlow(Response response) {
    return response.equals(Response.SILENT) || response.equals(Response.OUTDATED);
  }

  /**
   * Returns whether a sidecar that was too slow for {@link #about} has since confirmed a problem.
   * Call this regularly while measuring, because it also asks again. It does not wait.
   *
   * @param usable selects the reports that can be the command's answer
   */
  public boolean caughtUp(Target target, Predicate<NodeReport> usable) {
    return asked
        && Boolean.TRUE.equals(
            environment.inputs().readOrNull(CAUGHT_UP, () -> askAgain(target, usable)));
  }

  private boolean askAgain(Target target, Predicate<NodeReport> usable) {
    if (!awaited.isEmpty()
        && request.parsed().isDone()
        && System.nanoTime() - request.sentNanos() >= PAUSE.toNanos()) {
      Response latest = latest(target, awaited);
      if (!isSlow(latest)) {
        late =
            Optional.ofNullable(latest.report())
                .filter(report -> !NodeReport.trouble(report.watch()).isEmpty())
                .filter(usable)
                .orElse(null);
      }
      request = send();
    }
    return late != null && late.state() == NodeReport.State.SETTLED;
  }

  /**
   * Returns what a sidecar that was too slow for {@link #about} knows now, or null if it was not.
   *
   * @param files reads the sidecar's history; null if that has not been started
   */
  public @Nullable Late late(HistoryOption history, HistoryOption.@Nullable Reading files)
      throws UsageException, InterruptedException {
    if (!asked) {
      return null;
    }
    HistoryOption.Reading reading = files != null || awaited.isEmpty() ? files : history.start();
    return environment
        .inputs()
        .readOrNull(
            LATE,
            () -> {
              if (awaited.isEmpty() || reading == null) {
                return null;
              }
              Instant now = Instant.now();
              History saved = reading.await(now).history();
              History all = late == null ? saved : saved.updatedBy(late.unsaved());
              return new Late(late, new History(now, List.of(), all.presentDelays()));
            });
  }

  private Response latest(Target target) throws UsageException {
    return latest(target, target.settings().endpoints());
  }

  private Response latest(Target target, List<URI> endpoints) {
    // Each of several endpoints must be tried, because one may be wrong.
    if (directory == null
        || endpoints.size() != 1
        || !target.isLocal(endpoints.getFirst(), environment.machine())) {
      return Response.NONE;
    }
    Response latest = request.await();
    NodeReport report = latest.report();
    if (report == null) {
      return latest;
    }
    EtcdProcess process = LocalMembers.serving(endpoints.getFirst());
    if (!report.endpoint().equals(endpoints.getFirst().toString()) && !watches(report, process)) {
      return Response.without("watches another endpoint");
    }
    LocalEtcd local = target.local();
    return process == null || local == null || seesAll(report, local, process)
        ? latest
        : Response.without("cannot see all of this node's setup");
  }

  private static boolean watches(NodeReport report, @Nullable EtcdProcess process) {
    EtcdProcess watched =
        process != null && ClientUrl.unusable(report.endpoint()) == null
            ? LocalMembers.serving(URI.create(report.endpoint()))
            : null;
    return process != null && watched != null && watched.root().equals(process.root());
  }

  /**
   * Returns whether the member's process and files show no problem that the report lacks. What
   * merely may hide a problem rules out only a report without trouble.
   */
  private boolean seesAll(NodeReport report, LocalEtcd local, EtcdProcess process) {
    LocalMachine machine = environment.machine();
    Instant now = Instant.now();
    // The sidecar reads the certificates only hourly, and may not see the API server's.
    List<CertificateChain> files = machine.finder().certificates(local.endpoint());
    boolean overdue =
        files != null
            && files.stream()
                .flatMap(chain -> chain.certificates().stream())
                .anyMatch(each -> !now.isBefore(each.overdueAt()));
    StartSettings settings = report.seesFlags() ? null : new LocalMembers().at(local.endpoint());
    FlagsReading flags = settings == null ? null : settings.reading();
    if ((overdue && lacks(report, Cause.CERTIFICATE_EXPIRY))
        || (flags != null && flags.unsafe() && lacks(report, Cause.NOT_DURABLE))
        || (lacks(report, Cause.POOL_FULL, Cause.STORAGE_DEGRADED, Cause.MEMORY_LIMIT)
            && machine.atRisk(local))) {
      return false;
    }
    return !NodeReport.trouble(report.watch()).isEmpty()
        || (files != null
            && (report.seesFlags() || needsNoFlags(report, flags))
            && !process.waits().blockedOnLog());
  }

  private static boolean lacks(NodeReport report, Cause... causes) {
    return report.watch().findings().stream()
        .filter(each -> List.of(report.member(), Finding.CLUSTER).contains(each.member()))
        .noneMatch(each -> List.of(causes).contains(each.cause()));
  }

  /** A single member's flags show whether it was meant to join others. */
  private static boolean needsNoFlags(NodeReport report, @Nullable FlagsReading flags) {
    return flags != null
        && report.watch().known() > 1
        && !flags.walDir()
        && report.watch().members().stream()
            .flatMap(each -> Stream.ofNullable(each.timing()))
            .allMatch(each -> each.timing().equals(flags.timing()));
  }
}
