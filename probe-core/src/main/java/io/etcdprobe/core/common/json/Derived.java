package io.etcdprobe.core.common.json;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Methods of a record whose results stand before its components in JSON. They follow from the
 * components, so they are written and not read.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Derived {

  /** The names of the methods, in the order of their keys. An empty result is null. */
  String[] value();
}
