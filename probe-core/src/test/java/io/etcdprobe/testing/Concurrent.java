package io.etcdprobe.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Marks a method of an integration test that may run beside the other methods of its class, four at
 * a time. It must have its own cluster and directories, and tolerate delays. Classes never overlap.
 *
 * <p>A method of the same class that measures time needs {@code @ResourceLock(Concurrent.MACHINE)}.
 */
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock(value = Concurrent.MACHINE, mode = ResourceAccessMode.READ)
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Concurrent {

  /** The lock that keeps all concurrent methods out. */
  String MACHINE = "machine";
}
