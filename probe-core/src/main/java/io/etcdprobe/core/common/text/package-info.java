/** Text from users, files and the network, made safe for output. */
@NullMarked
package io.etcdprobe.core.common.text;

import org.jspecify.annotations.NullMarked;
