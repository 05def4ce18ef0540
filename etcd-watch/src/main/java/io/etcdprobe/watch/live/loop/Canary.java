package io.etcdprobe.watch.live.loop;

/**
 * Configures the key for test reads and writes.
 *
 * @param key the key to read, which does not have to exist
 * @param written whether test writes are also sent. They never change or create the key.
 */
public record Canary(String key, boolean written) {

  public static final String DEFAULT_KEY = "etcd-probe/canary";
}
