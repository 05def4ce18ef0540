/**
 * Reads logs and metrics of the time before: {@link io.etcdprobe.watch.explain.log.LogReader}
 * etcd's logs, {@link io.etcdprobe.watch.explain.metrics.MetricsDump} metrics that were saved. Both
 * put what they find into a {@link io.etcdprobe.core.explain.event.EventStore}.
 *
 * <p>etcd 3.4 writes either capnslog lines ({@code DATE TIME LEVEL | PACKAGE: TEXT}) or zap's JSON;
 * since 3.5 it is zap only, as JSON or for the console. Journald, the kubelet, Docker, {@code
 * kubectl logs} and syslog put something before each line, or wrap it in JSON of their own. A line
 * that is not known passes.
 */
@NullMarked
package io.etcdprobe.watch.explain.log;

import org.jspecify.annotations.NullMarked;
