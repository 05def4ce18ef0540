package io.etcdprobe.core.attribution.host;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The systemd unit, container and pod of a process. They are parsed from the cgroup path of the
 * process. The parser supports the cgroup names of systemd, both kubelet cgroup drivers,
 * containerd, CRI-O, Docker and Podman.
 *
 * @param unit the systemd unit name, unescaped. If only a slice is known, this is the slice name.
 *     It is null if there is no unit or slice
 * @param container the name or ID of the container, or null if there is none
 * @param pod the pod's namespace/name or UID, or null if there is no pod
 */
public record Place(@Nullable String unit, @Nullable String container, @Nullable String pod) {

  /** A location with no known unit, container or pod. */
  public static final Place UNKNOWN = new Place(null, null, null);

  private static final int SHORT_ID = 12;

  /**
   * Matches a 64-character container ID. A Kubernetes container name never matches, because it has
   * at most 63 characters.
   */
  private static final Pattern ID = Pattern.compile("[0-9a-f]{64}");

  private static final Pattern CONTAINER =
      Pattern.compile("(?:^|[-:])([0-9a-f]{64})(?:\\.scope)?$");

  /**
   * Matches a pod UID. A static pod's UID is a hash without hyphens, and systemd slices use "_"
   * instead of "-".
   */
  private static final Pattern POD =
      Pattern.compile(
          "(?:^|-)pod([0-9a-f]{32}|[0-9a-f]{8}(?:[-_][0-9a-f]{4}){3}[-_][0-9a-f]{12})(?:\\.slice)?$");

  private static final Pattern UNIT =
      Pattern.compile(".+\\.(?:service|scope|mount|socket|swap|automount)$");

  private static final Pattern SLICE = Pattern.compile(".+\\.slice$");

  private static final Pattern ESCAPED = Pattern.compile("\\\\x([0-7][0-9a-f])");

  /**
   * Parses a cgroup path. If units, containers or pods are nested, the innermost one is used. Names
   * below a user's own systemd are ignored, because that user chooses them.
   */
  public static Place of(String group) {
    String unit = null;
    String container = null;
    String pod = null;
    for (String part : group.replaceFirst("(?s)(/user@[^/]*)/.*", "$1").split("/", -1)) {
      Matcher id = CONTAINER.matcher(part);
      Matcher uid = POD.matcher(part);
      if (id.find()) {
        container = id.group(1);
      } else if (uid.find()) {
        pod = uid.group(1).replace('_', '-');
        container = null;
      } else if (UNIT.matcher(part).matches()) {
        unit = ESCAPED.matcher(part).replaceAll(Place::unescaped);
      } else if (SLICE.matcher(part).matches() && (unit == null || SLICE.matcher(unit).matches())) {
        unit = part;
      }
    }
    // For a process in a container or pod, the systemd unit is left out. That unit belongs to the
    // container runtime or the kubelet.
    return new Place(pod == null && container == null ? unit : null, container, pod);
  }

  /** Returns whether a cgroup is below a user's own systemd, where that user chooses the names. */
  public static boolean isDelegated(String group) {
    return group.contains("/user@");
  }

  private static String unescaped(MatchResult escaped) {
    return Matcher.quoteReplacement(Character.toString(Integer.parseInt(escaped.group(1), 16)));
  }

  /**
   * Returns this location with a container ID shortened to 12 characters. A container name is left
   * unchanged.
   */
  public Place brief() {
    return container == null || !ID.matcher(container).matches()
        ? this
        : new Place(unit, container.substring(0, SHORT_ID), pod);
  }
}
