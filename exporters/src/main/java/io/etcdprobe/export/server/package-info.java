/**
 * Serves metrics, the status page, JSON and health checks over HTTP or HTTPS. The listener uses the
 * same web configuration file format as Prometheus exporters.
 *
 * <pre>{@code
 * ListenOptions options = new ListenOptions("127.0.0.1", 9579, null);
 * try (HttpListener listener =
 *     HttpListener.start(options, metrics, latest::get, week, traces, history, inspect, peers)) {
 *   listener.address();
 * }
 * }</pre>
 */
@NullMarked
package io.etcdprobe.export.server;

import org.jspecify.annotations.NullMarked;
