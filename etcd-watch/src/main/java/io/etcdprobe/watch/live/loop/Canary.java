package io.etcdprobe.watch.live.loop;

/**
 * The key for test reads and writes.
 *
 * @param key is read, whether it exists or not
 * @param written whether test writes are sent as well. They never change or create the key
 */
public record Canary(String key, boolean written) {}
