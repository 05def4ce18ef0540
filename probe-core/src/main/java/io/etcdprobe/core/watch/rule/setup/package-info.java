/** Rules about the members' certificates and settings. */
@NullMarked
package io.etcdprobe.core.watch.rule.setup;

import org.jspecify.annotations.NullMarked;
