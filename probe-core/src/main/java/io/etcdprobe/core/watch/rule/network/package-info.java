/** Rules about the links between members. */
@NullMarked
package io.etcdprobe.core.watch.rule.network;

import org.jspecify.annotations.NullMarked;
