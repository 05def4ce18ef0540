/** The text output of {@code can-stop}. */
@NullMarked
package io.etcdprobe.export.text.canstop;

import org.jspecify.annotations.NullMarked;
