/** Compares the speed of {@code explain} with grep, jq and promtool. */
@NullMarked
package io.etcdprobe.lab.bench.past;

import org.jspecify.annotations.NullMarked;
