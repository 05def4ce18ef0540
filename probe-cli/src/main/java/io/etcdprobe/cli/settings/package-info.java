/**
 * Reads the settings that {@code watch} and {@code sidecar} share, and parses addresses. The order
 * of precedence is flag, environment variable, configuration file, and then etcdctl's variable.
 *
 * <p>All errors are detected before anything starts, and each is reported with the source of the
 * invalid value.
 */
@NullMarked
package io.etcdprobe.cli.settings;

import org.jspecify.annotations.NullMarked;
