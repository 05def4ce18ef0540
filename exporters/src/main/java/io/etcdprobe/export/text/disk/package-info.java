/** The text output of {@code disk} and {@code compare}. */
@NullMarked
package io.etcdprobe.export.text.disk;

import org.jspecify.annotations.NullMarked;
