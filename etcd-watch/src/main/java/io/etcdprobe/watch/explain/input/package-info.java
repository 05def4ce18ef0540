/**
 * Takes the lines of logs out of what log stores and tools export: JSON in any shape, and CSV. It
 * finds whose a line is by the names of the fields beside it, and does not know what a line means.
 */
@NullMarked
package io.etcdprobe.watch.explain.input;

import org.jspecify.annotations.NullMarked;
