package io.etcdprobe.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Marks a test class that asks real members from its own process, or starts commands with limits of
 * time. That process, and what it starts, has the {@link Priority} of a command meanwhile. Else it
 * would get no processor beside the commands of other tests, and its requests would time out.
 */
@ExtendWith(HighPriority.Extension.class)
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface HighPriority {

  /**
   * Whether its tests must see something within a few seconds. Then it also runs before the
   * commands of other tests. That helps only as long as few classes ask for it.
   */
  boolean timed() default false;

  /** Raises the priority, and takes it back. */
  final class Extension implements BeforeAllCallback, AfterAllCallback {

    @Override
    public void beforeAll(ExtensionContext context) throws Exception {
      boolean timed =
          AnnotationSupport.findAnnotation(context.getTestClass(), HighPriority.class)
              .map(HighPriority::timed)
              .orElse(false);
      Priority.own(timed ? Priority.TIMED : Priority.COMMAND);
    }

    @Override
    public void afterAll(ExtensionContext context) throws Exception {
      Priority.own(0);
    }
  }
}
