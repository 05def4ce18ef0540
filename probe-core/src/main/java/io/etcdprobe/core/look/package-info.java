/**
 * What check finds when it runs a step that only looks, and the fix that takes that step's place.
 */
@NullMarked
package io.etcdprobe.core.look;

import org.jspecify.annotations.NullMarked;
