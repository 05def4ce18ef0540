/**
 * Present and past incidents and their causes, for every command, the status page and the alerts.
 * The classes that read logs and metrics turn them into events (package {@code event}). They also
 * record what each input covers (package {@code evidence}). The {@code scoring} package groups the
 * events into claims and ranks the causes. {@code Assessment} makes incidents from the {@code
 * Observations} of all sources.
 *
 * <p>The {@code explain} command does not use the rules of the {@code watch} command, because those
 * rules need new metrics every few seconds. Logs and stored metrics are less detailed, so {@code
 * explain} has its own rules (docs/decisions/0026).
 */
@NullMarked
package io.etcdprobe.core.incident;

import org.jspecify.annotations.NullMarked;
