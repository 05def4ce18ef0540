/** Rules for how the members are set up: their certificates and settings. */
@NullMarked
package io.etcdprobe.core.watch.rule.setup;

import org.jspecify.annotations.NullMarked;
