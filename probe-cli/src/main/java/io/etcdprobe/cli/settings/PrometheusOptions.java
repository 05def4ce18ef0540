package io.etcdprobe.cli.settings;

import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.logs.metrics.PrometheusServer;
import io.etcdprobe.logs.metrics.ProxyVariables;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.client.access.AccessException;
import io.etcdprobe.watch.client.access.Credentials;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that only a Prometheus server has. */
public final class PrometheusOptions {

  /** The default timeout of a request. */
  public static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static final Duration LONGEST_RANGE = Duration.ofDays(31);

  private static final Pattern HEADER =
      Pattern.compile("([\\w!#$%&'*+.^`|~-]+):[ \t]*([\\x20-\\x7e]+)");

  @Option(
      names = "--prometheus",
      paramLabel = "URL",
      description = "read etcd's metrics from Prometheus")
  private @Nullable String url;

  @Option(
      names = "--select",
      paramLabel = "MATCHERS",
      defaultValue = "",
      description = "read only series with these labels, such as cluster=\"prod\"")
  private String selector = "";

  @Option(
      names = "--token-file",
      paramLabel = "FILE",
      description = "file with a bearer token, as OpenShift needs")
  private @Nullable Path tokenFile;

  @Option(
      names = "--header",
      paramLabel = "HEADER",
      description = "add an HTTP header, such as 'X-Scope-OrgID: prod'")
  private List<String> headers = List.of();

  /** Returns whether the user named a server. */
  public boolean given() {
    return url != null;
  }

  /** Returns the label matchers; empty for none. */
  public String selector() {
    return selector;
  }

  /**
   * Refuses a range that is too long.
   *
   * @param option the option that gave its start
   */
  public static void checkRange(String option, Instant from, Instant to) throws UsageException {
    if (Duration.between(from, to).compareTo(LONGEST_RANGE) > 0) {
      throw new UsageException(
          option + ": a range of more than 31 days would overload Prometheus. Use a shorter one.");
    }
  }

  /**
   * Returns the server.
   *
   * @param access the certificates, and the user with a password file
   */
  public PrometheusServer server(Access access, boolean insecure, Duration timeout)
      throws UsageException, AccessException {
    String user = access.user();
    Path passwordFile = access.passwordFile();
    if (timeout.isZero()) {
      throw new UsageException("--timeout must be more than 0, for example 60s.");
    }
    if ((user == null) != (passwordFile == null)) {
      throw new UsageException("--user and --password-file need each other. Pass both or neither.");
    }
    if (user != null && tokenFile != null) {
      throw new UsageException("--user and --token-file cannot be used together. Remove one.");
    }
    URI uri = uri(insecure || impliesTls(access));
    Access tls =
        new Access(access.trustedCa(), access.certificate(), access.key(), null, null, null);
    return new PrometheusServer(
        uri,
        Credentials.of(insecure ? tls.unverified() : tls).sslContext(),
        headers(user, passwordFile),
        timeout,
        ProxyVariables.of(uri, System::getenv));
  }

  /**
   * Returns whether a URL without a scheme defaults to https. A custom header implies https,
   * because it may contain a credential.
   */
  private boolean impliesTls(Access access) {
    return access.trustedCa() != null
        || access.certificate() != null
        || access.user() != null
        || tokenFile != null
        || !headers.isEmpty();
  }

  private URI uri(boolean tls) throws UsageException {
    String text = String.valueOf(url);
    try {
      URI uri = new URI(text.contains("://") ? text : (tls ? "https://" : "http://") + text);
      boolean http = "http".equals(uri.getScheme()) || "https".equals(uri.getScheme());
      if (uri.getRawUserInfo() != null) {
        throw new UsageException(
            "--prometheus: the URL must not contain a user. Use --user and --password-file.");
      }
      if (http && uri.getHost() != null) {
        return uri;
      }
    } catch (URISyntaxException impossible) {
      // The error is thrown below.
    }
    throw new UsageException(
        "--prometheus: '"
            + text.replaceFirst("^(\\w+://)?.*@", "$1...@")
            + "' is not a URL. Use a value such as http://prometheus:9090.");
  }

  private Map<String, String> headers(@Nullable String user, @Nullable Path passwordFile)
      throws UsageException {
    Map<String, String> all = new LinkedHashMap<>();
    for (String header : headers) {
      Matcher parts = HEADER.matcher(header);
      if (!parts.matches()) {
        throw new UsageException(
            "--header: '"
                // Hide the header's value, because it may be a secret.
                + header.replaceFirst("(?s)^([^:=\\s]{0,20}+).+", "$1...")
                + "' is not a header. Use a value such as 'X-Scope-OrgID: prod'.");
      }
      all.put(parts.group(1), parts.group(2));
    }
    String authorization = authorization(user, passwordFile);
    if (authorization != null) {
      all.put("Authorization", authorization);
    }
    return all;
  }

  private @Nullable String authorization(@Nullable String user, @Nullable Path passwordFile)
      throws UsageException {
    if (tokenFile != null) {
      return "Bearer " + firstLine("--token-file", tokenFile);
    }
    if (passwordFile != null) {
      String pair = user + ":" + firstLine("--password-file", passwordFile);
      return "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8));
    }
    return null;
  }

  private static String firstLine(String option, Path file) throws UsageException {
    try {
      String line = Files.readString(file).lines().findFirst().orElse("").strip();
      if (!line.isEmpty()) {
        return line;
      }
    } catch (IOException unreadable) {
      throw new UsageException(
          option + ": cannot read " + file + ". Check its path and permissions.");
    }
    throw new UsageException(option + ": the first line of " + file + " is empty");
  }
}
