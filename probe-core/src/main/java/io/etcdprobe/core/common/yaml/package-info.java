/**
 * Reads small, simple, untrusted YAML files that are written by hand. {@link
 * io.etcdprobe.core.common.yaml.YamlReader} returns nodes with line numbers, so that callers can
 * report where an error is.
 */
@NullMarked
package io.etcdprobe.core.common.yaml;

import org.jspecify.annotations.NullMarked;
