package io.etcdprobe.core.member;

import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An etcd version. Any suffix after the patch number, such as {@code -rc.1}, is ignored. */
public record EtcdVersion(int major, int minor, int patch) implements Comparable<EtcdVersion> {

  private static final Pattern FORM =
      Pattern.compile("v?(\\d{1,4})\\.(\\d{1,4})\\.(\\d{1,4})([^.\\d].*)?");

  private static final Comparator<EtcdVersion> ORDER =
      Comparator.comparingInt(EtcdVersion::major)
          .thenComparingInt(EtcdVersion::minor)
          .thenComparingInt(EtcdVersion::patch);

  /**
   * Orders texts such as {@code 3.9} and {@code 3.10.1} by their version. Other texts come first.
   */
  public static final Comparator<String> TEXT_ORDER =
      Comparator.comparing(
          text -> parse(text).or(() -> parse(text + ".0")).orElse(new EtcdVersion(0, 0, 0)));

  /** Parses a version such as {@code 3.5.26}. Returns empty if the text is not a version. */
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

  /**
   * Returns the major and minor version, such as {@code 3.5}, or an empty string if the text is not
   * a version.
   */
  public static String seriesOf(String text) {
    return parse(text).map(EtcdVersion::series).orElse("");
  }

  /**
   * Returns the first release of this minor version. The minor version determines the data format.
   */
  public EtcdVersion firstOfSeries() {
    return new EtcdVersion(major, minor, 0);
  }

  /** Returns the major and minor version, such as {@code 3.5}. */
  public String series() {
    return major + "." + minor;
  }

  /** Returns whether this is an earlier patch release of the same minor version. */
  public boolean isEarlierPatchThan(EtcdVersion other) {
    return major == other.major && minor == other.minor && patch < other.patch;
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
