/** Defines the fault types, their timing and their targets, and injects the faults. */
@NullMarked
package io.etcdprobe.lab.fault;

import org.jspecify.annotations.NullMarked;
