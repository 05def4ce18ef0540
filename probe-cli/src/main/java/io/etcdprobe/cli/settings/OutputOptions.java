package io.etcdprobe.cli.settings;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The destinations of a sidecar's results.
 *
 * @param listen the address that serves metrics, or null for none
 * @param share where the sidecar shares its view with the other sidecars
 * @param webConfig the file with the listener's TLS settings and users, or null
 * @param events where to write a line whenever a finding (a detected problem) begins, changes or
 *     ends
 * @param history the directory of the history, or null to keep it only in memory
 * @param trace the file that stores all collected data for {@code watch --replay}, or null for none
 */
public record OutputOptions(
    @Nullable ListenAddress listen,
    ShareAddress share,
    @Nullable Path webConfig,
    EventTarget events,
    @Nullable Path history,
    @Nullable Path trace) {

  static final Setting<ListenAddress> LISTEN =
      Setting.ofFixed(
          "listen",
          ValueType.of("HOST:PORT", ValueType.Form.SINGLE, ListenAddress::parseOrOff),
          "127.0.0.1:9579",
          "HTTP address, or off. Serves metrics, health and the status page");
  static final Setting<ShareAddress> SHARE =
      Setting.ofFixed(
          "share",
          ValueType.of("auto|HOST:PORT|off", ValueType.Form.SINGLE, ShareAddress::parse),
          "auto",
          "address for the other members' sidecars. auto is the address of listen, with 1000 added"
              + " to the port. If etcd uses TLS, all addresses replace a loopback one");

  static final Setting<Path> WEB_CONFIG =
      Setting.of(
          "web-config",
          ValueType.FILE,
          null,
          "file with TLS and users for the HTTP server. It has the format of Prometheus exporters");
  static final Setting<EventTarget> EVENTS =
      Setting.of(
          "events",
          ValueType.of("stdout|journal|FILE|off", ValueType.Form.SINGLE, EventTarget::parse),
          "stdout",
          "where to log findings. Writes a line of JSON when a finding opens, changes or closes."
              + " \"journal\" writes text with priorities, for systemd");

  /** The directory in which a sidecar saves its history, and in which other commands find it. */
  public static final Setting<Path> HISTORY =
      Setting.ofFixed(
          "history",
          ValueType.of(
              "DIR|off",
              ValueType.Form.SINGLE,
              text ->
                  text.equals("off") ? null : ValueType.path(ValueType.filled(text, "DIR|off"))),
          "/var/lib/etcd-probe/history",
          "the sidecar's history. It holds a week of latencies and incidents in at most 50 MB");

  /**
   * The file that stores all collected data, so that {@code watch --replay} can evaluate it again.
   */
  public static final Setting<Path> TRACE =
      Setting.ofFixed(
          "trace",
          ValueType.FILE,
          null,
          "record all readings for watch --replay. FILE and FILE.1 use at most 64 MB");

  static final List<Setting<?>> SETTINGS =
      List.of(LISTEN, SHARE, WEB_CONFIG, EVENTS, HISTORY, TRACE);

  static OutputOptions read(SettingReader reader) {
    return new OutputOptions(
        reader.get(LISTEN),
        reader.require(SHARE),
        reader.get(WEB_CONFIG),
        reader.require(EVENTS),
        reader.get(HISTORY),
        reader.get(TRACE));
  }
}
