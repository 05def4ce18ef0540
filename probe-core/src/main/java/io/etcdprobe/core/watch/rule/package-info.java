/**
 * Rules are pure functions from facts to suspicions. They are grouped by subject, and no rule uses
 * another.
 */
@NullMarked
package io.etcdprobe.core.watch.rule;

import org.jspecify.annotations.NullMarked;
