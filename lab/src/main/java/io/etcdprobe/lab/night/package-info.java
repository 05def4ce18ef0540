/** Draws and records a night in the lab. See {@code lab/night.md}. */
@NullMarked
package io.etcdprobe.lab.night;

import org.jspecify.annotations.NullMarked;
