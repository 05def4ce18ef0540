/** Renders results as text, JSON, HTML and metrics, and serves them over HTTP. */
@NullMarked
package io.etcdprobe.export;

import org.jspecify.annotations.NullMarked;
