package io.etcdprobe.core.check;

import io.etcdprobe.core.watch.history.RecordedFinding;
import java.time.Instant;

/**
 * The incidents in a sidecar's history that have the same member and cause.
 *
 * @param count the number of incidents
 * @param first when the first incident began
 * @param last when the latest incident ended
 * @param elections the number of elections in these incidents
 * @param warning whether the problem disrupted the service, and is recent or recurring
 * @param undecided whether it would be a warning if the member crashed, which nothing shows
 * @param worst the main finding of the worst incident
 * @param latest the main finding of the latest incident
 */
public record RecordedProblem(
    long count,
    Instant first,
    Instant last,
    int elections,
    boolean warning,
    boolean undecided,
    RecordedFinding worst,
    RecordedFinding latest) {}
