package io.etcdprobe.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks a unit test that goes through many recordings, inputs, classes or simulated hours. {@code
 * ./verify} leaves it out, and every other build runs it. If some of its cases are useful without
 * the others, use {@link Sweeps} instead.
 */
@Tag("sweep")
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface Sweep {}
