package io.etcdprobe.watch.client.parse;

import io.etcdprobe.core.member.ReadError.Kind;
import io.etcdprobe.watch.client.parse.SampleLine.MalformedException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Parses one metrics page line by line for a {@link MetricsParser}. It fully parses only the metric
 * families that the caller asked for, which are called "wanted". On all other lines, it reads only
 * the metric name.
 */
final class MetricsPageReader {

  /**
   * The prefix of etcd's metric names. It does not prove that a page is from etcd, because a
   * Kubernetes API server also uses it.
   */
  private static final String ETCD = "etcd_";

  /** A metric prefix that every etcd server uses and no other program does. */
  private static final String ETCD_SERVER = "etcd_server_";

  /** The number of decimal digits that a double represents exactly. */
  private static final int EXACT_DIGITS = 15;

  private static final String TYPE = "TYPE";

  private static final String TRUNCATED = "is incomplete: the page was truncated";

  private final LineReader lines;
  private final SeriesCache known;
  private final FamilyNames wanted;
  private final Set<String> sparse;
  private final PageBuilder builder = new PageBuilder();
  // The read position in the current line, and the hash of the metric name and labels read so far.
  private int end;
  private int hash;
  // What is known about the previous metric name: its bytes, its hash, and its family (null if the
  // caller did not ask for that family). nameSparse is true if the family's zero values are
  // skipped.
  private final byte[] name = new byte[128];
  private int nameLength;
  private int nameHash;
  private @Nullable String nameFamily;
  private boolean nameSparse;

  private boolean resemblesEtcd;
  private boolean isEtcd;
  private @Nullable SourceException firstOdd;

  /**
   * Creates a reader for one page.
   *
   * @param known the cached series from earlier pages
   * @param sparse the metric families in which almost all values are 0. In these families, a series
   *     is skipped if it has labels and its value is 0.
   */
  MetricsPageReader(InputStream in, SeriesCache known, FamilyNames wanted, Set<String> sparse) {
    this.lines = new LineReader(in);
    this.known = known;
    this.wanted = wanted;
    this.sparse = sparse;
  }

  MetricsPage page() throws SourceException, IOException {
    while (lines.next()) {
      try {
        line();
      } catch (MalformedException malformed) {
        throw unreadable(malformed);
      }
    }
    if (isEtcd) {
      return builder.build();
    }
    if (firstOdd != null && !resemblesEtcd) {
      throw firstOdd;
    }
    throw new SourceException(
        Kind.NOT_ETCD,
        resemblesEtcd
            ? "the metrics come from a program that uses etcd, not from etcd itself"
            : "the metrics are not etcd's: none begins with etcd_server_");
  }

  private void line() throws MalformedException, SourceException {
    byte[] bytes = lines.bytes();
    int start = afterBlanks(0);
    if (start == lines.length()) {
      return;
    }
    if (bytes[start] == '#') {
      comment(start);
      return;
    }
    boolean understood = bytes[start] != '{' && name(start);
    String family = understood ? nameFamily : null;
    if (understood && !isEtcd) {
      resemblesEtcd |= startsWith(start, ETCD);
      isEtcd = startsWith(start, family == null ? ETCD_SERVER : ETCD);
    }
    if (!lines.terminated()) {
      throw new MalformedException(TRUNCATED);
    }
    if (!understood) {
      other(start);
    } else if (family != null && !(nameSparse && isLabelledZero())) {
      whole(family);
      sample(family, start);
    }
  }

  /**
   * Handles a line that does not start with a plain metric name (letters, digits, underscores and
   * colons).
   */
  private void other(int start) throws MalformedException, SourceException {
    byte[] bytes = lines.bytes();
    String family =
        bytes[start] == '{' ? QuotedNames.family(bytes, start, lines.length(), wanted) : null;
    if (family == null) {
      firstOdd =
          firstOdd == null
              ? unreadable(new MalformedException("is neither a comment nor a sample"))
              : firstOdd;
      return;
    }
    whole(family);
    SampleLine sample = SampleLine.parse(text(start, lines.length()));
    String named = wanted.of(sample.name());
    if (named == null) {
      return;
    }
    resemblesEtcd |= named.startsWith(ETCD);
    isEtcd |= named.startsWith(ETCD);
    boolean zero = sample.value() == 0 && !sample.labels().isEmpty();
    if (!(zero && sparse.contains(named))) {
      builder.add(Series.of(named, sample), sample.value());
    }
  }

  /**
   * Throws if the current line was too long to read completely. Call this method only for lines of
   * a metric that the parser was asked for.
   */
  private void whole(String family) throws SourceException {
    if (lines.truncated()) {
      throw new SourceException(
          Kind.TOO_LARGE,
          "line %d of the metrics page, of %s, is over 64 KiB, which is too long for etcd"
              .formatted(lines.number(), family));
    }
  }

  /**
   * Reads a metric name and sets {@link #nameFamily}. Returns false if the line does not start with
   * a valid name.
   *
   * @throws MalformedException if the line starts with the name of a requested metric, followed by
   *     an invalid character or by nothing
   */
  private boolean name(int start) throws MalformedException {
    byte[] bytes = lines.bytes();
    int length = lines.length();
    if (sameName(bytes, start, length)) {
      end = start + nameLength;
      hash = nameHash;
      return true;
    }
    int at = start;
    int hashed = 0;
    int part = -1;
    int partHash = 0;
    while (at < length && SampleLine.isNamePart(bytes[at], at == start, true)) {
      if (bytes[at] == '_') {
        part = at;
        partHash = hashed;
      }
      hashed = ByteKeyMap.hash(hashed, bytes[at++]);
    }
    String family = at == start ? null : wanted.named(bytes, start, at, hashed);
    if (family == null && part >= 0) {
      family = wanted.ofPart(bytes, start, part, at, partHash);
    }
    if (at == start || at == length || !(bytes[at] == '{' || SampleLine.isBlank(bytes[at]))) {
      if (family != null && lines.terminated()) {
        throw new MalformedException("is neither a comment nor a sample");
      }
      return false;
    }
    end = at;
    hash = hashed;
    remember(bytes, start, at, hashed, family);
    return true;
  }

  /**
   * Returns whether the metric name equals the previous one. This is common, because the samples of
   * a family are adjacent.
   */
  private boolean sameName(byte[] bytes, int start, int length) {
    int at = start + nameLength;
    return nameLength > 0
        && at < length
        && (bytes[at] == '{' || SampleLine.isBlank(bytes[at]))
        && Arrays.equals(name, 0, nameLength, bytes, start, at);
  }

  private void remember(byte[] bytes, int start, int to, int hashed, @Nullable String family) {
    nameLength = to - start <= name.length ? to - start : 0;
    System.arraycopy(bytes, start, name, 0, nameLength);
    nameHash = hashed;
    nameFamily = family;
    nameSparse = family != null && sparse.contains(family);
  }

  private void sample(String family, int start) throws MalformedException, SourceException {
    boolean whole = labels();
    Series series = whole ? known.get(lines.bytes(), start, end, hash) : null;
    if (series != null) {
      builder.add(series, value(end));
      return;
    }
    SampleLine sample = SampleLine.parse(text(start, lines.length()));
    series = Series.of(family, sample);
    builder.add(series, sample.value());
    if (whole) {
      known.put(lines.bytes(), start, end, series);
    }
  }

  private boolean isLabelledZero() {
    byte[] bytes = lines.bytes();
    int last = lines.length() - 1;
    return last >= 2 && bytes[last] == '0' && bytes[last - 1] == ' ' && bytes[last - 2] == '}';
  }

  private int afterBlanks(int from) {
    int at = from;
    while (at < lines.length() && SampleLine.isBlank(lines.bytes()[at])) {
      at++;
    }
    return at;
  }

  /** Advances past the labels, if there are any. Returns false if it cannot find their end. */
  private boolean labels() {
    byte[] bytes = lines.bytes();
    int length = lines.length();
    if (bytes[end] != '{') {
      int next = afterBlanks(end);
      return next == length || bytes[next] != '{';
    }
    int at = end;
    int hashed = hash;
    boolean quoted = false;
    boolean escaped = false;
    while (at < length) {
      byte c = bytes[at++];
      hashed = ByteKeyMap.hash(hashed, c);
      if (escaped) {
        escaped = false;
      } else if (c == '\\') {
        escaped = true;
      } else if (c == '"') {
        quoted = !quoted;
      } else if (c == '}' && !quoted) {
        end = at;
        hash = hashed;
        return true;
      }
    }
    return false;
  }

  /**
   * Parses a sample value. Most values are integers, which are parsed without allocating a String.
   */
  private double value(int from) throws MalformedException {
    byte[] bytes = lines.bytes();
    int start = afterBlanks(from);
    int at = start;
    long whole = 0;
    while (at < lines.length() && at - start < EXACT_DIGITS && isDigit(bytes[at])) {
      whole = 10 * whole + bytes[at] - '0';
      at++;
    }
    return at > start && at == lines.length()
        ? whole
        : SampleLine.value(text(from, lines.length()));
  }

  private static boolean isDigit(byte c) {
    return c >= '0' && c <= '9';
  }

  /**
   * Processes a comment line and records any TYPE declaration. The line must end with a newline.
   * The only exception is the {@code # EOF} line of OpenMetrics.
   */
  private void comment(int start) throws MalformedException, SourceException {
    if (!lines.terminated() && !startsWith(start, "# EOF")) {
      throw new MalformedException(TRUNCATED);
    }
    int keyword = afterBlanks(start + 1);
    int after = keyword + TYPE.length();
    if (keyword == start + 1
        || after >= lines.length()
        || !startsWith(keyword, TYPE)
        || !SampleLine.isBlank(lines.bytes()[after])) {
      return;
    }
    int name = afterBlanks(after);
    int nameEnd = name;
    while (nameEnd < lines.length() && !SampleLine.isBlank(lines.bytes()[nameEnd])) {
      nameEnd++;
    }
    String family = typed(name, nameEnd);
    if (family != null) {
      whole(family);
      builder.type(family, text(nameEnd, lines.length()).strip().toLowerCase(Locale.ROOT));
    }
  }

  /**
   * Looks up the metric family that a {@code # TYPE} line names. Returns null if the parser was not
   * asked for that family.
   */
  private @Nullable String typed(int from, int to) {
    byte[] bytes = lines.bytes();
    boolean quoted = to - from >= 2 && bytes[from] == '"' && bytes[to - 1] == '"';
    int first = quoted ? from + 1 : from;
    int last = quoted ? to - 1 : to;
    int hashed = 0;
    for (int at = first; at < last; at++) {
      hashed = ByteKeyMap.hash(hashed, bytes[at]);
    }
    return wanted.named(bytes, first, last, hashed);
  }

  private boolean startsWith(int start, String prefix) {
    if (lines.length() - start < prefix.length()) {
      return false;
    }
    for (int i = 0; i < prefix.length(); i++) {
      if (lines.bytes()[start + i] != prefix.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  private String text(int start, int end) throws MalformedException {
    try {
      return StandardCharsets.UTF_8
          .newDecoder()
          .decode(ByteBuffer.wrap(lines.bytes(), start, end - start))
          .toString();
    } catch (CharacterCodingException malformed) {
      throw new MalformedException("is not UTF-8");
    }
  }

  private SourceException unreadable(MalformedException malformed) {
    if (!resemblesEtcd) {
      return new SourceException(
          Kind.NOT_ETCD,
          startsWith(0, "<")
              ? "the response is a web page, not etcd's metrics"
              : "the response is not etcd's metrics: line %d %s"
                  .formatted(lines.number(), malformed.getMessage()),
          malformed);
    }
    return new SourceException(
        Kind.GARBAGE,
        "line " + lines.number() + " of the metrics page " + malformed.getMessage(),
        malformed);
  }
}
