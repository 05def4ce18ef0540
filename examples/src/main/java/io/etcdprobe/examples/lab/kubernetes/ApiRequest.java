package io.etcdprobe.examples.lab.kubernetes;

import org.jspecify.annotations.Nullable;

/**
 * A request to an API server that has ended. Times are those of {@link System#nanoTime}.
 *
 * @param server the index of the API server, from 0 for the one on m1's node
 * @param error null if the request succeeded
 */
public record ApiRequest(int server, long sentNanos, long endNanos, @Nullable String error) {}
