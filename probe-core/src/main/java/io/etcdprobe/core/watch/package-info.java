/**
 * The engine of the live watch. Readings ({@code window}) become facts ({@code fact}), rules
 * ({@code rule}) suspect problems, and {@code judge} suppresses the effects of other problems and
 * tracks what remains as findings.
 */
@NullMarked
package io.etcdprobe.core.watch;

import org.jspecify.annotations.NullMarked;
