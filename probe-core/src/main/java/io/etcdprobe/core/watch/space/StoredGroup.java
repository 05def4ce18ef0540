package io.etcdprobe.core.watch.space;

import org.jspecify.annotations.Nullable;

/**
 * The current keys under one prefix, including those under longer prefixes.
 *
 * @param name the prefix, followed by {@code /*}. Kubernetes objects are grouped as RESOURCE and
 *     RESOURCE/NAMESPACE
 * @param parent the name of the next shorter prefix; null if there is none
 * @param keys the number of keys
 * @param allCounted whether that number is exact. If not, the prefix may have more keys
 * @param bytes the size of the keys and their values, in bytes
 * @param estimated whether the size comes from a sample of the keys
 */
public record StoredGroup(
    String name,
    @Nullable String parent,
    long keys,
    boolean allCounted,
    long bytes,
    boolean estimated) {}
