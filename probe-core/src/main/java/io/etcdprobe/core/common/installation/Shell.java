package io.etcdprobe.core.common.installation;

import io.etcdprobe.core.common.text.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The shell in which the user will paste the steps.
 *
 * @param user who ran etcd-probe
 * @param has whether this machine has a program
 * @param program how to call etcd-probe on this machine
 * @param runbook the path of the runbook on this machine
 * @param options the connection options that the user gave, which the next command needs too
 * @param etcdctl the variables with which etcdctl connects as etcd-probe did, such as {@code
 *     ETCDCTL_CACERT}
 * @param enter the words with which the user reaches the container that etcd-probe runs in, if any
 */
public record Shell(
    User user,
    Predicate<String> has,
    String program,
    String runbook,
    List<String> options,
    Map<String, String> etcdctl,
    List<String> enter) {

  /** Who ran etcd-probe. */
  public enum User {
    /** Root, without sudo. The machine may not even have sudo. */
    ROOT,
    /** A user who ran it with sudo. */
    SUDO,
    /** A user without privileges. */
    ORDINARY,
    /** A user of the kubectl plugin, who is not on a member's node. */
    KUBECTL,
    /** A service, whose steps are read later and on another machine. */
    SERVICE
  }

  /** The placeholder for the runbook's path in a step's text. It is also the default path. */
  public static final String RUNBOOK = "docs/runbook.md";

  /** How steps call this program before they are adapted. */
  public static final String PROGRAM = "etcd-probe";

  /** A shell about which nothing is known, so that steps stay as they are. */
  public static final Shell UNKNOWN =
      new Shell(User.SERVICE, _ -> true, PROGRAM, RUNBOOK, List.of(), Map.of());

  private static final String SUDO = "sudo";
  private static final Set<String> SEPARATORS = Set.of("|", "&&", ";");
  static final Set<String> CONNECTING = Set.of("check", "watch", "top", "can-stop", "defrag");

  public Shell {
    options = List.copyOf(options);
    etcdctl = Map.copyOf(etcdctl);
    enter = List.copyOf(enter);
  }

  /** Creates a shell on the machine where etcd-probe runs. */
  public Shell(
      User user,
      Predicate<String> has,
      String program,
      String runbook,
      List<String> options,
      Map<String, String> etcdctl) {
    this(user, has, program, runbook, options, etcdctl, List.of());
  }

  /** Returns a copy that knows how etcd-probe connected. */
  public Shell connected(List<String> given, Map<String, String> variables) {
    return new Shell(user, has, program, runbook, given, variables, enter);
  }

  /** Returns a copy with another test for installed programs. */
  public Shell withPrograms(Predicate<String> installed) {
    return new Shell(user, installed, program, runbook, options, etcdctl, enter);
  }

  /** Returns whether the user reads the steps on the machine where etcd-probe ran. */
  boolean present() {
    return user != User.SERVICE && user != User.KUBECTL;
  }

  /** Returns whether etcd-probe saw all that root can see, in front of the user. */
  boolean privileged() {
    return user == User.ROOT || user == User.SUDO;
  }

  /** Returns a step as it runs in this shell. Returns empty if nothing useful is left of it. */
  Optional<Step> fit(Step step) {
    Step linked = fillRunbook(step);
    boolean here = step.node() == null;
    List<String> words = new ArrayList<>();
    for (List<String> command : commands(step.command())) {
      boolean sudo = command.size() > 1 && command.getFirst().equals(SUDO);
      List<String> rest = new ArrayList<>(command.subList(sudo ? 1 : 0, command.size()));
      String name = rest.getFirst();
      if (here && name.equals(PROGRAM)) {
        rest.set(0, program);
        // Only discovery needs root, and the options replace it.
        if (addOptions(rest) && user == User.ORDINARY) {
          sudo = false;
        }
        rest.addAll(0, enter);
      } else if (here
          && !name.equals(program)
          && !enter.contains(name)
          && !name.startsWith("-")
          && !has.test(name)) {
        return linked.withoutCommand();
      }
      if (sudo && user != User.ROOT && (!here || has.test(SUDO))) {
        words.add(SUDO);
      }
      words.addAll(rest);
    }
    return Optional.of(linked.withCommand(words));
  }

  /**
   * Fills in {@link #RUNBOOK}. The space keeps a path that ends with it from being filled again.
   */
  Step fillRunbook(Step step) {
    return step.fillText(" " + RUNBOOK, " " + runbook);
  }

  /** Adds the connection options to a command that connects, and returns whether there are any. */
  private boolean addOptions(List<String> command) {
    if (options.isEmpty()
        || command.stream().limit(2).noneMatch(CONNECTING::contains)
        || command.contains("--replay")
        || command.contains(options.getFirst())) {
      return false;
    }
    command.addAll(command.size() - (SEPARATORS.contains(command.getLast()) ? 1 : 0), options);
    return true;
  }

  /** Splits a line into its commands. Each but the last ends with its separator. */
  private static List<List<String>> commands(List<String> line) {
    List<List<String>> commands = new ArrayList<>();
    for (int from = 0, i = 0; i < line.size(); i++) {
      if (SEPARATORS.contains(line.get(i)) || i == line.size() - 1) {
        commands.add(line.subList(from, i + 1));
        from = i + 1;
      }
    }
    return commands;
  }
}
