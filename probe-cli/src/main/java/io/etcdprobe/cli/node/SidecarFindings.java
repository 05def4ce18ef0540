package io.etcdprobe.cli.node;

import io.etcdprobe.cli.common.Environment;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.settings.HistoryOption;
import io.etcdprobe.cli.settings.SidecarAddress;
import io.etcdprobe.core.attribution.host.LoadCulprits;
import io.etcdprobe.core.attribution.host.Resource;
import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Culprit;
import io.etcdprobe.core.finding.Doubt;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Remedies;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.client.access.AccessException;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.access.Credentials;
import io.etcdprobe.watch.client.http.SidecarHttp;
import io.etcdprobe.watch.client.parse.SourceException;
import io.etcdprobe.watch.discovery.LocalEndpoint;
import io.etcdprobe.watch.discovery.LocalMachine;
import io.etcdprobe.watch.history.SidecarSocket;
import io.etcdprobe.watch.trace.Input;
import java.net.SocketException;
import java.net.URI;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What this node's sidecar reports when a check has finished its own measurement (decision 0078).
 *
 * @param watch its report; null if there is no sidecar, or if it gave none
 * @param obstacle why it gave none, or else why it could not answer alone. It completes "This
 *     node's sidecar", and is empty if there is no sidecar
 */
public record SidecarFindings(@Nullable WatchReport watch, String obstacle) {
  private static final SidecarFindings NONE = new SidecarFindings(null, "");
  private static final Input<SidecarFindings> INPUT =
      Input.of("findings of sidecar", SidecarFindings.class).as(Input.Role.OPTIONAL);
  private static final URI USUAL_ADDRESS = URI.create("http://127.0.0.1:9579");

  /** A sidecar on a sick node is slow, and that is when its findings matter. */
  private static final Duration LIMIT = Duration.ofSeconds(3);

  /**
   * Asks through the socket. Without root or a history, only the usual port leads to the sidecar.
   */
  public static SidecarFindings ask(HistoryOption history, Environment environment)
      throws UsageException, InterruptedException {
    Path directory = environment.inputs().replayed() ? null : history.directory();
    SidecarFindings found =
        environment
            .inputs()
            .readOrNull(
                INPUT,
                () ->
                    (directory == null ? NONE : atSocket(directory))
                        .orAtPort(environment.machine()));
    return Objects.requireNonNullElse(found, NONE);
  }

  private static SidecarFindings atSocket(Path directory) throws InterruptedException {
    try {
      return parse(SidecarSocket.ask(directory, LIMIT).get(), Instant.now());
    } catch (ExecutionException failed) {

      return switch (failed.getCause()) {
        case NoSuchFileException _ -> NONE;
        case TimeoutException _ -> new SidecarFindings(null, "did not respond");
        case AccessDeniedException _ -> new SidecarFindings(null, "answers only root");
        case SocketException _ -> new SidecarFindings(null, "is not running");
        case null, default -> new SidecarFindings(null, "has a directory that is not trusted");
      };
    }
  }

  private SidecarFindings orAtPort(LocalMachine machine) throws InterruptedException {
    if (watch != null || !LocalEndpoint.isListening(ClientUrl.of(USUAL_ADDRESS))) {
      return this;
    }
    try {
      return new SidecarFindings(
          SidecarHttp.lastVerdict(
                  Credentials.of(Access.PLAIN),
                  SidecarAddress.byOwner(machine),
                  USUAL_ADDRESS,
                  LIMIT,
                  SidecarHttp.MAX_REPORT_AGE,
                  false)
              .watch(),
          "is reachable only at its port");
    } catch (SourceException | AccessException failed) {
      return obstacle.isEmpty()
          ? new SidecarFindings(
              null, "gave no usable report (see --sidecar " + USUAL_ADDRESS.getAuthority() + ")")
          : this;
    }
  }

  static SidecarFindings parse(byte[] json, Instant now) {
    NodeReport report = NodeReport.parse(json).orElse(null);
    if (report == null) {
      return new SidecarFindings(
          null, json.length == 0 ? "is still starting" : "has another version");
    }
    return report.watch().time().plus(SidecarHttp.MAX_REPORT_AGE).isBefore(now)
        ? new SidecarFindings(null, "is stuck")
        : new SidecarFindings(report.watch(), obstacle(report));
  }

  private static String obstacle(NodeReport report) {
    if (!report.origin().equals(NodeReport.ORIGIN)) {
      return "has another version or network";
    }
    if (Finding.worst(report.watch().findings()) != Status.OK) {
      return "reports a problem";
    }
    return report.healthy()
        ? "could not answer everything at once"
        : "has not confirmed 30s without delays";
  }

  /**
   * Returns these findings if they are about a report's cluster.
   *
   * @param ofNode whether the report is about the node's member
   */
  public SidecarFindings about(WatchReport own, boolean ofNode) {
    return watch == null || sameCluster(own, watch, ofNode)
        ? this
        : new SidecarFindings(null, "is not known to watch this cluster");
  }

  /** Returns the report with our own steps, if it has the member at a local URL as down. */
  public Optional<WatchReport> ifDown(ClientUrl local) {
    WatchReport report = watch;
    if (report == null) {
      return Optional.empty();
    }
    List<String> names =
        report.members().stream()
            .filter(each -> each.endpoint().equals(local.toString()))
            .map(MemberReport::name)
            .toList();
    Predicate<Finding> down =
        each -> each.cause() == Cause.MEMBER_DOWN && names.contains(each.member());
    return report.findings().stream()
        .filter(down)
        .findFirst()
        .map(own ->
            report.withFindings(
                report.findings().stream()
                    .map(each ->
                        down.test(each)
                            ? each.withAdvice(
                                List.of(
                                    Step.readLog("Find out why etcd exited", own.member()),
                                    Step.of(
                                        "If it was not started again, check its unit or its static"
                                            + " pod's manifest.")))
                            : withUsualSteps(each))
                    .toList()));
  }

  private static boolean sameCluster(WatchReport own, WatchReport theirs, boolean ofNode) {
    if (own.cluster().id().isEmpty() || theirs.cluster().id().isEmpty()) {
      return ofNode;
    }
    // Unrelated clusters of one member have the same ID if they use etcd's defaults.
    return own.cluster().id().equals(theirs.cluster().id())
        && (ofNode || own.known() > 1 || endpoints(own).equals(endpoints(theirs)));
  }

  private static List<String> endpoints(WatchReport report) {
    return report.members().stream().map(MemberReport::endpoint).toList();
  }

  /**
   * Adds the warnings that a check's own report lacks or rates more mildly. If the result would be
   * OK, it adds the sidecar's doubts about the cluster too. All steps are our own.
   */
  public WatchReport addTo(WatchReport own) {
    WatchReport merged = withCulprits(own);
    merged = merged.withFindings(merge(merged.findings()));
    return merged.status() == Status.OK ? merged.withDoubts(doubts()) : merged;
  }

  /** Adds the culprits that only the sidecar names, because it knows the load before the stall. */
  private WatchReport withCulprits(WatchReport own) {
    WatchReport named = own;
    for (Finding theirs : watch == null ? List.<Finding>of() : watch.findings()) {
      Culprit culprit = theirs.culprit();
      if (culprit == null || theirs.contributors().isEmpty()) {
        continue;
      }
      boolean busy = theirs.reason() != null && theirs.reason().kind() == WaitReason.BUSY_DEVICE;
      List<LoadCulprits.Result> results =
          named.findings().stream()
              .filter(
                  ours -> ours.member().equals(theirs.member()) && ours.contributors().isEmpty())
              .filter(ours -> Resource.of(ours) == Resource.of(theirs))
              .map(ours -> new LoadCulprits.Result(ours.cause(), culprit, busy, null, 0))
              .toList();
      named = new LoadCulprits(theirs.member(), results).addTo(named);
    }
    return named;
  }

  /** Returns the doubts that come from the cluster, and not from the sidecar's own state. */
  private List<Doubt> doubts() {
    List<Doubt> doubts = new ArrayList<>();
    for (Doubt doubt : watch == null ? List.<Doubt>of() : watch.doubts()) {
      Finding suspected = doubt.suspected();
      if (suspected != null && Cause.watched().contains(suspected.cause())) {
        doubts.add(new Doubt(Doubt.Kind.UNCONFIRMED, doubt.member(), withUsualSteps(suspected)));
      } else if (doubt.kind() == Doubt.Kind.TESTS_SLOW || doubt.kind() == Doubt.Kind.GROWING) {
        doubts.add(new Doubt(doubt.kind(), doubt.member()));
      }
    }
    return doubts;
  }

  private static Finding withUsualSteps(Finding finding) {
    return finding.withAdvice(Remedies.usual(finding));
  }

  private List<Finding> merge(List<Finding> own) {
    List<Finding> all = new ArrayList<>(own);
    for (Finding theirs : watch == null ? List.<Finding>of() : watch.findings()) {
      if (theirs.severity() == Severity.INFO
          || !Cause.watched().contains(theirs.cause())
          || own.stream().anyMatch(ours -> covers(ours, theirs))) {
        continue;
      }
      Optional<Finding> milder =
          own.stream()
              .filter(
                  ours -> ours.member().equals(theirs.member()) && ours.cause() == theirs.cause())
              .findFirst();
      milder.ifPresent(all::remove);
      all.add(milder.map(ours -> theirs.withAdvice(ours.advice())).orElse(withUsualSteps(theirs)));
    }
    all.sort(Ranked.by(Finding::severity).reversed());
    return all;
  }

  /**
   * The two watches can give one member's delays different names, such as a slow and a stalling
   * disk.
   */
  private static boolean covers(Finding ours, Finding theirs) {
    return ours.member().equals(theirs.member())
        && ours.severity().atLeast(theirs.severity())
        && (ours.cause() == theirs.cause()
            || (ours.cause() == Cause.UNRESPONSIVE && theirs.cause() == Cause.NOT_SERVING)
            || (ours.cause().affectsAllMembers() && theirs.cause().affectsAllMembers()));
  }

  /**
   * Returns a sentence on why the sidecar was not used, or an empty string.
   *
   * @param askedFirst whether it could have spared the check from measuring
   */
  public String note(boolean askedFirst) {
    if (watch != null && watch.status() == Status.UNKNOWN && doubts().isEmpty()) {
      return "This node's sidecar cannot measure the cluster now, so it was not used";
    }
    if (obstacle.isEmpty() || (watch != null && !askedFirst)) {
      return "";
    }
    return "This node's sidecar "
        + obstacle
        + (watch == null ? ", so it was not used" : ", so check measured too");
  }
}
