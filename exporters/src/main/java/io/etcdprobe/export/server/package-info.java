/**
 * The listener: metrics, status page, JSON and health over HTTP or HTTPS, with the web
 * configuration file of Prometheus's exporters.
 *
 * <pre>{@code
 * ListenOptions options = new ListenOptions("127.0.0.1", 9579, null);
 * try (HttpListener listener =
 *     HttpListener.start(options, metrics, latest::get, heatmap, history, inspect)) {
 *   listener.address();
 * }
 * }</pre>
 */
@NullMarked
package io.etcdprobe.export.server;

import org.jspecify.annotations.NullMarked;
