package io.etcdprobe.watch.client.parse;

import io.etcdprobe.core.watch.member.ReadError.Kind;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Reads the Prometheus text format (0.0.4 and 1.0.0, and what OpenMetrics adds to a sample) line by
 * line and keeps only the wanted families. It looks only at the name of other families and skips
 * their lines, valid or not. It remembers names and labels from page to page, since a member's
 * pages differ in little but their values.
 *
 * <p>The wanted families must be exactly what etcd's own library writes. Broken lines, repeated
 * series, counters below zero, malformed histograms and a last line without its end make the whole
 * page unreadable: figures from such a page would be guesses. Several threads may use it.
 */
public final class MetricsParser {

  /** A member's page has about 150 KB. */
  static final long MAX_BYTES = 16L << 20;

  /** A page that comes whole takes memory. */
  private static final long MAX_WHOLE_BYTES = 4L << 20;

  private final FamilyNames wanted;
  private final Set<String> sparse;
  private final int remembered;
  private final AtomicReference<@Nullable SeriesCache> lent;

  /** If pages come by the hundred: held while one is read. Null if several may be read at once. */
  private final @Nullable ReentrantLock turns;

  /**
   * @param wantedFamilies names as in a sample, histograms without {@code _bucket}
   */
  public MetricsParser(Set<String> wantedFamilies) {
    this(wantedFamilies, Set.of());
  }

  /**
   * @param sparseFamilies wanted families whose labelled series are left out while they are 0. etcd
   *     writes one series for each of its methods and each possible code: seven hundred lines, of
   *     which all but a few are 0
   */
  public MetricsParser(Set<String> wantedFamilies, Set<String> sparseFamilies) {
    this(wantedFamilies, sparseFamilies, SeriesCache.MAX, null);
  }

  private MetricsParser(
      Set<String> wantedFamilies,
      Set<String> sparseFamilies,
      int remembered,
      @Nullable ReentrantLock turns) {
    this.wanted = new FamilyNames(wantedFamilies);
    this.sparse = Set.copyOf(sparseFamilies);
    this.remembered = remembered;
    this.lent = new AtomicReference<>(new SeriesCache(remembered));
    this.turns = turns;
  }

  /**
   * A parser for the pages of hundreds of clusters, with the same arguments. It remembers more, and
   * reads one page after the other: several at once would each have to learn the series anew. A
   * page comes whole before it is read, so that a slow member holds up nobody.
   */
  static MetricsParser ofMany(Set<String> wantedFamilies, Set<String> sparseFamilies) {
    return new MetricsParser(
        wantedFamilies, sparseFamilies, SeriesCache.MAX_OF_MANY, new ReentrantLock());
  }

  /**
   * Reads one page to its end.
   *
   * @throws SourceException if it is not etcd's, breaks the format or exceeds its limits
   * @throws IOException if the stream fails
   */
  public MetricsPage parse(InputStream in) throws SourceException, IOException {
    long most = turns == null ? MAX_BYTES : MAX_WHOLE_BYTES;
    InputStream bounded = BoundedInput.of(in, most);
    try {
      if (turns == null) {
        return read(bounded);
      }
      InputStream whole = new ByteArrayInputStream(bounded.readAllBytes());
      turns.lock();
      try {
        return read(whole);
      } finally {
        turns.unlock();
      }
    } catch (BoundedInput.ExceededException tooLong) {
      throw new SourceException(
          Kind.TOO_LARGE,
          "the metrics page is over " + (most >> 20) + " MiB, which is too large for etcd",
          tooLong);
    }
  }

  private MetricsPage read(InputStream in) throws SourceException, IOException {
    SeriesCache known = lent.getAndSet(null);
    if (known == null || known.full()) {
      known = new SeriesCache(remembered);
    }
    try {
      return new MetricsPageReader(in, known, wanted, sparse).page();
    } finally {
      lent.set(known);
    }
  }
}
