/** Removes keys, values and credentials from logs, flags and messages. */
@NullMarked
package io.etcdprobe.watch.explain.scrub;

import org.jspecify.annotations.NullMarked;
