package io.etcdprobe.export.server;

import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.common.yaml.YamlNode;
import io.etcdprobe.core.common.yaml.YamlNode.Entry;
import io.etcdprobe.core.common.yaml.YamlNode.Scalar;
import io.etcdprobe.core.common.yaml.YamlReader;
import io.etcdprobe.export.server.WebConfig.ClientAuth;
import io.etcdprobe.export.server.WebConfig.NamedFile;
import io.etcdprobe.export.text.SpellingSuggestion;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Parses a web configuration file in the format of the Prometheus exporter toolkit. A supported key
 * has the same meaning as in the toolkit. All other keys are errors, because otherwise a misspelled
 * key could disable authentication. Error messages name the key, but they never include a value
 * that could be secret.
 */
record WebConfigParser(Path file, WebConfigErrors faults) {

  private static final String TLS = "tls_server_config";
  private static final String USERS = "basic_auth_users";
  private static final String HTTP = "http_server_config";
  private static final String RATE_LIMIT = "rate_limit";

  /** The lowest cost that bcrypt allows. */
  private static final int BCRYPT_MIN_COST = 4;

  private static final int BCRYPT_MAX_COST = 31;

  /**
   * The highest bcrypt cost that etcd-probe accepts. At a cost of 14 (2^14 rounds), checking a
   * password takes about a second. Each increase of the cost by 1 doubles that time.
   */
  private static final int MAX_COST = 14;

  private static final Pattern BCRYPT = Pattern.compile("\\$2[aby]\\$(\\d\\d)\\$[./A-Za-z0-9]{53}");

  private static final List<String> VERSIONS = List.of("TLS10", "TLS11", "TLS12", "TLS13");

  /**
   * The JDK's protocol names, in the order of {@code VERSIONS}. TLS 1.0 and 1.1 have no name here
   * because the JDK disables them.
   */
  private static final List<String> PROTOCOLS = List.of("", "", "TLSv1.2", "TLSv1.3");

  private static final int OLDEST = VERSIONS.indexOf("TLS12");

  /** Legacy values of client_auth_type that the exporter toolkit also accepts. */
  private static final Map<String, ClientAuth> OLDER_NAMES =
      Map.of("RequireClientCert", ClientAuth.REQUIRE_ANY_CLIENT_CERT);

  private static final List<String> TLS_KEYS =
      List.of(
          "cert_file",
          "key_file",
          "client_auth_type",
          "client_ca_file",
          "min_version",
          "max_version",
          "prefer_server_cipher_suites");

  /**
   * Maps each unsupported key to an error message that says what to do instead. The Prometheus
   * exporter toolkit supports these keys, but etcd-probe does not.
   */
  private static final Map<String, String> UNSUPPORTED_KEYS =
      Map.of(
          "cert", "is not supported. Save it in a file and set cert_file",
          "key", "is not supported. Save it in a file and set key_file",
          "client_ca", "is not supported. Save it in a file and set client_ca_file",
          "client_allowed_sans",
              "is not supported. Without it, every client that client_ca_file signed is accepted,"
                  + " so use a CA that signs only those clients",
          "cipher_suites", "is not supported because the JDK's default suites are used. Remove it",
          "curve_preferences",
              "is not supported because the JDK's default curves are used. Remove it");

  /**
   * Maps each response header that the Prometheus exporter toolkit allows to its permitted values.
   * An empty list permits any value.
   */
  private static final Map<String, List<String>> HEADERS =
      Map.of(
          "Content-Security-Policy", List.of(),
          "Strict-Transport-Security", List.of(),
          "X-Content-Type-Options", List.of("nosniff"),
          "X-Frame-Options", List.of("deny", "sameorigin"),
          "X-XSS-Protection", List.of());

  /**
   * Parses a web configuration and returns its valid parts.
   *
   * @param file the file from which the text was read. Relative paths are resolved against its
   *     directory.
   * @param faults the list to which all errors are added
   */
  static WebConfig parse(Path file, String text, WebConfigErrors faults) {
    return new WebConfigParser(file, faults).config(YamlReader.read(text, faults));
  }

  private WebConfig config(@Nullable YamlNode root) {
    WebConfigSection all = WebConfigSection.of("", root, faults);
    if (all == null) {
      return WebConfig.NONE;
    }
    all.allow(List.of(TLS, USERS, HTTP, RATE_LIMIT), Map.of());
    rateLimit(all.section(RATE_LIMIT));
    return new WebConfig(
        tls(all.section(TLS)), users(all.section(USERS)), headers(all.section(HTTP)));
  }

  private WebConfig.@Nullable Tls tls(@Nullable WebConfigSection tls) {
    if (tls == null) {
      return null;
    }
    tls.allow(TLS_KEYS, UNSUPPORTED_KEYS);
    NamedFile certificate = file(tls, "cert_file");
    NamedFile key = file(tls, "key_file");
    NamedFile clientCa = file(tls, "client_ca_file");
    if (certificate == null && !tls.has("cert")) {
      tls.fault("needs cert_file, the server certificate");
    }
    if (key == null && !tls.has("key")) {
      tls.fault("needs key_file, the certificate's key");
    }
    if (Boolean.FALSE.equals(tls.booleanValue("prefer_server_cipher_suites"))) {
      tls.fault("prefer_server_cipher_suites", "can only be true. Remove it");
    }
    ClientAuth clientAuth = clientAuth(tls, clientCa != null);
    List<String> protocols = protocols(tls);
    return certificate == null || key == null
        ? null
        : new WebConfig.Tls(certificate, key, clientCa, clientAuth, protocols);
  }

  private static ClientAuth clientAuth(WebConfigSection tls, boolean hasCa) {
    String name = tls.text("client_auth_type");
    ClientAuth type = name == null || name.isEmpty() ? ClientAuth.NO_CLIENT_CERT : type(name);
    if (type == null) {
      List<String> names = Arrays.stream(ClientAuth.values()).map(ClientAuth::key).toList();
      String suggestion = SpellingSuggestion.suggestion(String.valueOf(name), names);
      tls.fault(
          "client_auth_type",
          "cannot be "
              + OneLine.brief(String.valueOf(name))
              + (suggestion.isEmpty() ? ". Use one of " + String.join(", ", names) : suggestion));
      return ClientAuth.NO_CLIENT_CERT;
    }
    if (type.verified() && !hasCa && !tls.has("client_ca")) {
      tls.fault(
          "client_auth_type", type.key() + " needs client_ca_file; the system's CAs are not used");
    }
    if (!type.verified() && hasCa) {
      tls.fault(
          "client_ca_file",
          ("is not used with client_auth_type %s. Use RequireAndVerifyClientCert or"
                  + " VerifyClientCertIfGiven")
              .formatted(type.key()));
    }
    return type;
  }

  private static @Nullable ClientAuth type(String name) {
    return Stream.of(ClientAuth.values())
        .filter(type -> type.key().equals(name))
        .findFirst()
        .orElse(OLDER_NAMES.get(name));
  }

  private static List<String> protocols(WebConfigSection tls) {
    int minVersion = version(tls, "min_version", OLDEST);
    int maxVersion = version(tls, "max_version", VERSIONS.size() - 1);
    if (minVersion > maxVersion) {
      tls.fault("min_version", "is newer than max_version");
      return List.of();
    }
    return PROTOCOLS.subList(minVersion, maxVersion + 1);
  }

  private static int version(WebConfigSection tls, String key, int otherwise) {
    String name = tls.text(key);
    if (name == null) {
      return otherwise;
    }
    int version = VERSIONS.indexOf(name);
    if (version < 0) {
      tls.fault(key, "cannot be '" + OneLine.brief(name) + "'. Use TLS12 or TLS13");
    } else if (version < OLDEST) {
      tls.fault(key, name + " is too old. Use TLS12 or TLS13");
    }
    return version < OLDEST ? otherwise : version;
  }

  private static Map<String, String> users(@Nullable WebConfigSection all) {
    Map<String, String> users = new LinkedHashMap<>();
    if (all == null) {
      return users;
    }
    for (Entry user : all.entries()) {
      if (user.key().contains(":")) {
        all.fault(user, "a user name must not contain a colon");
      }
      String passwordHash = user.value() instanceof Scalar scalar ? scalar.text() : "";
      Matcher hash = BCRYPT.matcher(passwordHash);
      if (hash.matches()) {
        String unusable = unusable(Integer.parseInt(hash.group(1)));
        if (unusable != null) {
          all.fault(user, unusable);
        }
        users.put(user.key(), passwordHash);
      } else {
        all.fault(
            user,
            "is not a bcrypt hash (2a, 2b or 2y). Create one with htpasswd -nBC 10 "
                + OneLine.brief(user.key()));
      }
    }
    return users;
  }

  /**
   * Returns an error message if the bcrypt cost is invalid or would make password checks too slow.
   * Otherwise, returns null.
   */
  private static @Nullable String unusable(int cost) {
    String problem =
        cost < BCRYPT_MIN_COST || cost > BCRYPT_MAX_COST
            ? ", but bcrypt allows only 4 to 31. Create one with a cost of 10"
            : cost > MAX_COST
                ? ", which is too slow to verify. Create one with a cost of 10 (at most 14)"
                : null;
    return problem == null ? null : "the hash has a cost of " + cost + problem;
  }

  private static Map<String, String> headers(@Nullable WebConfigSection http) {
    Map<String, String> headers = new LinkedHashMap<>();
    if (http == null) {
      return headers;
    }
    http.allow(List.of("headers", "http2"), Map.of());
    // The value is validated but ignored, because clients that support HTTP/2 also support
    // HTTP/1.1.
    http.booleanValue("http2");
    WebConfigSection wanted = http.section("headers");
    if (wanted == null) {
      return headers;
    }
    wanted.allow(HEADERS.keySet().stream().sorted().toList(), Map.of());
    for (Entry entry : wanted.entries()) {
      List<String> allowed = HEADERS.get(entry.key());
      String given = allowed == null ? null : wanted.text(entry.key());
      String value = given == null ? "" : given;
      if (allowed != null && !allowed.isEmpty() && !allowed.contains(value)) {
        wanted.fault(entry, "must be " + String.join(" or ", allowed) + ", in lowercase");
      } else if (value.chars().anyMatch(Character::isISOControl)) {
        wanted.fault(entry, "must be a single line");
      } else if (!value.isBlank()) {
        headers.put(entry.key(), value);
      }
    }
    return headers;
  }

  /** Validates the rate_limit section, which is accepted only if rate limiting is disabled. */
  private static void rateLimit(@Nullable WebConfigSection limit) {
    if (limit == null) {
      return;
    }
    limit.allow(List.of("interval", "burst"), Map.of());
    String interval = limit.text("interval");
    if (interval != null && !interval.equals("0") && !interval.equals("0s")) {
      limit.fault(
          "interval",
          "is not supported because requests are served one at a time, on at most 128 connections."
              + " Remove it");
    }
  }

  private @Nullable NamedFile file(WebConfigSection tls, String key) {
    String text = tls.text(key);
    if (text == null || text.isEmpty()) {
      return null;
    }
    if (text.chars().anyMatch(Character::isISOControl)) {
      tls.fault(key, "is not a file name");
      return null;
    }
    Path directory = file.toAbsolutePath().getParent();
    Path path = directory == null ? Path.of(text) : directory.resolve(text);
    return new NamedFile(path, tls.place(key));
  }
}
