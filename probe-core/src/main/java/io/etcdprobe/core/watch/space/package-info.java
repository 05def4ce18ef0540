/** Describes what fills a database, and chooses the steps that make room in it. */
@NullMarked
package io.etcdprobe.core.watch.space;

import org.jspecify.annotations.NullMarked;
