package io.etcdprobe.cli.settings;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The settings that a recording can have, each with the option that sets it today. Recordings store
 * a constant's name, so it never changes. If an option is renamed, change only its string.
 *
 * <p>A replay gets no other option from its file. So never add one that reads or writes a file by
 * itself, such as {@code --output} or {@code --config}.
 */
enum RecordedSetting {
  CACERT("--cacert"),
  CANARY_KEY("--canary-key"),
  CERT("--cert"),
  CONTEXT("--context"),
  DURATION("--duration"),
  ELECTION_TIMEOUT("--election-timeout"),
  ENDPOINTS("--endpoints"),
  FORMAT("--format"),
  HEARTBEAT_INTERVAL("--heartbeat-interval"),
  HISTORY("--history"),
  HOLD("--hold"),
  HOLDER("--holder"),
  INSECURE_SKIP_TLS_VERIFY("--insecure-skip-tls-verify"),
  KEY("--key"),
  KUBECONFIG("--kubeconfig"),
  LOCAL("--local"),
  METRICS_ENDPOINTS("--metrics-endpoints"),
  MOVE_LEADER("--move-leader"),
  NAMESPACE("--namespace"),
  NO_COLOR("--no-color"),
  NO_DISCOVER("--no-discover"),
  NO_HOLD("--no-hold"),
  NO_KEYS("--no-keys"),
  NO_WRITES("--no-writes"),
  NODES("--nodes"),
  OBSERVE("--observe"),
  PASSWORD("--password"),
  PASSWORD_FILE("--password-file"),
  PURPOSE("--purpose"),
  RELEASE("--release"),
  SERVER_NAME("--server-name"),
  SIDECAR("--sidecar"),
  SINCE("--since"),
  TIMEOUT("--timeout"),
  USER("--user"),
  VERBOSE("--verbose"),
  WAIT("--wait");

  private final String option;

  RecordedSetting(String option) {
    this.option = option;
  }

  /** Returns the setting with a name from a recording, or empty if this version has none. */
  static Optional<RecordedSetting> of(String key) {
    return Stream.of(values()).filter(each -> each.key().equals(key)).findFirst();
  }

  /** Returns the name in a recording, such as {@code move-leader}. */
  String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  String option() {
    return option;
  }
}
