/**
 * Groups events into claims and ranks the causes of each claim. The entry point is {@link
 * io.etcdprobe.core.incident.scoring.IncidentFinder}.
 */
@NullMarked
package io.etcdprobe.core.incident.scoring;

import org.jspecify.annotations.NullMarked;
