/**
 * Reads historical logs and metrics. {@link io.etcdprobe.logs.log.LogReader} reads etcd's logs, and
 * {@link io.etcdprobe.logs.metrics.MetricsDump} holds the metrics. The resulting events go into an
 * {@link io.etcdprobe.core.incident.event.EventStore}.
 *
 * <p>etcd 3.4 writes either capnslog lines ({@code DATE TIME LEVEL | PACKAGE: TEXT}) or zap's JSON.
 * Since 3.5 it uses only zap, in JSON or console format. Journald, the kubelet, Docker, {@code
 * kubectl logs} and syslog add a prefix to each line or wrap it in their own JSON. Unknown lines
 * are skipped.
 */
@NullMarked
package io.etcdprobe.logs.log;

import org.jspecify.annotations.NullMarked;
