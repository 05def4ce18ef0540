/** The model and the rules. This module does no I/O, reads no clock and starts no threads. */
@NullMarked
package io.etcdprobe.core;

import org.jspecify.annotations.NullMarked;
