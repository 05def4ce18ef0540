package io.etcdprobe.watch.client.parse;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.etcdprobe.core.member.FlagsReading;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadError.Kind;
import io.etcdprobe.watch.client.parse.JsonSource.UnexpectedException;
import io.etcdprobe.watch.client.start.StartSettings;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Parses {@code raft.status} and {@code cmdline} from {@code /debug/vars}, which Go's expvar
 * package serves. Other variables, such as memory statistics, are skipped.
 *
 * <p>The parser caches the command line, which does not change while a process runs, so each member
 * needs its own parser. This class is thread-safe.
 */
public final class DebugVarsParser {

  /** The response size limit. A real member sends about 5 KB. */
  static final long MAX_BYTES = 1L << 20;

  /**
   * The maximum number of cluster members or command-line arguments. It is far more than any real
   * etcd cluster has.
   */
  private static final int MAX_ENTRIES = 1000;

  /** The member ID that etcd reports after its Raft node has stopped. */
  private static final String STOPPED_ID = "0";

  /** A command line and the settings that were parsed from it. */
  private record CommandLine(List<String> arguments, FlagsReading flags) {

    static final CommandLine NONE = new CommandLine(List.of());

    CommandLine(List<String> arguments) {
      this(arguments, StartSettings.of(arguments).reading());
    }
  }

  /**
   * Holds the fields of {@code raft.status}: text fields in {@code words} and numeric fields in
   * {@code numbers}. {@code matches} maps each member to the last log index that the member is
   * known to have.
   */
  private record RaftStatus(
      Map<String, String> words, Map<String, Long> numbers, Map<String, Long> matches) {}

  private volatile CommandLine known = CommandLine.NONE;

  /** Creates a parser with no cached command line. */
  public DebugVarsParser() {}

  /** Returns the command line in the latest valid response, or an empty list. */
  public List<String> commandLine() {
    return List.copyOf(known.arguments);
  }

  /**
   * Reads and parses a complete {@code /debug/vars} response.
   *
   * @throws SourceException if the response is not from etcd, is malformed or is too large
   * @throws IOException if reading the stream fails
   */
  public RaftReading parse(InputStream in) throws SourceException, IOException {
    try {
      return page(BoundedInput.of(in, MAX_BYTES).readAllBytes());
    } catch (BoundedInput.ExceededException tooLong) {
      throw new SourceException(
          Kind.TOO_LARGE, "/debug/vars is over 1 MiB, which is too large for etcd", tooLong);
    } catch (JsonProcessingException | UnexpectedException malformed) {
      throw new SourceException(
          Kind.GARBAGE, "/debug/vars is not the JSON that etcd sends", malformed);
    }
  }

  private RaftReading page(byte[] page) throws SourceException, IOException {
    if (!startsWithBrace(page)) {
      throw new SourceException(
          Kind.NOT_ETCD, "/debug/vars is not JSON, so this server is not etcd", null);
    }
    List<String> arguments = List.of();
    RaftStatus raft = null;
    try (JsonParser json = JsonSource.of(page, 0, page.length)) {
      json.nextToken();
      while (JsonSource.nextField(json)) {
        switch (json.currentName()) {
          case "cmdline" -> arguments = arguments(json);
          case "raft.status" -> raft = raftStatus(json);
          default -> json.skipChildren();
        }
      }
      JsonSource.end(json);
    }
    if (raft == null) {
      throw new SourceException(
          Kind.NOT_ETCD,
          "/debug/vars comes from a Go program that is not etcd: it has no raft.status");
    }
    if (STOPPED_ID.equals(raft.words.get("id"))) {
      // A member that is shutting down still responds on an open connection, but all values are
      // zero.
      throw new SourceException(Kind.UNAVAILABLE, "the member is shutting down");
    }
    FlagsReading flags = flags(arguments);
    return new RaftReading(
        word(raft.words.get("id")),
        required(raft.numbers.get("term")),
        required(raft.numbers.get("commit")),
        required(raft.numbers.get("applied")),
        word(raft.words.get("lead")),
        word(raft.words.get("raftState")),
        raft.matches,
        flags.timing(),
        flags.unsafe(),
        flags.walDir(),
        null,
        raft.words.containsKey("vote") ? word(raft.words.get("vote")) : "");
  }

  private static boolean startsWithBrace(byte[] page) {
    for (byte each : page) {
      if (!Character.isWhitespace(each)) {
        return each == '{';
      }
    }
    return false;
  }

  private FlagsReading flags(List<String> arguments) {
    CommandLine last = known;
    if (!last.arguments.equals(arguments)) {
      last = new CommandLine(arguments);
      known = last;
    }
    return last.flags;
  }

  private static List<String> arguments(JsonParser json) throws IOException {
    JsonSource.require(json, JsonToken.START_ARRAY);
    List<String> arguments = new ArrayList<>();
    while (json.nextToken() != JsonToken.END_ARRAY) {
      arguments.add(JsonSource.string(json));
      requireWithinLimit(arguments.size());
    }
    return arguments;
  }

  private static RaftStatus raftStatus(JsonParser json) throws IOException {
    JsonSource.require(json, JsonToken.START_OBJECT);
    RaftStatus raft = new RaftStatus(new HashMap<>(), new HashMap<>(), new HashMap<>());
    while (JsonSource.nextField(json)) {
      String name = json.currentName();
      switch (name) {
        case "id", "vote", "lead", "raftState" -> raft.words.put(name, JsonSource.string(json));
        case "term", "commit", "applied" -> raft.numbers.put(name, JsonSource.integer(json));
        case "progress" -> progress(json, raft.matches);
        default -> json.skipChildren();
      }
    }
    return raft;
  }

  private static void progress(JsonParser json, Map<String, Long> matches) throws IOException {
    if (json.hasToken(JsonToken.VALUE_NULL)) {
      return;
    }
    JsonSource.require(json, JsonToken.START_OBJECT);
    while (JsonSource.nextField(json)) {
      matches.put(word(json.currentName()), match(json));
      requireWithinLimit(matches.size());
    }
  }

  /**
   * Returns a member's {@code match} index, which is the last log index that the member is known to
   * have. The other fields of the JSON object are ignored, but they must be valid JSON.
   */
  private static long match(JsonParser json) throws IOException {
    JsonSource.require(json, JsonToken.START_OBJECT);
    Long match = null;
    while (JsonSource.nextField(json)) {
      switch (json.currentName()) {
        case "match" -> match = JsonSource.integer(json);
        case "next" -> JsonSource.integer(json);
        case "state" -> word(JsonSource.string(json));
        default -> json.skipChildren();
      }
    }
    return required(match);
  }

  private static void requireWithinLimit(int entries) throws UnexpectedException {
    if (entries > MAX_ENTRIES) {
      throw new UnexpectedException();
    }
  }

  private static <T> T required(@Nullable T value) throws UnexpectedException {
    if (value == null) {
      throw new UnexpectedException();
    }
    return value;
  }

  /**
   * Returns an ID or a raft state name after validating it. Only letters and digits are allowed,
   * because the value is shown to users in problem reports.
   */
  private static String word(@Nullable String value) throws UnexpectedException {
    String text = required(value);
    if (!isWord(text)) {
      throw new UnexpectedException();
    }
    return text;
  }

  private static boolean isWord(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c >= 128 || !Character.isLetterOrDigit(c)) {
        return false;
      }
    }
    return !text.isEmpty() && text.length() <= 64;
  }
}
