package io.etcdprobe.core.common.json;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A component of a record that is an empty text, 0, NaN or a given number if the value is unknown.
 * In JSON it is null then.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface MaybeUnknown {

  /** The number that stands for "unknown"; 0 is NaN where numbers have fractions. */
  int value() default 0;
}
