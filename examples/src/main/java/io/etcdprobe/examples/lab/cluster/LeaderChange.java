package io.etcdprobe.examples.lab.cluster;

import org.jspecify.annotations.Nullable;

/**
 * The election of a leader in a later term. The new leader may be the same member as before.
 *
 * @param atNanos when the previous leader's term was first seen to be over
 * @param ledNanos when the new leader was first seen as leader
 * @param from the previous leader, or null for the first election
 * @param to the new leader
 * @param term the term of the new leader
 */
public record LeaderChange(
    long atNanos, long ledNanos, @Nullable String from, String to, long term) {}
