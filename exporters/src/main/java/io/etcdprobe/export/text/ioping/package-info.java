/** The text output of {@code ioping}, including ioping's number format and raw statistics. */
@NullMarked
package io.etcdprobe.export.text.ioping;

import org.jspecify.annotations.NullMarked;
