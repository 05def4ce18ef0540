/** Formats the plan, the progress and the result of {@code defrag}. */
@NullMarked
package io.etcdprobe.export.text.defrag;

import org.jspecify.annotations.NullMarked;
