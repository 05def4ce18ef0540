/** The text output of {@code preflight}. */
@NullMarked
package io.etcdprobe.export.text.preflight;

import org.jspecify.annotations.NullMarked;
