package io.etcdprobe.core.finding;

import io.etcdprobe.core.common.text.ShellWord;
import java.util.Map;
import java.util.stream.Collectors;

/** The TLS flags for the etcdctl commands in advice. Rules do not know the user's certificates. */
public final class EtcdctlTls {

  /** The text appended to the sentence before the first etcdctl command if the cluster uses TLS. */
  public static final String REMINDER = " (add your TLS flags)";

  private EtcdctlTls() {}

  /**
   * Replaces the TLS reminder with a first step that sets etcdctl's environment variables.
   *
   * @param variables the variables, such as {@code ETCDCTL_CACERT}, and their values. If empty, the
   *     advice is unchanged
   */
  public static String complete(String advice, Map<String, String> variables) {
    if (variables.isEmpty() || !advice.contains(REMINDER)) {
      return advice;
    }
    String exports =
        variables.entrySet().stream()
            .map(variable -> variable.getKey() + "=" + ShellWord.of(variable.getValue()))
            .sorted()
            .collect(Collectors.joining(" "));
    return "In a root shell, give etcdctl the certificates: `export "
        + exports
        + "` "
        + advice.replace(REMINDER, "");
  }
}
