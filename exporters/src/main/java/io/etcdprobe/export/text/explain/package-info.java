/** The text output of {@code explain}. */
@NullMarked
package io.etcdprobe.export.text.explain;

import org.jspecify.annotations.NullMarked;
