/**
 * Which keys are written most: writes counted in groups of keys, in little memory however many keys
 * there are. Values never come here, only their sizes.
 */
@NullMarked
package io.etcdprobe.core.attribution.keys;

import org.jspecify.annotations.NullMarked;
