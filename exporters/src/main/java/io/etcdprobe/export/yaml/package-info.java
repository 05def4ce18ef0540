/**
 * Reads YAML files that people write: small, plain, and not trusted. {@link
 * io.etcdprobe.export.yaml.YamlReader} gives their parts with the lines, so that a reader can
 * report where a fault is.
 */
@NullMarked
package io.etcdprobe.export.yaml;

import org.jspecify.annotations.NullMarked;
