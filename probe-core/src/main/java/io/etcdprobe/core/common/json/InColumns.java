package io.etcdprobe.core.common.json;

/**
 * A record whose only component is a list of records. In JSON it is an object with a column for
 * each of their figures, so that each name is written once.
 */
public interface InColumns {}
