/** Exports results as an interval log that the HdrHistogram tools can read. */
@NullMarked
package io.etcdprobe.export.hdr;

import org.jspecify.annotations.NullMarked;
