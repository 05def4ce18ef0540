/**
 * Decides whether a member may be stopped. The input is the cluster state, and the output is an
 * answer with reasons. Missing data leads to "unknown", never to "yes".
 */
@NullMarked
package io.etcdprobe.core.canstop;

import org.jspecify.annotations.NullMarked;
