/** Imitates a cluster while the JVM's startup caches are made. */
@NullMarked
package io.etcdprobe.watch.training;

import org.jspecify.annotations.NullMarked;
