package io.etcdprobe.core.common.installation;

import io.etcdprobe.core.common.json.Keyed;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One call of a program in a step's command. A step stores words, because it is saved and sent as
 * JSON. They are parsed here, and nowhere else.
 *
 * @param sudo whether it runs with sudo
 * @param operator the shell operator that joins it to the next call; null for the last one
 */
record Call(boolean sudo, String program, List<String> arguments, @Nullable String operator) {

  static final String SUDO = "sudo";

  private static final Set<String> JOINING = Set.of("|", "&&", ";");

  /** The subcommands of etcd-probe that read a cluster. */
  enum Subcommand implements Keyed {
    CHECK,
    RISK,
    WATCH,
    TOP,
    CAN_STOP,
    DEFRAG,
    EXPLAIN;

    /** Returns whether it connects to etcd, and so takes the connection options. */
    boolean connects() {
      return this != EXPLAIN;
    }
  }

  /** Splits a command into its calls. */
  static List<Call> parse(List<String> command) {
    List<Call> calls = new ArrayList<>();
    for (int from = 0, i = 0; i < command.size(); i++) {
      boolean joins = i > from && JOINING.contains(command.get(i));
      if (joins || i == command.size() - 1) {
        calls.add(of(command.subList(from, joins ? i : i + 1), joins ? command.get(i) : null));
        from = i + 1;
      }
    }
    return calls;
  }

  private static Call of(List<String> words, @Nullable String operator) {
    boolean sudo = words.size() > 1 && words.getFirst().equals(SUDO);
    int program = sudo ? 1 : 0;
    return new Call(sudo, words.get(program), words.subList(program + 1, words.size()), operator);
  }

  /** Returns the command that makes the calls. This is the inverse of {@link #parse}. */
  static List<String> join(List<Call> calls) {
    return calls.stream().flatMap(Call::words).toList();
  }

  private Stream<String> words() {
    return Stream.of(
            Stream.of(SUDO).filter(_ -> sudo),
            Stream.of(program),
            arguments.stream(),
            Stream.ofNullable(operator))
        .flatMap(each -> each);
  }

  /** Returns whether it runs etcd-probe, and was not adapted to another path yet. */
  boolean isProbe() {
    return program.equals(Shell.PROGRAM);
  }

  /** Returns whether it has no program, and only shows flags that the user should set. */
  boolean isFlags() {
    return program.startsWith("-");
  }

  /** Returns the subcommand, if this runs etcd-probe on a cluster. */
  Optional<Subcommand> subcommand() {
    return Stream.of(Subcommand.values())
        .filter(each -> isProbe() && arguments.indexOf(each.key()) == 0)
        .findFirst();
  }

  /** Returns whether it changes the cluster or reads all keys, which a limited user may not. */
  boolean needsRootRole() {
    return subcommand()
        .filter(each -> each == Subcommand.TOP || each == Subcommand.DEFRAG || has("--move-leader"))
        .isPresent();
  }

  boolean has(String option) {
    return arguments.contains(option);
  }

  Call withSudo(boolean other) {
    return new Call(other, program, arguments, operator);
  }

  Call withProgram(String other) {
    return new Call(sudo, other, arguments, operator);
  }

  /** Returns a copy with arguments before its own, such as kubectl's global options. */
  Call prepend(List<String> first) {
    return new Call(sudo, program, concat(first, arguments), operator);
  }

  Call append(List<String> last) {
    return new Call(sudo, program, concat(arguments, last), operator);
  }

  /** Appends the options that it lacks. Each option is followed by its value. */
  Call withDefaults(List<String> options) {
    return append(
        options.stream()
            .gather(Gatherers.windowFixed(2))
            .filter(option -> !has(option.getFirst()))
            .flatMap(List::stream)
            .toList());
  }

  /** Returns a call of a launcher, such as {@code kubectl exec POD --}, that makes this call. */
  Call through(List<String> launcher) {
    return launcher.isEmpty()
        ? this
        : prepend(concat(launcher.subList(1, launcher.size()), List.of(program)))
            .withProgram(launcher.getFirst());
  }

  private static List<String> concat(List<String> first, List<String> then) {
    return Stream.concat(first.stream(), then.stream()).toList();
  }
}
