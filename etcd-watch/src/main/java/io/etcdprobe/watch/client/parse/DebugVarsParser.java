package io.etcdprobe.watch.client.parse;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import io.etcdprobe.core.watch.member.FlagsReading;
import io.etcdprobe.core.watch.member.RaftReading;
import io.etcdprobe.core.watch.member.ReadError.Kind;
import io.etcdprobe.watch.client.parse.JsonSource.UnexpectedException;
import io.etcdprobe.watch.client.start.StartSettings;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@code raft.status} and {@code cmdline} from {@code /debug/vars}, the page of Go's expvar
 * package. It skips the page's other variables (memory statistics).
 *
 * <p>A parser remembers the command line, which stays the same during the life of a process. So
 * each member needs a parser of its own. Any thread may use it.
 */
public final class DebugVarsParser {

  /** A member's page has about 5 KB. */
  static final long MAX_BYTES = 1L << 20;

  /**
   * A limit for the members in a cluster and for the arguments on a command line. No etcd comes
   * near it.
   */
  private static final int MAX_ENTRIES = 1000;

  /** What etcd writes in place of a member's identifier when its raft has ended. */
  private static final String NOBODY = "0";

  private static final String RAFT_STATUS = "raft.status";
  private static final String COMMAND_LINE = "cmdline";
  private static final Set<String> WANTED = Set.of(RAFT_STATUS, COMMAND_LINE);

  /** A command line as the page wrote it, and what was parsed from it. */
  private static final class CommandLine {

    static final CommandLine NONE = new CommandLine(new byte[0], List.of());

    final byte[] text;
    final FlagsReading start;

    CommandLine(byte[] text, List<String> arguments) {
      this.text = text;
      this.start = StartSettings.of(arguments).reading();
    }
  }

  private volatile CommandLine known = CommandLine.NONE;

  /** Remembers nothing yet. */
  public DebugVarsParser() {}

  /**
   * Reads one page to its end.
   *
   * @throws SourceException if it is not etcd's, breaks the format or exceeds its limits
   * @throws IOException if the stream fails
   */
  public RaftReading parse(InputStream in) throws SourceException, IOException {
    try {
      return page(new BoundedInput(in, MAX_BYTES).readAllBytes());
    } catch (BoundedInput.ExceededException tooLong) {
      throw new SourceException(
          Kind.TOO_LARGE, "/debug/vars does not end within 1 MiB; etcd's has far less", tooLong);
    } catch (JsonProcessingException | UnexpectedException malformed) {
      throw new SourceException(
          Kind.GARBAGE, "/debug/vars is not the JSON that etcd sends", malformed);
    }
  }

  private RaftReading page(byte[] page) throws SourceException, IOException {
    if (!JsonMembers.looksLikeOne(page)) {
      throw new SourceException(
          Kind.NOT_ETCD, "/debug/vars is not JSON: the server there is not etcd", null);
    }
    JsonMembers members = JsonMembers.of(page, WANTED);
    CommandLine started = started(members);
    try (JsonParser json = members.open(RAFT_STATUS)) {
      if (json == null) {
        throw new SourceException(
            Kind.NOT_ETCD,
            "/debug/vars comes from a Go program that is not etcd: it has no raft.status");
      }
      json.nextToken();
      Map<String, @Nullable Object> raft = JsonTree.read(json);
      JsonSource.end(json);
      if (NOBODY.equals(raft.get("id"))) {
        // On a connection from before, a member that is ending still answers, with zeros.
        throw new SourceException(Kind.UNAVAILABLE, "the member is ending");
      }
      return new RaftReading(
          word(raft.get("id")),
          whole(raft.get("term")),
          whole(raft.get("commit")),
          whole(raft.get("applied")),
          word(raft.get("lead")),
          word(raft.get("raftState")),
          matches(raft.get("progress")),
          started.start.timing(),
          started.start.unsafe(),
          started.start.walDir(),
          null);
    }
  }

  private CommandLine started(JsonMembers members) throws IOException {
    CommandLine last = known;
    if (!members.isWritten(COMMAND_LINE, last.text)) {
      last = new CommandLine(members.written(COMMAND_LINE), commandLine(members));
      known = last;
    }
    return last;
  }

  private static List<String> commandLine(JsonMembers members) throws IOException {
    try (JsonParser json = members.open(COMMAND_LINE)) {
      if (json == null) {
        return List.of();
      }
      json.nextToken();
      List<String> strings = new ArrayList<>();
      for (Object argument : typed(List.class, JsonTree.value(json))) {
        strings.add(typed(String.class, argument));
      }
      JsonSource.end(json);
      requireFew(strings.size());
      return strings;
    }
  }

  /**
   * The last index that each member is known to have. The other fields only have to be well-formed.
   */
  private static Map<String, Long> matches(@Nullable Object progress) throws UnexpectedException {
    Map<String, Long> matches = new HashMap<>();
    if (progress != null) {
      for (Map.Entry<?, ?> member : ((Map<?, ?>) typed(Map.class, progress)).entrySet()) {
        Map<?, ?> fields = typed(Map.class, member.getValue());
        whole(fields.get("next"));
        word(fields.get("state"));
        matches.put(word(member.getKey()), whole(fields.get("match")));
      }
    }
    requireFew(matches.size());
    return matches;
  }

  private static void requireFew(int entries) throws UnexpectedException {
    if (entries > MAX_ENTRIES) {
      throw new UnexpectedException();
    }
  }

  private static <T> T typed(Class<T> type, @Nullable Object value) throws UnexpectedException {
    if (!type.isInstance(value)) {
      throw new UnexpectedException();
    }
    return type.cast(value);
  }

  private static long whole(@Nullable Object value) throws UnexpectedException {
    return typed(Long.class, value);
  }

  /** An id or a state, which findings show: only letters and digits are allowed. */
  private static String word(@Nullable Object value) throws UnexpectedException {
    String text = typed(String.class, value);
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
