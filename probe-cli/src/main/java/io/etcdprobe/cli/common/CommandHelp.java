package io.etcdprobe.cli.common;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares the parts of a command's help that picocli's annotations do not support.
 *
 * <p>Besides these parts, {@code --help} shows the first paragraph of the command's description.
 * For each option, it shows only the first line of the description. {@code --help-all} and the man
 * page show everything.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface CommandHelp {

  /** The headings under which {@code etcd-probe --help} lists the commands. */
  enum Task {
    DIAGNOSE("Diagnose a cluster"),
    TEST("Test hardware for etcd"),
    OPERATE("Operate"),
    OTHER("Other");

    private final String heading;

    Task(String heading) {
      this.heading = heading;
    }

    public String heading() {
      return heading;
    }
  }

  /** Returns the heading under which {@code etcd-probe --help} lists this command. */
  Task task() default Task.OTHER;

  /** Returns the page that the help ends with, as a path from the root of the repository. */
  String page();

  /** Returns example shell commands that work as written. Each may end with " # " and a comment. */
  String[] examples();

  /** Returns the options that most people need, in the order in which the help shows them. */
  String[] options() default {};
}
