package io.etcdprobe.watch.explain.input;

import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The member whose log a file is, guessed from its name. The files of a rotated log belong
 * together.
 *
 * @param key equal for the files of one log
 * @param label for people: the pod, if the name has it, else the file without what rotation added
 */
public record LogName(String key, String label) {

  /** What compression adds. */
  private static final Pattern PACKED = Pattern.compile("\\.(gz|zst|xz)$");

  /**
   * What rotation adds: a number behind {@code .log}, or a date. A number alone behind a name may
   * be a member's.
   */
  private static final Pattern ROTATED =
      Pattern.compile(
          "(?<=\\.log|syslog|messages)\\.\\d{1,4}$|[-._]\\d{8}([-T_.]?\\d{4,6})?$"
              + "|[-._]\\d{4}-\\d{2}-\\d{2}([-T_]\\d{2}[-:]\\d{2}([-:]\\d{2}([.]\\d+)?)?)?Z?(?=(\\.log)?$)");

  /** Kubernetes numbers the logs of a container's lives; collectors record which life it was. */
  private static final Pattern LIFE =
      Pattern.compile("(\\d+|current|previous)(\\.insecure)?\\.log");

  /** Folders between a life's log and the pod's. */
  private static final Set<String> INNER = Set.of("logs", "etcd", "containers");

  /** {@code NAMESPACE_POD_UID}, as the kubelet names a pod's folder. */
  private static final Pattern POD_FOLDER = Pattern.compile("[^_]+_([^_]+)_[0-9a-f-]{32,36}");

  /** {@code POD_NAMESPACE_CONTAINER-ID.log}, as the kubelet names a container's link. */
  private static final Pattern CONTAINER_LINK =
      Pattern.compile("([^_]+)_([^_]+)_(.+)-[0-9a-f]{64}\\.log");

  /** Reads a file's name, with its folders. */
  public static LogName of(String file) {
    String path = PACKED.matcher(file).replaceFirst("");
    path = ROTATED.matcher(path).replaceFirst("");
    int slash = path.lastIndexOf('/');
    String name = path.substring(slash + 1);
    Matcher link = CONTAINER_LINK.matcher(name);
    if (link.matches()) {
      return new LogName(
          path.substring(0, slash + 1) + name.substring(0, link.end(3)), link.group(1));
    }
    return LIFE.matcher(name).matches() && slash > 0
        ? ofFolder(path.substring(0, slash))
        : new LogName(path, path);
  }

  private static LogName ofFolder(String folder) {
    String pod = folder;
    while (pod.indexOf('/') >= 0 && INNER.contains(pod.substring(pod.lastIndexOf('/') + 1))) {
      pod = pod.substring(0, pod.lastIndexOf('/'));
    }
    String name = pod.substring(pod.lastIndexOf('/') + 1);
    Matcher kubelets = POD_FOLDER.matcher(name);
    return new LogName(folder, kubelets.matches() ? kubelets.group(1) : name);
  }
}
