/**
 * Reads one member over HTTP: {@code /metrics}, {@code /debug/vars} and {@code /health}. Each page
 * is read once, within a deadline.
 *
 * <pre>{@code
 * var parser = MetricsReadings.parser();
 * var member = new MemberHttp(() -> tls, URI.create("https://10.0.0.1:2379"), Duration.ofSeconds(2));
 * MetricsReading reading = member.metrics(parser);
 * double hasLeader = reading.value(EtcdMetric.HAS_LEADER);
 * }</pre>
 *
 * <p>All data from the other side is treated as hostile: every length has a limit. Invalid data
 * becomes a {@link io.etcdprobe.watch.client.parse.SourceException} with one line for the user.
 */
@NullMarked
package io.etcdprobe.watch.client.http;

import org.jspecify.annotations.NullMarked;
