/**
 * Looking back: what logs and metrics show of the past, and who took the control plane down.
 *
 * <p>Readers turn lines of logs and steps of metrics into {@link io.etcdprobe.core.explain.Event}s,
 * and a {@link io.etcdprobe.core.explain.EventStore} keeps them within bounds. {@link
 * io.etcdprobe.core.explain.IncidentJudge} finds the incidents and ranks who caused each one. The
 * judgement is pure: the same events give the same incidents.
 *
 * <p>The rules of {@code core.rule} look at seconds. A log line, or a scrape each 15 s, is another
 * kind of evidence, so it has rules of its own here; docs/decisions/0026 explains why.
 */
@NullMarked
package io.etcdprobe.core.explain;

import org.jspecify.annotations.NullMarked;
