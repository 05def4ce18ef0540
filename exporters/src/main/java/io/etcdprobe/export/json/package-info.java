/** Writes results as JSON with a documented schema, and reads them back. */
@NullMarked
package io.etcdprobe.export.json;

import org.jspecify.annotations.NullMarked;
