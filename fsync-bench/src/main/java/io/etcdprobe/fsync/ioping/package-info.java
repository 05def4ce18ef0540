/**
 * Makes individual I/O requests to a directory, file or device, as ioping does.
 *
 * <pre>{@code
 * try (IopingRun run = IopingRun.open(options, warnings, warmup)) {
 *   RequestReport result = run.make(observer);
 * }
 * }</pre>
 *
 * <p>In a directory, the run creates an unnamed file and fills it with random data. The file
 * disappears when its descriptor is closed, so nothing remains no matter how the process exits. The
 * timing, order and contents of the requests match ioping 1.3. With the same seed, both tools make
 * the same requests.
 */
@NullMarked
package io.etcdprobe.fsync.ioping;

import org.jspecify.annotations.NullMarked;
