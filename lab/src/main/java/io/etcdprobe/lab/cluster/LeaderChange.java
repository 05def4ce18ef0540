package io.etcdprobe.lab.cluster;

import org.jspecify.annotations.Nullable;

/**
 * The election of a leader in a new Raft term. The new leader may be the same member as before.
 *
 * @param atNanos when polling first showed that the previous leader's term had ended
 * @param ledNanos when polling first showed the new leader
 * @param from the previous leader, or null for the first election
 * @param to the new leader
 * @param term the term of the new leader
 */
public record LeaderChange(
    long atNanos, long ledNanos, @Nullable String from, String to, long term) {}
