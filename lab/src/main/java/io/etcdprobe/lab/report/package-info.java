/** Renders tables as text or JSON. */
@NullMarked
package io.etcdprobe.lab.report;

import org.jspecify.annotations.NullMarked;
