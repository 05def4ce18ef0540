/** Scores a recorded night. See {@code lab/night.md}. */
@NullMarked
package io.etcdprobe.lab.night.score;

import org.jspecify.annotations.NullMarked;
