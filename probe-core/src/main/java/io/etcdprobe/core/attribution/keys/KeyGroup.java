package io.etcdprobe.core.attribution.keys;

/**
 * How much a key or a group of keys is written. Keys that have an entry of their own are not in the
 * group's figures.
 *
 * @param name the key, or the prefix of several keys and {@code /*}; objects of Kubernetes as
 *     RESOURCE/NAMESPACE/NAME
 * @param putsPerSecond writes of a value, 0 or more
 * @param deletesPerSecond deletions, also those of expired leases, 0 or more
 * @param bytesPerSecond size of the written keys and values, 0 or more
 * @param changesShare its part of all puts and deletes, 0 to 1
 * @param bytesShare its part of all bytes, 0 to 1
 */
public record KeyGroup(
    String name,
    double putsPerSecond,
    double deletesPerSecond,
    double bytesPerSecond,
    double changesShare,
    double bytesShare) {

  /** Mean size of a written key with its value, in bytes; 0 if there was only deleted. */
  public double meanBytes() {
    return putsPerSecond > 0 ? bytesPerSecond / putsPerSecond : 0;
  }
}
