/** Compares the time that two builds need for a healthy cluster. */
@NullMarked
package io.etcdprobe.lab.bench.speed;

import org.jspecify.annotations.NullMarked;
