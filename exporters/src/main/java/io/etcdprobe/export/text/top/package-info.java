/** The text output of {@code top}. */
@NullMarked
package io.etcdprobe.export.text.top;

import org.jspecify.annotations.NullMarked;
