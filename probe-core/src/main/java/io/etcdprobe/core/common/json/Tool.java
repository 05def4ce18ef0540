package io.etcdprobe.core.common.json;

/**
 * The program that produced a result.
 *
 * @param name always etcd-probe
 * @param version the version of etcd-probe
 */
public record Tool(String name, String version) {

  /** Returns the description of etcd-probe with the given version. */
  public static Tool version(String version) {
    return new Tool("etcd-probe", version);
  }
}
