/**
 * Renders saved JSON results as a shareable report, either as one HTML page or as Markdown for a
 * ticket. Each result type has a {@link io.etcdprobe.export.report.Chapter} implementation and an
 * entry in {@link io.etcdprobe.export.report.Kind}.
 */
@NullMarked
package io.etcdprobe.export.report;

import org.jspecify.annotations.NullMarked;
