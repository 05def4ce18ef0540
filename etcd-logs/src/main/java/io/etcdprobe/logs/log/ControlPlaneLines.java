package io.etcdprobe.logs.log;

import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.Event.Origin;
import io.etcdprobe.core.incident.event.EventStore;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.LineOrder;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.incident.evidence.ClientLogError;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads failed requests and lost leader election leases from the logs of kube-apiserver,
 * kube-controller-manager and kube-scheduler. The resulting events are about these components, not
 * about an etcd member.
 */
final class ControlPlaneLines {

  private static final String API_SERVER = "kube-apiserver";

  /** Logged for a response with status 500 (k8s.io/apiserver, responsewriters/status.go). */
  private static final String INTERNAL_ERROR = "not an metav1.Status";

  /**
   * Marks the line that the API server logs when a request times out (k8s.io/apiserver,
   * filters/timeout.go). Other lines about the same timeout are ignored.
   */
  private static final String TIMEOUT_FILTER = " timeout.go:";

  private static final String POST_TIMEOUT = "ost-timeout activity";
  private static final String TRACE = "(total time: ";
  private static final String ETCD_ERROR = "etcdserver: ";
  private static final String GRPC_ERROR = "rpc error: ";
  private static final String RETRY = "retrying of unary invoker failed";

  /**
   * Failed calls to these two etcd services are ignored. The API server uses status calls only for
   * metrics, and membership calls come from installers.
   */
  private static final String MAINTENANCE = "etcdserverpb.Maintenance/";

  private static final String MEMBERSHIP = "etcdserverpb.Cluster/";

  /**
   * Matches client-go's file name leaderelection.go and the message "Leaderelection lost". The
   * first letter is left out because its case differs.
   */
  private static final String LEADER_ELECTION = "eaderelection";

  /**
   * Errors that indicate a problem in etcd, most specific first. The first pattern has the errors
   * in etcd's rpctypes/error.go that a valid read or write can get, and the last has their gRPC
   * codes.
   */
  private static final List<Pattern> REASONS =
      List.of(
          Pattern.compile(
              "etcdserver: (?:request timed out|leader changed|no leader|too many requests|server"
                  + " stopped|mvcc: database space exceeded|mvcc: required revision is a future"
                  + " revision|corrupt cluster|not capable|rpc not supported for learner)|raft"
                  + " proposal dropped"),
          Pattern.compile(
              "connection refused|no route to host|i/o timeout|authentication handshake failed"
                  + "|connection reset by peer|keepalive ping failed|error reading from server:"
                  + " EOF"),
          Pattern.compile(
              "context deadline exceeded|Read timed out|Connection refused|no such host|[Nn]etwork"
                  + " is unreachable"),
          Pattern.compile("code = (?:Unavailable|DataLoss|DeadlineExceeded)"));

  /**
   * Matches only the outermost trace of a request, which is the trace with the URL. Nested traces
   * must not match, or the request would be counted twice.
   */
  private static final Pattern REQUEST_TRACE =
      Pattern.compile("Trace\\[\\d+]: \"(?:Get|List|Create|Update|Patch|Delete)(?:\" .*url:| /)");

  /** Matches etcd and Patroni's word for it, but not the name of a pod, a unit or a file. */
  private static final Pattern NAMES_ETCD =
      Pattern.compile("(?<![-/=])[Ee]tcd(?![-/]|\\.service)|\\bDCS\\b");

  private static final Pattern ENTRY = Pattern.compile(".{0,30}?\\d:\\d\\d:\\d");
  private static final Pattern FAILURE = Pattern.compile("(?i)err|exception|fail|fatal|warn");
  private static final Pattern UNAVAILABLE =
      Pattern.compile(
          "(?i)timed out|timeout(?:error|exception)|(?:connection|i/o|request) timeout|deadline"
              + " ?exceeded|unavailable|unreachable|connection refused|no"
              + " healthy|disconnected|(?:lease|session|connection) (?:lost|expired)|error"
              + " communicating");

  private static final Pattern CONTROLLER =
      Pattern.compile("kube-controller-manager|kube-scheduler|cloud-controller-manager");

  private static final Pattern LEASE_LOST = Pattern.compile("[Ff]ailed to renew lease");
  private static final Pattern LEASE_ACQUIRED = Pattern.compile("[Ss]uccessfully acquired lease");
  private static final Pattern LEASE_REQUEST_FAILED =
      Pattern.compile(
          "Failed to update (?:lock|lease)|[Ee]rror retrieving (?:resource|lease) lock");

  /**
   * Matches harmless lease errors, caused by a shutdown, by two controllers competing for the
   * lease, or by missing permissions in a new cluster.
   */
  private static final Pattern HARMLESS =
      Pattern.compile("context canceled|has been modified|is forbidden");

  /** A controller exits within this time after it logs that it failed to renew its lease. */
  private static final long EXIT_NANOS = 30_000_000_000L;

  private static final double YEAR_NANOS = 365.25 * 86_400e9;
  private static final int MAX_REMEMBERED_LINES = 50_000;

  private static final int LONGEST_LINE = 4_000;

  private record LineEvent(Event event, boolean yearKnown) {}

  private final EventStore dated = new EventStore();
  private final EventStore yearless = new EventStore();

  /**
   * Holds the first events that were read, in order to remove duplicates. Support bundles often
   * contain the same log twice. The key is a hash of the log line, including its timestamp. The
   * events move to the event stores after all logs are read.
   */
  private final Map<Integer, LineEvent> remembered = new LinkedHashMap<>();

  /** Whether this file has a line that only an API server writes. */
  private boolean apiServer;

  /** The time of the last lost lease in this file, in nanoseconds since the epoch. */
  private long lostNanos;

  private LogFile file;
  private @Nullable ZoneOffset offset;
  private String line = "";
  private String previous = "";
  private String header = "";
  private long number;
  private long untimed;

  ControlPlaneLines(LogFile first) {
    this.file = first;
  }

  /** Returns the number of clients' errors that have no readable time, apart from etcdctl's. */
  long untimed() {
    return untimed;
  }

  /** Starts a file. */
  void file(LogFile next) {
    file = next;
    offset = KubernetesLine.offset(next.head());
    apiServer = false;
    lostNanos = 0;
    line = "";
    header = "";
  }

  /**
   * Reads a line that etcd did not write.
   *
   * @param program the program that wrote the file or its current section
   */
  void read(String text, Program program, long lineNumber) {
    if (program == Program.OTHER || program == Program.KERNEL) {
      return;
    }
    previous = line;
    // The start of an entry has its time, and a stack trace may follow.
    header = ENTRY.matcher(line).lookingAt() ? line : header;
    line = ClientLogError.withoutCanceled(text.substring(0, Math.min(text.length(), LONGEST_LINE)));
    number = lineNumber;
    if (line.contains(LEADER_ELECTION)) {
      lease();
    } else if (program == Program.API_SERVER || program == Program.UNKNOWN) {
      request(program == Program.API_SERVER || apiServer);
    }
  }

  /**
   * Returns all events in chronological order. Some timestamps have no year. For those, the year is
   * chosen so that the event is closest to the other logs and metrics. All logs of an old support
   * bundle therefore end up in the same year.
   *
   * @param members the members whose logs or metrics were read
   */
  List<Event> events(List<MemberCoverage> members) {
    remembered.values().forEach(this::store);
    remembered.clear();
    List<Event> events = new ArrayList<>(dated.events());
    Optional<Long> known =
        Stream.concat(members.stream().map(MemberCoverage::time), events.stream().map(Event::time))
            .map(TimeRange::toNanos)
            .filter(nanos -> !LineOrder.is(nanos))
            .max(Comparator.naturalOrder());
    for (Event event : yearless.events()) {
      events.add(known.map(nanos -> inYearOf(nanos, event)).orElse(event));
    }
    events.sort(Comparator.comparingLong(Event::fromNanos));
    return events;
  }

  private static Event inYearOf(long nanos, Event event) {
    OffsetDateTime guessed = Instant.EPOCH.plusNanos(event.fromNanos()).atOffset(ZoneOffset.UTC);
    long years = Math.round((nanos - event.fromNanos()) / YEAR_NANOS);
    long shift = Duration.between(guessed, guessed.plusYears(years)).toNanos();
    return new Event(
        event.type(),
        event.member(),
        event.about(),
        new TimeRange(event.fromNanos() + shift, event.toNanos() + shift),
        event.count(),
        event.durationNanos(),
        event.origin(),
        event.requests());
  }

  /**
   * Reads a line about an API request.
   *
   * @param known true if the log definitely comes from an API server. If false, general etcd errors
   *     count as those of any etcd client.
   */
  private void request(boolean known) {
    if (line.contains(TRACE)) {
      trace();
    } else if (line.contains(TIMEOUT_FILTER) && line.contains(POST_TIMEOUT)) {
      add(EventType.API_REQUEST_TIMED_OUT, API_SERVER, null, Double.NaN);
    } else if (line.contains(INTERNAL_ERROR)) {
      apiServer = true;
      if (line.contains(ETCD_ERROR) || line.contains(GRPC_ERROR)) {
        error(EventType.API_REQUEST_FAILED);
      }
    } else if (known && line.contains(RETRY)) {
      if (!line.contains(MAINTENANCE) && !line.contains(MEMBERSHIP)) {
        error(EventType.API_ETCD_ERROR);
      }
    } else if (known && line.contains(ETCD_ERROR)) {
      error(EventType.API_ETCD_ERROR);
    } else if (!known
        && (line.contains(ETCD_ERROR)
            || ClientLogError.namesEndpoint(line)
            || line.contains("etcd status: "))) {
      clientError(true);
    } else if (!known
        && (line.contains("tcd") || line.contains("DCS"))
        && NAMES_ETCD.matcher(line).find()) {
      clientError(false);
    }
  }

  /**
   * Reads the error of any client. Each library has its own words, so the general ones count too.
   *
   * @param certain whether the line has etcd's address or one of its responses
   */
  private void clientError(boolean certain) {
    if (certain && error(EventType.CLIENT_ERROR)) {
      return;
    }
    // A stack trace names the library below the error.
    String entry = line.startsWith(" ") || line.startsWith("\t") ? previous + line : line;
    Matcher reason = UNAVAILABLE.matcher(entry);
    if (reason.find() && FAILURE.matcher(entry).find()) {
      add(EventType.CLIENT_ERROR, "a client", reason.group(), Double.NaN);
    }
  }

  private boolean error(EventType type) {

    for (Pattern reason : REASONS) {
      Matcher found = reason.matcher(line);
      if (found.find()) {
        add(
            type,
            type == EventType.CLIENT_ERROR ? "a client" : API_SERVER,
            found.group(),
            Double.NaN);
        return true;
      }
    }
    return false;
  }

  private void trace() {
    double seconds = GoDuration.seconds(line.substring(line.indexOf(TRACE) + TRACE.length()));
    if (seconds >= Event.NOTICEABLE_SECONDS && REQUEST_TRACE.matcher(line).find()) {
      add(EventType.API_REQUEST_SLOW, API_SERVER, null, seconds);
    } else if (seconds >= Event.NOTICEABLE_SECONDS
        && line.contains(" etcd3\"")
        && !line.contains("\"List")) {
      add(EventType.API_REQUEST_SLOW, API_SERVER, "in its storage layer", seconds);
    }
  }

  private void lease() {

    if (HARMLESS.matcher(line).find()) {
      return;
    }
    // Look for the controller's name in both the line and the file name. Many lines don't name
    // their lease, and Kubernetes operators log the same messages as the controllers.
    Matcher name = CONTROLLER.matcher(line + " " + file.source());
    String controller = name.find() ? name.group() : null;
    if (line.contains("eaderelection lost")) {
      exit(controller);
    } else if (controller != null) {
      renewal(controller);
    }
  }

  private void renewal(String controller) {
    if (LEASE_LOST.matcher(line).find()) {
      add(EventType.LEASE_LOST, controller, null, Double.NaN);
    } else if (LEASE_REQUEST_FAILED.matcher(line).find()) {
      add(EventType.LEASE_REQUEST_FAILED, controller, null, Double.NaN);
    } else if (LEASE_ACQUIRED.matcher(line).find()) {
      add(EventType.LEASE_ACQUIRED, controller, null, Double.NaN);
    }
  }

  /**
   * Records a lost lease for the message "leaderelection lost", which a controller logs when it
   * exits. Does nothing if the loss was already recorded from a "failed to renew lease" line just
   * before.
   */
  private void exit(@Nullable String controller) {
    KubernetesLine time = KubernetesLine.of(line, file.times(), offset);
    if (time == null || Math.abs(time.nanos() - lostNanos) <= EXIT_NANOS) {
      return;
    }
    if (controller != null) {
      add(EventType.LEASE_LOST, controller, null, Double.NaN);
    } else if (line.contains(" controllermanager.go:")) {
      add(EventType.LEASE_LOST, "kube-controller-manager", null, Double.NaN);
    }
  }

  private void add(EventType type, String component, @Nullable String reason, double seconds) {
    KubernetesLine time = KubernetesLine.of(line, file.times(), offset);
    if (time == null) {
      Timestamp any = type == EventType.CLIENT_ERROR ? file.time(line) : null;
      // An exception follows the line that has its time.
      any = any == null && type == EventType.CLIENT_ERROR ? file.time(header) : any;
      if (any == null) {
        untimed += type == EventType.CLIENT_ERROR && !line.startsWith("Error: ") ? 1 : 0;
        return;
      }
      time = new KubernetesLine(any.nanos(), any.zoned(), any.nanos() + line);
    }
    long at = time.nanos();
    if (type == EventType.LEASE_LOST) {
      lostNanos = at;
    }
    if (file.inTimeRange(at)) {
      Origin origin = new Origin(file.source(), number, null, reason);
      Event event = Event.of(type, component, "", at, at, 1, seconds, seconds, origin);
      LineEvent added = new LineEvent(event, time.yearKnown());
      if (remembered.size() < MAX_REMEMBERED_LINES) {
        remembered.putIfAbsent(time.message().hashCode(), added);
      } else if (!remembered.containsKey(time.message().hashCode())) {
        store(added);
      }
    }
  }

  private void store(LineEvent added) {
    (added.yearKnown ? dated : yearless).add(added.event);
  }
}
