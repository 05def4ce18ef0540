/**
 * Text from users, files and the network, made safe for output, and the steps that tell the user
 * what to do.
 */
@NullMarked
package io.etcdprobe.core.common.text;

import org.jspecify.annotations.NullMarked;
