/**
 * Finds the most written keys. Writes are counted per key group, using little memory regardless of
 * the number of keys. This package sees only the sizes of values, never their content.
 */
@NullMarked
package io.etcdprobe.core.attribution.keys;

import org.jspecify.annotations.NullMarked;
