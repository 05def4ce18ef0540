package io.etcdprobe.core.common.text;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The node on which a step must run. A name is untrusted, and a role is our own text. In JSON, a
 * name is a string, and a role is an object such as {@code {"role": "each-member"}}.
 */
public sealed interface Where {

  /** Returns the words that follow "on". They are safe to print. */
  String text();

  /** Returns the JSON form. */
  @JsonValue
  default Object stored() {
    return this instanceof Role role ? Map.of("role", role.key()) : text();
  }

  /**
   * Returns the node of a member, or those of a list of members. A label that does not look like a
   * name is not repeated, because it could add an instruction of its own.
   */
  static Where of(String label) {
    return Step.name(label).equals(label) ? new Named(label) : Role.THAT_MEMBER;
  }

  /**
   * Reads the JSON form. Use {@link #of} for a name from elsewhere.
   *
   * @throws IllegalArgumentException if it is neither a name nor a role
   */
  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  static Where restore(Object stored) {
    return stored instanceof String name
        ? new Named(name)
        : Stream.of(Role.values())
            .filter(role -> role.stored().equals(stored))
            .findFirst()
            .orElseThrow(() -> new IllegalArgumentException("expected a name or a role"));
  }

  /** The node of a member, or those of a list of members. */
  record Named(String text) implements Where {
    /** Cuts off the text where it stops looking like a name. */
    public Named {
      text = Step.name(text);
    }
  }

  /** Nodes that are described, because their names are unknown or do not matter. */
  enum Role implements Where {
    /** All members. */
    EACH_MEMBER("each member"),
    /** All members, but never two at once. */
    EACH_IN_TURN("each member in turn"),
    /** All members but the one that was just measured. */
    EACH_OTHER_MEMBER("each other member"),
    /** The members whose logs were not read. */
    OTHER_MEMBERS("the other members"),
    /** Any member but the local one. */
    ANOTHER_MEMBER("another member"),
    /** Any member. */
    ANY_MEMBER("a member"),
    /** The member that the result or the step's text describes. */
    THAT_MEMBER("that member"),
    /** The only member in question. */
    MEMBERS_NODE("the member's node"),
    /** Any member, for the reader of a client's log. */
    ETCD_NODE("an etcd node"),
    /** Any member, for a user of kubectl. */
    CONTROL_PLANE("a control-plane node"),
    /** The machine that was tested, which may have no member. */
    THIS_MACHINE("this machine");

    private final String text;

    Role(String text) {
      this.text = text;
    }

    @Override
    public String text() {
      return text;
    }

    /** Returns the name in JSON. */
    public String key() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }
}
