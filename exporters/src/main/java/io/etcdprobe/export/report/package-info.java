/**
 * Renders a result as an HTML page to share. Each result type has a {@link
 * io.etcdprobe.export.report.Chapter}.
 */
@NullMarked
package io.etcdprobe.export.report;

import org.jspecify.annotations.NullMarked;
