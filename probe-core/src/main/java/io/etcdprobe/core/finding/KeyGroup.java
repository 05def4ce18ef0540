package io.etcdprobe.core.finding;

/**
 * The write rate of a key or a group of keys. A group's values exclude the keys that have their own
 * entry.
 *
 * @param name the key, or a common key prefix followed by {@code /*}. Kubernetes objects are named
 *     RESOURCE/NAMESPACE/NAME
 * @param putsPerSecond puts per second, 0 or more
 * @param deletesPerSecond deletes per second, including those caused by expired leases, 0 or more
 * @param bytesPerSecond size of the written keys and values, in bytes per second, 0 or more
 * @param changesShare the group's share of all puts and deletes, 0 to 1
 * @param bytesShare the group's share of all written bytes, 0 to 1
 */
public record KeyGroup(
    String name,
    double putsPerSecond,
    double deletesPerSecond,
    double bytesPerSecond,
    double changesShare,
    double bytesShare) {

  /**
   * Returns the mean size of a written key and its value, in bytes, or 0 if there were only
   * deletes.
   */
  public double meanBytes() {
    return putsPerSecond > 0 ? bytesPerSecond / putsPerSecond : 0;
  }
}
