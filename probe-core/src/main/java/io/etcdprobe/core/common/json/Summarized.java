package io.etcdprobe.core.common.json;

/**
 * A value that is no record itself and appears in JSON as one. Its class has a static method {@code
 * of} that takes this record and restores the value.
 *
 * @param <S> the record
 */
public interface Summarized<S extends Record> {

  /** The value as a record. */
  S summary();
}
