/**
 * What {@code explain} has read: files and other sources, their lines, and the members that these
 * name.
 */
@NullMarked
package io.etcdprobe.core.explain.source;

import org.jspecify.annotations.NullMarked;
