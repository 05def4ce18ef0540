package io.etcdprobe.core.common.json;

/** Marks a type that tells the user what to do. {@link Json#mapper} reads lists of it as empty. */
public interface Advice {}
