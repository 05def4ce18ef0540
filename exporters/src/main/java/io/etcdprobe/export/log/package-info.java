/**
 * Writes lines to a stream or file on a dedicated thread. This package is the only place where
 * lines are dropped, and it counts every dropped line.
 */
@NullMarked
package io.etcdprobe.export.log;

import org.jspecify.annotations.NullMarked;
