package io.etcdprobe.core.common.json;

/**
 * What made a result.
 *
 * @param name always etcd-probe
 * @param version its version
 */
public record Tool(String name, String version) {

  /** This program in a version. */
  public static Tool version(String version) {
    return new Tool("etcd-probe", version);
  }
}
