/** The text output of {@code etcd-probe check}. */
@NullMarked
package io.etcdprobe.export.text.check;

import org.jspecify.annotations.NullMarked;
