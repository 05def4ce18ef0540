/**
 * Models I/O requests as ioping issues and counts them, including filters and statistics.
 *
 * <p>The arithmetic matches ioping 1.3, so the same requests give the same output. Sums use double
 * precision, and {@code mdev} is the square root of the mean square minus the squared mean.
 */
@NullMarked
package io.etcdprobe.core.disk.ioping;

import org.jspecify.annotations.NullMarked;
