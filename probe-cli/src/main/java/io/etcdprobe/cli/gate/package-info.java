/** Waits until a member can be stopped or paused, for {@code can-stop} and {@code defrag}. */
@NullMarked
package io.etcdprobe.cli.gate;

import org.jspecify.annotations.NullMarked;
