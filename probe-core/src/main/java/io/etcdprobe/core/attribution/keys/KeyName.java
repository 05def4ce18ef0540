package io.etcdprobe.core.attribution.keys;

import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.common.text.SecretNames;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Names of keys for people, and the groups that a key belongs to. An object of Kubernetes has the
 * name that kubectl knows: {@code configmaps/NAMESPACE/NAME}, {@code nodes/NAME}, {@code
 * certificates.cert-manager.io/NAMESPACE/NAME}. Any other key is its own name. A group is a prefix
 * with {@code /*} at its end. A Secret is known only by its group, see {@link SecretNames}.
 */
public final class KeyName {

  /** The end of a group's name. */
  static final String ALL = "/*";

  /** Longest key that is read to its end, in bytes. Names in Kubernetes are shorter. */
  static final int LONGEST = 512;

  /** How many segments the longest prefix has that is a group. */
  private static final int DEEPEST = 3;

  /**
   * The prefixes of API servers: --etcd-prefix of Kubernetes, which k3s has as well, and those of
   * OpenShift.
   */
  private static final List<String> API_SERVERS =
      List.of("/registry/", "/kubernetes.io/", "/openshift.io/");

  /**
   * Resources that are stored under another name (Kubernetes:
   * pkg/kubeapiserver/default_storage_factory_builder.go, SpecialDefaultResourcePrefixes).
   */
  private static final Map<String, String> RESOURCES =
      Map.of(
          "services/specs/", "services/",
          "services/endpoints/", "endpoints/",
          "minions/", "nodes/",
          "controllers/", "replicationcontrollers/",
          "ingress/", "ingresses/");

  private KeyName() {}

  /** The name of a key, without control characters and of bounded length. */
  public static String of(byte[] key) {
    return ofPrintable(SecretNames.hideInKey(printable(key)));
  }

  /** The same for a key in a line of a log. */
  static String of(String key) {
    boolean plain = key.length() <= LONGEST && OneLine.isPlain(key);
    return plain
        ? ofPrintable(SecretNames.hideInKey(key))
        : of(key.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the name of a key even if it is a Secret. Use it only if the user asked for that. */
  static String showingSecrets(byte[] key) {
    return ofPrintable(SecretNames.hideTokenInKey(printable(key)));
  }

  private static String ofPrintable(String text) {
    for (String prefix : API_SERVERS) {
      if (text.startsWith(prefix) && text.length() > prefix.length()) {
        return ofObject(text.substring(prefix.length()));
      }
    }
    return text;
  }

  private static String ofObject(String path) {
    for (Map.Entry<String, String> resource : RESOURCES.entrySet()) {
      if (path.startsWith(resource.getKey())) {
        return resource.getValue() + path.substring(resource.getKey().length());
      }
    }
    // GROUP/RESOURCE/..., as the API server stores custom resources. Only groups have a dot.
    int group = path.indexOf('/');
    int resource = path.lastIndexOf('.', group) < 0 ? -1 : path.indexOf('/', group + 1);
    return resource < 0
        ? path
        : path.substring(group + 1, resource)
            + "."
            + path.substring(0, group)
            + path.substring(resource);
  }

  /** The text of a key. If it has bytes that are no text, these are written as in Go: \x00. */
  private static String printable(byte[] key) {
    int length = Math.min(key.length, LONGEST);
    while (length < key.length && length > 0 && (key[length] & 0xc0) == 0x80) {
      length--; // not within a character
    }
    String text = new String(key, 0, length, StandardCharsets.UTF_8);
    if (text.indexOf('\ufffd') >= 0 || !OneLine.of(text).equals(text)) {
      StringBuilder escaped = new StringBuilder();
      for (int at = 0; at < length; at++) {
        escaped.append(
            key[at] > ' ' && key[at] < 0x7f
                ? String.valueOf((char) key[at])
                : String.format(Locale.ROOT, "\\x%02x", key[at] & 0xff));
      }
      text = escaped.toString();
    }
    return length < key.length ? text + "..." : text;
  }

  /** The groups that a key or a smaller group belongs to, the largest first. */
  static List<String> groups(String name) {
    List<String> groups = new ArrayList<>();
    int end = name.endsWith(ALL) ? name.length() - ALL.length() : name.length();
    int slash = name.indexOf('/', 1);
    while (slash > 0 && slash < end && groups.size() < DEEPEST) {
      groups.add(name.substring(0, slash) + ALL);
      slash = name.indexOf('/', slash + 1);
    }
    return groups;
  }
}
