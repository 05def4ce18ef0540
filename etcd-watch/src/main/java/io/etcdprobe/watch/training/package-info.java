/** Imitates a cluster while the JVM's startup cache is made. */
@NullMarked
package io.etcdprobe.watch.training;

import org.jspecify.annotations.NullMarked;
