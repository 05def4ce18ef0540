/**
 * Extracts log lines from the JSON and CSV exports of log stores and tools. Identifies the member
 * of each line from the accompanying fields, but does not interpret the line itself.
 */
@NullMarked
package io.etcdprobe.watch.explain.input;

import org.jspecify.annotations.NullMarked;
