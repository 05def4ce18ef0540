package io.etcdprobe.watch.trace;

import com.fasterxml.jackson.core.type.TypeReference;
import io.etcdprobe.core.watch.window.WatchReadings;
import java.lang.reflect.Type;

/**
 * Names one kind of value that a command reads from outside. See {@link Inputs}.
 *
 * @param name the name in a recording. Existing recordings lack the input if it changes
 * @param type the type of the values, which a trace must be able to hold
 * @param role how the value is recorded and replayed
 */
public record Input<T>(String name, Type type, Role role) {

  /** How a value is recorded and replayed. */
  public enum Role {
    /**
     * The recorded run continues with the value as it was stored, which is rounded and has no keys.
     * So it cannot differ from its replay.
     */
    VALUE,
    /** Like a value, but a recording that lacks it gives null. */
    OPTIONAL,
    /** Like a value, but it advances the time of a replay, and cannot be read past its last one. */
    STEP,
    /** The recorded run continues with the original, because it needs the credentials in it. */
    SETUP
  }

  /** The readings for one evaluation of the rules. */
  public static final Input<WatchReadings> EVALUATION =
      of("evaluation", WatchReadings.class).as(Role.STEP);

  /** Returns an input of a plain type. */
  public static <T> Input<T> of(String name, Class<T> type) {
    return new Input<>(name, type, Role.VALUE);
  }

  /** Returns an input of a generic type, such as a list. */
  public static <T> Input<T> of(String name, TypeReference<T> type) {
    return new Input<>(name, type.getType(), Role.VALUE);
  }

  /** Returns this input in another role. */
  public Input<T> as(Role other) {
    return new Input<>(name, type, other);
  }

  /** Returns this input for one subject, such as an address or a file. */
  public Input<T> about(Object subject) {
    return new Input<>(name + " " + subject, type, role);
  }
}
