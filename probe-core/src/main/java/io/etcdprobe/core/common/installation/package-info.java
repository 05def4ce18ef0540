/** Adapts advice to the way etcd is installed, and to the user's shell. */
@NullMarked
package io.etcdprobe.core.common.installation;

import org.jspecify.annotations.NullMarked;
