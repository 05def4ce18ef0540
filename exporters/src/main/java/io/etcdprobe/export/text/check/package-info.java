/** The checklist of {@code etcd-probe check} as text. */
@NullMarked
package io.etcdprobe.export.text.check;

import org.jspecify.annotations.NullMarked;
