package io.etcdprobe.core.common.json;

/** A record of which a list is an object in JSON, with the other components by the key. */
public interface Entry {

  /** The name in JSON. */
  String key();
}
