/**
 * Manages the processes that an example starts, and cleans up everything that the example creates.
 */
@NullMarked
package io.etcdprobe.lab.process;

import org.jspecify.annotations.NullMarked;
