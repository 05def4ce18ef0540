/** Records the inputs of the live rules in a text file, and reads them back for a replay. */
@NullMarked
package io.etcdprobe.watch.trace;

import org.jspecify.annotations.NullMarked;
