package io.etcdprobe.cli.explain;

import io.etcdprobe.cli.common.DurationText;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.settings.AccessOptions;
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
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for connecting to a Prometheus server. */
final class PrometheusOptions {

  private static final Pattern HEADER =
      Pattern.compile("([\\w!#$%&'*+.^`|~-]+):[ \t]*([\\x20-\\x7e]+)");

  @Option(
      names = "--prometheus",
      paramLabel = "URL",
      description = "read etcd's metrics from Prometheus (needs --since)")
  private @Nullable String url;

  @Option(
      names = "--select",
      paramLabel = "MATCHERS",
      defaultValue = "",
      description = "read only series with these labels, such as cluster=\"prod\"")
  private String selector = "";

  @Option(
      names = "--cacert",
      paramLabel = "FILE",
      description = "CA certificate to verify the server (PEM)")
  private @Nullable Path trustedCa;

  @Option(names = "--cert", paramLabel = "FILE", description = "client certificate (PEM)")
  private @Nullable Path certificate;

  @Option(names = "--key", paramLabel = "FILE", description = "client key (PEM)")
  private @Nullable Path key;

  @Option(names = AccessOptions.INSECURE, description = "accept any server certificate (not safe)")
  private boolean insecure;

  @Option(names = "--user", paramLabel = "NAME", description = "user name")
  private @Nullable String user;

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description = "file with the password in its first line")
  private @Nullable Path passwordFile;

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

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = DurationText.class,
      defaultValue = "60s",
      description = "timeout of each request (default: ${DEFAULT-VALUE})")
  private Duration timeout = Duration.ofSeconds(60);

  boolean given() {
    return url != null;
  }

  String selector() {
    return selector;
  }

  PrometheusServer server() throws UsageException, AccessException {
    if (timeout.isZero()) {
      throw new UsageException("--timeout must be more than 0, for example 60s.");
    }
    if ((user == null) != (passwordFile == null)) {
      throw new UsageException("--user and --password-file need each other. Pass both or neither.");
    }
    if (user != null && tokenFile != null) {
      throw new UsageException("--user and --token-file cannot be used together. Remove one.");
    }
    URI uri = uri();
    Access access = new Access(trustedCa, certificate, key, null, null, null);
    return new PrometheusServer(
        uri,
        Credentials.of(insecure ? access.unverified() : access).sslContext(),
        headers(),
        timeout,
        ProxyVariables.of(uri, System::getenv));
  }

  /**
   * Returns whether a URL without a scheme defaults to https. A custom header implies https,
   * because it may contain a credential.
   */
  private boolean impliesTls() {
    return insecure
        || trustedCa != null
        || certificate != null
        || user != null
        || tokenFile != null
        || !headers.isEmpty();
  }

  private URI uri() throws UsageException {
    String text = String.valueOf(url);
    try {
      URI uri =
          new URI(text.contains("://") ? text : (impliesTls() ? "https://" : "http://") + text);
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

  private Map<String, String> headers() throws UsageException {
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
    String authorization = authorization();
    if (authorization != null) {
      all.put("Authorization", authorization);
    }
    return all;
  }

  private @Nullable String authorization() throws UsageException {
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
