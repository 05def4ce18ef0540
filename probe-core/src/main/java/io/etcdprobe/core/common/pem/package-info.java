/**
 * Parses keys in the PEM format that openssl and similar tools write. The caller reads the file and
 * adds its name to error messages.
 */
@NullMarked
package io.etcdprobe.core.common.pem;

import org.jspecify.annotations.NullMarked;
