/** Renders tables as text or JSON. */
@NullMarked
package io.etcdprobe.examples.report;

import org.jspecify.annotations.NullMarked;
