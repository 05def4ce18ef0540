package io.etcdprobe.core.watch.history;

import java.time.Instant;

/**
 * A change of the leader.
 *
 * @param time when the new leader was first seen, in UTC
 * @param from the name of the previous leader
 * @param to the name of the new leader
 * @param planned whether the leadership was transferred on request, without an election timeout
 */
public record LeaderChange(Instant time, String from, String to, boolean planned) {}
