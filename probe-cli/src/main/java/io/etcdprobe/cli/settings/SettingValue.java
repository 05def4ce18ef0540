package io.etcdprobe.cli.settings;

/**
 * The value of a setting and its source.
 *
 * @param text as it was written; values of a list are separated by commas
 * @param origin the source: {@code probe.yaml:3}, {@code ETCD_PROBE_INTERVAL}, {@code --interval},
 *     {@code ETCDCTL_CACERT} or {@code default}
 */
public record SettingValue(Setting<?> setting, String text, String origin) {

  static final String DEFAULT = "default";

  /** The origin of values that come from the etcd member on this machine. */
  static final String FOUND = "local etcd";

  /** The beginning of a message about this value. */
  public String where() {
    return origin.startsWith("--")
            || origin.equals(setting.variable())
            || origin.equals(EtcdctlVariables.name(setting))
        ? origin + ": "
        : origin + ": " + setting.key() + ": ";
  }
}
