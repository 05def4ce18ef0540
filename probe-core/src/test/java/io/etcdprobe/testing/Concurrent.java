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
 * Marks an integration test method that may run in parallel with other methods of its class, four
 * at a time. It must have its own cluster and directories, and tolerate delays. Test classes never
 * run in parallel.
 *
 * <p>A method of the same class that measures time needs {@code @ResourceLock(Concurrent.MACHINE)}.
 */
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock(value = Concurrent.MACHINE, mode = ResourceAccessMode.READ)
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Concurrent {

  /** The resource lock that a test takes to exclude all concurrent methods. */
  String MACHINE = "machine";
}
