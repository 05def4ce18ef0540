/** Ranks the members for a Java program. */
@NullMarked
package io.etcdprobe.logs.risk;

import org.jspecify.annotations.NullMarked;
