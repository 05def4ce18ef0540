package io.etcdprobe.cli.settings;

import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.watch.peer.Route;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An address to listen on.
 *
 * @param host a host name or IP address, or empty for all addresses of the machine
 * @param port the port, or 0 for any free port
 */
public record ListenAddress(String host, int port) {

  private static final Pattern FORM =
      Pattern.compile("(|[^:\\[\\]\\s/@]+|\\[[0-9A-Fa-f:.]+\\]):([0-9]{1,5})");
  private static final int LAST_PORT = 65_535;

  /**
   * Parses an address such as {@code 127.0.0.1:9579}, {@code [::1]:9579} or {@code :9579}.
   *
   * @throws UsageException if the text has another format. The message does not say which option or
   *     file the text came from
   */
  public static ListenAddress parse(String text) throws UsageException {
    if (text.contains("%")) {
      throw new UsageException(
          "'" + text + "' has a zone (after %), which is not supported. Remove it.");
    }
    Matcher matcher = FORM.matcher(text);
    if (!matcher.matches() || Integer.parseInt(matcher.group(2)) > LAST_PORT) {
      throw new UsageException(
          "'"
              + text
              + "' is not an address. Use a value such as 127.0.0.1:9579, [::1]:9579, :9579 or"
              + " off.");
    }
    String host = matcher.group(1).replaceAll("[\\[\\]]", "");
    return new ListenAddress(host, Integer.parseInt(matcher.group(2)));
  }

  /** Parses an address, or returns null for {@code off} or an empty string. */
  static @Nullable ListenAddress parseOrOff(String text) throws UsageException {
    return text.isEmpty() || text.equals("off") ? null : parse(text);
  }

  /** Returns whether only this machine can connect. It looks no name up. */
  public boolean loopback() {
    return !host.isEmpty() && Route.isLoopback(host);
  }

  @Override
  public String toString() {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }
}
