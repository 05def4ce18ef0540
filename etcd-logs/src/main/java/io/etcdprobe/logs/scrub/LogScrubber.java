package io.etcdprobe.logs.scrub;

import static io.etcdprobe.logs.scrub.RequestScrubber.QUOTED;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.logs.catalog.ErrorEntry.Writer;
import io.etcdprobe.logs.catalog.ForeignText;
import io.etcdprobe.logs.catalog.LogMessage;
import io.etcdprobe.logs.catalog.MessageCatalog;
import io.etcdprobe.logs.catalog.SplitLines;
import java.io.IOException;
import java.io.StringWriter;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Rewrites a log so that it has no keys, values or credentials, and {@code explain} still finds the
 * same events. It keeps only the messages and fields that are known to be safe. Every line stays in
 * its place, so line numbers remain valid. Use one instance per file.
 */
public final class LogScrubber {

  private static final String REMOVED = "(removed)";

  private static final String TIME = "\\d{4}-\\d\\d-\\d\\dT[\\d:.,+Z-]+";

  /** Matches what the journal, syslog, the kubelet, kubectl or Docker puts before a line. */
  private static final Pattern PREFIX =
      Pattern.compile(
          "(?:%s|[A-Z][a-z]{2} +\\d+ [\\d:.]+) [\\w.-]+ (?:[\\w.()-]+\\[\\d+]|etcd|kernel|systemd): "
                  .formatted(TIME)
              + "|(?:\\[pod/\\S+] |[\\w.-]+ +\\| )?(?:%s (?:std(?:out|err) [FP] )?)?"
                  .formatted(TIME));

  private static final Pattern CONSOLE =
      Pattern.compile("(%s\t\\w+\t(?:\\w+\t)?\\S+\\.go:\\d+\t[^\t]*\t?)(.*)".formatted(TIME));

  private static final Pattern CAPNSLOG =
      Pattern.compile(
          "\\d{4}-\\d\\d-\\d\\d [\\d:.]+ (?:\\[\\S+] )?(?<level>[A-Z]) \\| (?<writer>[\\w/]+): ");

  private static final Pattern RAFT =
      Pattern.compile("(?:raft)?\\d{4}/\\d\\d/\\d\\d [\\d:.]+ (?:[A-Z]+: |[a-z]+: )?");

  /** Matches the packages of etcd 3.4 that never handle requests, users or the environment. */
  private static final Pattern SAFE_PACKAGE =
      Pattern.compile(
          "raft|rafthttp|wal|snap|embed|etcdmain|etcdserver/(?:membership|api)|mvcc/backend"
              + "|pkg/(?:osutil|netutil|fileutil)");

  /** Matches a message of etcd 3.4 that quotes a request. The line may be cut off anywhere. */
  private static final Pattern REQUEST =
      Pattern.compile(
          "((?:read-only range |failed to apply )?request )\"(%1$s)\"?(?:( with \\w+ )\"(%1$s)\"?)?( took .*)?"
              .formatted(QUOTED));

  /** Matches the start of the safe lines that are not among etcd's known messages. */
  private static final Pattern OTHER =
      Pattern.compile(
          String.join(
              "|",
              // Raft, and the start of etcd 3.4.
              "\\p{XDigit}{12,16} (?:\\[|became|received|is |no leader|s[etw]|has |cast|failed)",
              "etcd Version: |(?:heartbeat|election) = \\d+ms$| *etcd \\[flags]$",
              // Why etcd 3.4 exits. The journal has neither its level nor its package.
              "(?:open|mkdir|stat) /\\S+: [a-z -]+$|listen tcp \\S+: bind: [a-z ]+$|tls: [A-Za-z"
                  + " ]+$",
              // A stack trace, without the values that Go prints with a panic.
              "goroutine \\d+ \\[[\\w ,]+]:$|\\s+\\S+\\.go:\\d+(?: \\+0x\\w+)?$",
              "[\\w./@-]+\\.[\\w.()*]+\\([\\p{XDigit}x{}?,. ]*\\)$",
              // systemd, the container runtime and the scripts of the Bitnami image.
              "(?:etcd|k3s|rke2-server)\\.service: |exec \\S+: |\\S+ exec user process caused",
              "invalid boolean value ",
              "Error: (?:etcdserver: [a-z :-]+|context deadline exceeded|bad member ID arg .*\"\":"
                  + " invalid syntax.*Hex)$",
              "etcd [\\d:.]+ +(?:ERROR|[A-Z]+ *==> (?:\\*\\* |Stopping etcd|Welcome to|$))"));

  /** Matches the errors of system calls that tell why etcd exited, in the words of Go's library. */
  private static final Pattern SYSTEM_ERROR =
      Pattern.compile(
          "no space left on device|disk quota exceeded|read-only file system|input/output"
              + " error|permission denied|operation not permitted|no such file or directory|file"
              + " too large|too many open files|cannot allocate memory|structure needs cleaning");

  /**
   * Matches a step of a trace. Its fields stand between its name and its duration, and are dropped.
   */
  private static final Pattern STEP =
      Pattern.compile("((?:trace\\[\\d+] )?'[a-z -]+' ).*(\\(duration: [\\w.µ]+\\))");

  private static final Pattern SCRIPT = Pattern.compile("etcd [\\d:.]+ +[A-Z]+ *==> ");
  private static final Pattern COLOR = Pattern.compile("\u001b\\[[0-9;]*m");
  private static final Pattern KLOG =
      Pattern.compile("[IWEF]\\d{4} [\\d:.]+ +\\d+ [\\w.-]+:\\d+] ");
  private static final Pattern K3S_FATAL =
      Pattern.compile("time=\"\\S+\" level=(?:fatal msg=|error msg=\"Shutdown request received: )");

  /**
   * Matches the phrases that show the impact on Kubernetes, which k3s logs together with etcd's own
   * lines. Nothing else is kept of such a line, because it may name any object.
   */
  private static final Pattern IMPACT =
      Pattern.compile(
          "etcdserver: (?:mvcc: database space exceeded|request timed out|leader changed|no"
              + " leader|too many requests|server stopped)|alarm:NOSPACE|not an metav1.Status|rpc"
              + " error: |[Pp]ost-timeout activity|context (?:deadline"
              + " exceeded|canceled)|connection refused|Trace\\[\\d+]:"
              + " \"[A-Z][a-z]+\"|url:|\\(total time: [\\d.]+m?s\\)|[Ll]eaderelection"
              + " lost|[Ff]ailed to (?:renew|update) (?:lease|lock)|has been"
              + " modified|[Ss]uccessfully acquired lease|[Ee]rror retrieving (?:resource|lease)"
              + " lock|is"
              + " forbidden|kube-controller-manager|kube-scheduler|cloud-controller-manager");

  private final RequestScrubber requests = new RequestScrubber();

  private final SplitLines splits = new SplitLines();

  /** Returns the safe part of the next line, which has no line break. */
  public String scrub(String line) {
    String whole = line.startsWith("{\"log\":\"") ? fromDocker(line) : line;
    Matcher matcher = PREFIX.matcher(whole);
    String prefix = matcher.lookingAt() ? matcher.group() : "";
    boolean rest = splits.isRest(whole);
    return prefix + (rest ? REMOVED : body(whole.substring(prefix.length()).stripTrailing()));
  }

  /** Converts a line of Docker's json-file driver to the format of other container runtimes. */
  private static String fromDocker(String line) {
    try {
      JsonNode record = Json.mapper().readTree(line);
      String text = record.path("log").asText();
      return record.path("time").asText()
          + (text.endsWith("\n") ? " stderr F " : " stderr P ")
          + text.lines().findFirst().orElse("");
    } catch (IOException damaged) {
      return REMOVED;
    }
  }

  private String body(String body) {
    if (body.startsWith("{\"level\":\"")) {
      return fields(body);
    }
    Matcher console = CONSOLE.matcher(body);
    if (console.matches()) {
      return SafeText.text(console.group(1)) + fields(console.group(2));
    }
    Matcher capnslog = CAPNSLOG.matcher(body);
    if (capnslog.lookingAt()) {
      boolean safe =
          SAFE_PACKAGE.matcher(capnslog.group("writer")).matches()
              || capnslog.group("level").equals("C");
      return capnslog.group() + message(body.substring(capnslog.end()), safe);
    }
    Matcher raft = RAFT.matcher(body);
    return raft.lookingAt()
        ? raft.group() + message(body.substring(raft.end()), body.startsWith("raft"))
        : message(COLOR.matcher(body).replaceAll(""), false);
  }

  private String message(String message, boolean safe) {
    Matcher request = REQUEST.matcher(message);
    if (request.lookingAt()) {
      return request.group(1)
          + quoted(request.group(2))
          + (request.group(3) == null ? "" : request.group(3) + quoted(request.group(4)))
          + (request.group(5) == null ? "" : SafeText.text(request.group(5)));
    }
    if (safe
        || message.isEmpty()
        || MessageCatalog.identifiesEtcd(message)
        || OTHER.matcher(message).lookingAt()
        || (K3S_FATAL.matcher(message).lookingAt()
            && MessageCatalog.contains(Writer.K3S, message))) {
      return SafeText.text(message);
    }
    LogMessage known = MessageCatalog.find(message);
    if (known != null && !known.parts().getFirst().isEmpty()) {
      Matcher error = SYSTEM_ERROR.matcher(message);
      return known.kind() == LogMessage.Kind.EXIT && error.find()
          ? known.text() + ": " + error.group()
          : known.text();
    }
    Matcher script = SCRIPT.matcher(message);
    Matcher klog = KLOG.matcher(message);
    return (script.lookingAt() ? script.group() : klog.lookingAt() ? klog.group() : "")
        + REMOVED
        + IMPACT
            .matcher(ForeignText.withoutCaller(message))
            .results()
            .map(found -> " " + found.group())
            .collect(Collectors.joining());
  }

  /** Scrubs a request that Go's %q has quoted. */
  private String quoted(String request) {
    String plain = request.replaceAll("\\\\([\"\\\\])", "$1");
    return '"' + requests.scrub(plain).replace("\"", "\\\"") + '"';
  }

  /** Scrubs zap's JSON object. If it is cut off, the complete fields are kept. */
  private String fields(String object) {
    StringWriter text = new StringWriter();
    try (JsonParser in = Json.mapper().createParser(object);
        JsonGenerator out = Json.mapper().createGenerator(text)) {
      if (in.nextToken() == JsonToken.START_OBJECT) {
        out.writeStartObject();
        for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
          field(name, in, out);
        }
      }
    } catch (IOException cutOff) {
      // Closing the generator has ended the object.
    }
    return text.toString();
  }

  private void field(String name, JsonParser in, JsonGenerator out) throws IOException {
    JsonToken token = in.nextToken();
    if (token == JsonToken.VALUE_STRING && name.equals("detail")) {
      out.writeStringField(
          name, ForeignText.isOneKey(in.getText()) ? ForeignText.ONE_KEY : SafeText.HIDDEN);
    } else if (token == JsonToken.START_ARRAY && name.equals("steps")) {
      JsonNode steps = in.readValueAsTree();
      out.writeArrayFieldStart(name);
      for (JsonNode each : steps) {
        Matcher step = STEP.matcher(each.asText());
        out.writeString(step.matches() ? step.group(1) + step.group(2) : SafeText.HIDDEN);
      }
      out.writeEndArray();
    } else if (token == JsonToken.VALUE_STRING) {
      boolean request = name.equals("request") || name.equals("response");
      String value = in.getText();
      out.writeStringField(name, request ? requests.scrub(value) : SafeText.value(name, value));
    } else if (token != null && token.isScalarValue()) {
      out.writeFieldName(name);
      out.writeRawValue(in.getText());
    } else if (token == JsonToken.START_ARRAY && SafeText.isSafe(name)) {
      JsonNode list = in.readValueAsTree();
      out.writeArrayFieldStart(name);
      for (JsonNode each : list) {
        out.writeString(each.isTextual() ? SafeText.text(each.asText()) : SafeText.HIDDEN);
      }
      out.writeEndArray();
    } else {
      in.skipChildren();
      out.writeStringField(name, SafeText.HIDDEN);
    }
  }
}
