/**
 * Implements {@code etcd-probe report}, which turns results into an HTML page or Markdown text for
 * sharing.
 */
@NullMarked
package io.etcdprobe.cli.report;

import org.jspecify.annotations.NullMarked;
