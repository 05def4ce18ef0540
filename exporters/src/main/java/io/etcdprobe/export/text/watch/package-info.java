/** The text output of {@code watch}, for one cluster or a fleet. */
@NullMarked
package io.etcdprobe.export.text.watch;

import org.jspecify.annotations.NullMarked;
