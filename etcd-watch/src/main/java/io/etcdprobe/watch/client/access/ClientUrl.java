package io.etcdprobe.watch.client.access;

import io.etcdprobe.core.common.text.OneLine;
import java.net.InetAddress;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Represents the URL at which a member serves clients: a scheme, a host and an optional port.
 * {@link URI} is not used for parsing because it does not recognize host names with an underscore,
 * which Docker Compose generates ({@code http://etcd_2:2379}).
 *
 * @param secure whether the connection is encrypted
 * @param host a host name, or an IPv4 or IPv6 address without brackets
 * @param port the port, from 1 to 65535; the scheme's default if the URL has no port
 */
public record ClientUrl(boolean secure, String host, int port) {

  private static final Pattern URL = Pattern.compile("([A-Za-z][A-Za-z0-9+.-]*)://([^/?#]*)(.*)");
  private static final Pattern SOCKET = Pattern.compile("(?i)unixs?:");
  private static final Pattern BRACKETED = Pattern.compile("\\[([^\\[\\]]*)](?::(.*))?");
  private static final Pattern NAMED = Pattern.compile("([^:\\[\\]]*)(?::([^:]*))?");
  private static final Pattern PORT = Pattern.compile("[0-9]{1,5}");
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-]+(\\.[A-Za-z0-9_-]+)*\\.?");
  private static final Pattern FOUR_NUMBERS = Pattern.compile("[0-9]+(\\.[0-9]+){3}");
  private static final Pattern IPV4 =
      Pattern.compile(
          "(25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9])(\\.(25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9])){3}");

  private static final int LONGEST_NAME = 253;
  private static final int HIGHEST_PORT = 65535;
  private static final int HTTP = 80;
  private static final int HTTPS = 443;

  /**
   * Returns the reason why an advertised URL cannot be used.
   *
   * @param url a URL from the member list, which may be any text
   * @return a phrase to print after the URL and a colon, or null if the URL can be used
   */
  public static @Nullable String unusable(String url) {
    try {
      ClientUrl read = parse(url);
      return read.unspecified()
          ? read.host + " is a wildcard address, so it cannot be reached from here"
          : null;
    } catch (IllegalArgumentException refused) {
      return refused.getMessage();
    }
  }

  /**
   * Parses an endpoint. The endpoint must come from the user or must have passed the {@link
   * #unusable} check.
   *
   * @throws IllegalArgumentException if the endpoint is not a client URL. The message contains the
   *     reason and the endpoint, without any password.
   */
  public static ClientUrl of(URI endpoint) {
    return of(endpoint.toString());
  }

  /**
   * Parses a client URL.
   *
   * @throws IllegalArgumentException if the text is not a client URL. The message contains the
   *     reason and the URL, without any password.
   */
  public static ClientUrl of(String url) {
    try {
      return parse(url);
    } catch (IllegalArgumentException refused) {
      throw new IllegalArgumentException(
          "endpoint "
              + OneLine.brief(url.replaceFirst("//[^/]*@", "//...@"))
              + " is not a valid URL such as https://10.0.0.1:2379: "
              + refused.getMessage(),
          refused);
    }
  }

  private static ClientUrl parse(String url) {
    if (SOCKET.matcher(url).lookingAt()) {
      throw new IllegalArgumentException("a Unix socket cannot be used from here");
    }
    Matcher parts = URL.matcher(url);
    if (!parts.matches()) {
      throw new IllegalArgumentException("it is not a URL");
    }
    String scheme = parts.group(1).toLowerCase(Locale.ROOT);
    boolean secure =
        switch (scheme) {
          case "http" -> false;
          case "https" -> true;
          default -> throw new IllegalArgumentException("it does not start with http or https");
        };
    String authority = parts.group(2);
    if (authority.contains("@")) {
      throw new IllegalArgumentException("it contains a user name");
    }
    if (!parts.group(3).isEmpty() && !parts.group(3).equals("/")) {
      throw new IllegalArgumentException("it has more than a host and a port");
    }
    return authority.startsWith("[") ? bracketed(secure, authority) : named(secure, authority);
  }

  private static ClientUrl bracketed(boolean secure, String authority) {
    Matcher parts = BRACKETED.matcher(authority);
    if (!parts.matches()) {
      throw new IllegalArgumentException("its brackets do not contain an IPv6 address");
    }
    String host = parts.group(1);
    if (host.contains("%")) {
      throw new IllegalArgumentException(
          "an IPv6 address with a zone (after %) is not supported. Remove the zone");
    }
    if (host.indexOf(':') < 0 || !literal(host)) {
      throw new IllegalArgumentException("its brackets do not contain an IPv6 address");
    }
    return new ClientUrl(secure, host, port(secure, parts.group(2)));
  }

  private static ClientUrl named(boolean secure, String authority) {
    Matcher parts = NAMED.matcher(authority);
    if (!parts.matches()) {
      throw new IllegalArgumentException("an IPv6 address needs brackets, as in http://[::1]:2379");
    }
    String host = parts.group(1);
    if (host.isEmpty()) {
      throw new IllegalArgumentException("it has no host");
    }
    if (!NAME.matcher(host).matches() || host.length() > LONGEST_NAME) {
      throw new IllegalArgumentException("its host is neither a name nor an address");
    }
    if (FOUR_NUMBERS.matcher(host).matches() && !IPV4.matcher(host).matches()) {
      throw new IllegalArgumentException("its host is not an IPv4 address");
    }
    return new ClientUrl(secure, host, port(secure, parts.group(2)));
  }

  private static int port(boolean secure, @Nullable String text) {
    if (text == null) {
      return secure ? HTTPS : HTTP;
    }
    int port = PORT.matcher(text).matches() ? Integer.parseInt(text) : 0;
    if (port < 1 || port > HIGHEST_PORT) {
      throw new IllegalArgumentException("its port is not a number from 1 to " + HIGHEST_PORT);
    }
    return port;
  }

  private static boolean literal(String host) {
    try {
      InetAddress.ofLiteral(host);
      return true;
    } catch (IllegalArgumentException noAddress) {
      return false;
    }
  }

  /** Returns whether the host is an IP address rather than a name. */
  public boolean numeric() {
    return host.indexOf(':') >= 0 || IPV4.matcher(host).matches();
  }

  /** Returns whether the host is the wildcard address, 0.0.0.0 or [::]. */
  private boolean unspecified() {
    return numeric() && InetAddress.ofLiteral(host).isAnyLocalAddress();
  }

  /** Returns the host and port, such as {@code 10.0.0.1:2379} or {@code [::1]:2379}. */
  public String authority() {
    return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
  }

  /** Returns the full URL, such as {@code https://[::1]:2379}. */
  @Override
  public String toString() {
    return (secure ? "https://" : "http://") + authority();
  }

  /** Returns whether one of the URLs has this URL's host. Unusable URLs are ignored. */
  public boolean atHostOf(List<String> urls) {
    return urls.stream().anyMatch(url -> unusable(url) == null && of(url).host().equals(host()));
  }
}
