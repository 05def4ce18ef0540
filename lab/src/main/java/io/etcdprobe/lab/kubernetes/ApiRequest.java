package io.etcdprobe.lab.kubernetes;

import org.jspecify.annotations.Nullable;

/**
 * A completed request to an API server. Times are {@link System#nanoTime} values.
 *
 * @param server the index of the API server, where 0 is the server on m1's node
 * @param error the error message, or null if the request succeeded
 */
public record ApiRequest(int server, long sentNanos, long endNanos, @Nullable String error) {}
