/** The command {@code risk}. */
@NullMarked
package io.etcdprobe.cli.risk;

import org.jspecify.annotations.NullMarked;
