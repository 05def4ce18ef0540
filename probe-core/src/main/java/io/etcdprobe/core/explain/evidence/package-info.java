/**
 * Describes the sources that {@code explain} read: the members and times they cover, their totals
 * and their errors.
 */
@NullMarked
package io.etcdprobe.core.explain.evidence;

import org.jspecify.annotations.NullMarked;
