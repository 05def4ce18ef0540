/**
 * Reads {@code /metrics}, {@code /debug/vars} and {@code /health} from one member over HTTP. Each
 * request has a deadline and is not retried.
 *
 * <pre>{@code
 * var parser = MetricsReadings.parser();
 * var member = new MemberHttp(() -> tls, URI.create("https://10.0.0.1:2379"), Duration.ofSeconds(2));
 * MetricsReading reading = member.metrics(parser);
 * double hasLeader = reading.value(EtcdMetric.HAS_LEADER);
 * }</pre>
 *
 * <p>All data from the server is treated as hostile, so every length is limited. Invalid data
 * causes a {@link io.etcdprobe.watch.client.parse.SourceException} with a one-line message for the
 * user.
 */
@NullMarked
package io.etcdprobe.watch.client.http;

import org.jspecify.annotations.NullMarked;
