/**
 * Exports results as Prometheus metrics. {@link io.etcdprobe.export.prometheus.MetricCatalog} lists
 * all metrics. {@link io.etcdprobe.export.prometheus.SidecarMetrics} counts samples immediately,
 * receives a report every one or two seconds, and exposes both through its registry:
 *
 * <pre>{@code
 * SidecarMetrics metrics = new SidecarMetrics(ElectionTiming.DEFAULT);
 * metrics.observe(sample);
 * metrics.update(report);
 * TextFormat.write004(writer, metrics.registry().metricFamilySamples());
 * }</pre>
 */
@NullMarked
package io.etcdprobe.export.prometheus;

import org.jspecify.annotations.NullMarked;
