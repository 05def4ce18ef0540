package io.etcdprobe.core.canstop;

import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A version of etcd. What follows the patch, such as {@code -rc.1}, does not count. */
public record EtcdVersion(int major, int minor, int patch) implements Comparable<EtcdVersion> {

  private static final Pattern FORM =
      Pattern.compile("v?(\\d{1,4})\\.(\\d{1,4})\\.(\\d{1,4})([^.\\d].*)?");

  private static final Comparator<EtcdVersion> ORDER =
      Comparator.comparingInt(EtcdVersion::major)
          .thenComparingInt(EtcdVersion::minor)
          .thenComparingInt(EtcdVersion::patch);

  /** Reads a version such as {@code 3.5.26}; empty if it is none. */
  public static Optional<EtcdVersion> parse(String text) {
    Matcher matcher = FORM.matcher(text);
    return matcher.matches()
        ? Optional.of(
            new EtcdVersion(
                Integer.parseInt(matcher.group(1)),
                Integer.parseInt(matcher.group(2)),
                Integer.parseInt(matcher.group(3))))
        : Optional.empty();
  }

  /** Returns the major and minor part of a version, such as {@code 3.5}; empty if it is none. */
  public static String seriesOf(String text) {
    return parse(text).map(EtcdVersion::series).orElse("");
  }

  /** Returns the first release of its minor version, which determines the data format. */
  EtcdVersion firstOfSeries() {
    return new EtcdVersion(major, minor, 0);
  }

  /** {@code 3.5}. */
  String series() {
    return major + "." + minor;
  }

  @Override
  public int compareTo(EtcdVersion other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return major + "." + minor + "." + patch;
  }
}
