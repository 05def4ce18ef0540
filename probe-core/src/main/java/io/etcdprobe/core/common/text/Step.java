package io.etcdprobe.core.common.text;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.google.errorprone.annotations.CompileTimeConstant;
import io.etcdprobe.core.common.json.Advice;
import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.text.Argument.Trusted;
import io.etcdprobe.core.common.text.Argument.Untrusted;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One thing that the user should do. A rule creates it without knowing how etcd is installed, and
 * {@code Installation.fit} then adapts it (decision 0064).
 *
 * @param text the instruction. It has no final punctuation if a command follows
 * @param command the words of the command, without shell quotes; empty if there is none. A word
 *     that is a shell operator, such as a pipe, joins two commands
 * @param action what the step does; null if that does not affect how it is selected or adapted
 * @param node the member on whose node the command must run, or a role such as each member; null if
 *     it runs where etcd-probe ran
 * @param fallback the step to show if the command cannot run. Its text is empty to leave the step
 *     out. It is null if the text makes sense alone
 * @param unfilled whether the text asks the user to fill in placeholders of the command
 * @param origin the entry that the command came from; null if there is none. Recordings and the
 *     reports of sidecars lack it, so there it is looked up by the command
 */
public record Step(
    String text,
    List<String> command,
    @Nullable Action action,
    @Nullable Where node,
    @JsonIgnore @Nullable Step fallback,
    @JsonIgnore @JsonSetter(nulls = Nulls.SET) boolean unfilled,
    @JsonIgnore @Nullable HostCommand origin)
    implements Advice {

  /** What a step does. Code selects and adapts steps by this, and not by their text. */
  public enum Action implements Keyed {
    /** Measures a member on its own node. */
    CHECK,
    /** Moves the leadership away from a member, which harms no client. */
    MOVE_LEADER,
    /** Cuts the clients off from a member, so that they use another one. */
    FAIL_OVER,
    /** Repeats the present command on a member's node. */
    RERUN_ON_NODE,
    /** Repeats the present command until it succeeds. */
    WAIT,
    /** Shows the evidence for a past incident. */
    SHOW_TIMELINE,
    /** Runs etcdctl. */
    ETCDCTL,
    /** Shows a member's log. */
    READ_LOG,
    /** Restarts a member with other flags. Until it is adapted, the command is those flags. */
    CHANGE_FLAGS,
    /** Works like {@link #CHANGE_FLAGS}, for a member that is not running. */
    FIX_FLAGS,
    /** Restarts a member, in a way that only the text describes. */
    RESTART,
    /** Works like {@link #CHANGE_FLAGS}, unless the member already has auto-compaction. */
    AUTO_COMPACT,
    /** Removes the resource limits of a member's pod. */
    LIFT_POD_LIMITS,
    /** Shows a pod that slows its node's member. Adapting it adds the steps that move the pod. */
    MOVE_POD,
    /** Begins the new mount of a file system that has stopped. */
    MOUNT_AGAIN,
    /** Starts a member that is down. */
    START,
    /** Keeps a member's supervisor from ending it while it starts. */
    ALLOW_SLOW_START,
    /** Stops a member. */
    STOP,
    /** Renews a member's certificates. */
    RENEW_CERTIFICATES
  }

  /** The only words that a shell may interpret. All other words are literal. */
  public static final Set<String> OPERATORS =
      Set.of("|", "&&", ";", "</dev/null", "2>/dev/null", "$(", ")", "\"$(", ")\"", "$$");

  /** The start of the word that gives etcdctl its endpoint. */
  public static final String ENDPOINTS = "ETCDCTL_ENDPOINTS=";

  private static final Pattern WORD = Pattern.compile("'([^']*)'|;|[^ ;]+");

  /** Matches one name, or a list such as "m1, m2 and m3". A name may have its (host:port). */
  private static final Pattern NAMES =
      Pattern.compile(
          "NAME(?:(?:, | and )NAME){0,15}"
              .replace(
                  "NAME",
                  "[\\p{L}\\d_.:/@%+=*\\[\\]-]{1,253}" + "(?: \\([\\w.:\\[\\]-]{1,253}:\\d+\\))?"));

  public Step {
    command = List.copyOf(command);
    origin = origin == null ? HostCommand.of(command) : origin;
  }

  /** Creates a step that runs where etcd-probe ran. */
  public Step(String text, List<String> command) {
    this(text, command, null, null, null, false, null);
  }

  /** Creates a step without a command, from full sentences. */
  public static Step of(String text) {
    return new Step(text, List.of());
  }

  /** Creates a step that runs etcd-probe. The command is written as for {@link #words}. */
  public static Step run(String text, @CompileTimeConstant String constant) {
    return of(text).words(constant);
  }

  /** Creates a step that runs another program. */
  public static Step run(String text, HostCommand command) {
    return new Step(text, command.words(), null, null, null, false, command);
  }

  /** Creates a step that runs {@code check} on a node. It is left out if that is what just ran. */
  public static Step check(String text, String node) {
    return check(text, Where.of(node));
  }

  /** Works like {@link #check(String, String)}, for a node that may have no name. */
  public static Step check(String text, Where node) {
    return run(text, "sudo etcd-probe check").as(Action.CHECK).on(node);
  }

  /** Creates a step that runs etcdctl against the endpoint that etcd-probe used. */
  public static Step etcdctl(String text, String arguments) {
    return of(text).callEtcdctl(arguments);
  }

  /**
   * Creates a step that runs etcdctl against an endpoint. It sets a variable, because etcdctl
   * rejects a flag whose variable is set in the user's shell.
   */
  public static Step etcdctl(String text, String endpoint, String arguments) {
    return run(text, "env").literal(ENDPOINTS + endpoint).callEtcdctl(arguments);
  }

  private Step callEtcdctl(String arguments) {
    return words("etcdctl").append(split(arguments).map(Step::noOperator)).as(Action.ETCDCTL);
  }

  /** Creates a step that shows a member's log. */
  public static Step readLog(String text, @Nullable String node) {
    return run(text, "sudo etcd-probe explain").as(Action.READ_LOG).on(node);
  }

  /**
   * Creates a step that restarts a member with other flags.
   *
   * @param text the purpose, such as "Raise the quota"
   * @param flags each {@code --name=value} to set it, or {@code --name} to remove it
   */
  public static Step changeFlags(String text, @Nullable String node, List<String> flags) {
    return new Step(text, flags, Action.CHANGE_FLAGS, null, null, false, null).on(node);
  }

  /** Creates a step that starts a member. The text is a full sentence. */
  public static Step start(String text, @Nullable String node) {
    return of(text).as(Action.START).on(node);
  }

  /** Creates a step that gives a member more time to start. The text is a full sentence. */
  public static Step allowSlowStart(String text, @Nullable String node) {
    return of(text).as(Action.ALLOW_SLOW_START).on(node);
  }

  /** Creates a step that renews a member's certificates. The text is a full sentence. */
  public static Step renewCertificates(String text, @Nullable String node) {
    return of(text).as(Action.RENEW_CERTIFICATES).on(node);
  }

  /**
   * Returns an untrusted name, or a list of names, for use in a step's text. It is cut off where it
   * stops looking like one, so that it cannot add an instruction of its own.
   */
  public static String name(String untrusted) {
    Matcher names = NAMES.matcher(untrusted);
    if (untrusted.isEmpty() || names.matches()) {
      return untrusted;
    }
    return (names.lookingAt() ? names.group() : "") + "...";
  }

  /** Returns the steps of both lists, in order. */
  public static List<Step> concat(List<Step> first, List<Step> then) {
    return Stream.concat(first.stream(), then.stream()).toList();
  }

  /** Puts a remedy after a move of the leadership and before a failover, which is more drastic. */
  public static List<Step> leastDrasticFirst(List<Step> remedy, List<Step> others) {
    return Stream.of(
            others.stream().filter(step -> step.action != Action.FAIL_OVER),
            remedy.stream(),
            others.stream().filter(step -> step.action == Action.FAIL_OVER))
        .flatMap(steps -> steps)
        .toList();
  }

  /** Returns a copy with another {@link #action}. */
  public Step as(@Nullable Action other) {
    return new Step(text, command, other, node, fallback, unfilled, origin);
  }

  /** Returns a copy with another {@link #node}. */
  public Step on(@Nullable Where other) {
    return new Step(text, command, action, other, fallback, unfilled, origin);
  }

  /** Returns a copy that runs on a member's node, or where etcd-probe ran if the name is null. */
  public Step on(@Nullable String member) {
    return member == null ? here() : on(Where.of(member));
  }

  /** Returns a copy that runs where etcd-probe ran. */
  public Step here() {
    return new Step(text, command, action, null, fallback, unfilled, origin);
  }

  /** Returns whether the step names this member as its node. */
  public boolean isOn(String member) {
    return node instanceof Where.Named(String name) && name.equals(member);
  }

  /** Returns a copy with another text. */
  public Step withText(String other) {
    return new Step(other, command, action, node, fallback, unfilled, origin);
  }

  /** Returns a copy with a value in place of a placeholder in its texts. */
  public Step fillText(String placeholder, String value) {
    Step alone = fallback == null ? null : fallback.fillText(placeholder, value);
    return new Step(
        text.replace(placeholder, value), command, action, node, alone, unfilled, origin);
  }

  /** Returns a copy that is left out if its command cannot run. */
  public Step optional() {
    return orElse(of(""));
  }

  /** Returns a copy with another {@link #fallback}. */
  public Step orElse(Step other) {
    return new Step(text, command, action, node, other, unfilled, origin);
  }

  /** Returns this step's sentences, followed by a step that is left out if it cannot run. */
  public Step then(Step optional) {
    return new Step(
        text + " " + optional.text,
        optional.command,
        optional.action,
        optional.node,
        of(text),
        optional.unfilled,
        optional.origin);
  }

  /** Returns what is left of this step if its command cannot run. */
  public Optional<Step> withoutCommand() {
    Step other = Objects.requireNonNullElse(fallback, of(text + "."));
    if (!other.command.isEmpty()) {
      return other.withoutCommand();
    }
    return other.text.isEmpty() ? Optional.empty() : Optional.of(other);
  }

  /**
   * Works like {@link #withoutCommand}, if this machine only lacks the program. The step keeps its
   * origin, because check may not need that program to look.
   */
  public Optional<Step> withoutProgram() {
    return withoutCommand()
        .map(alone ->
            origin == null
                ? alone
                : new Step(alone.text, List.of(), alone.action, alone.node, alone, false, origin));
  }

  /** Returns a copy with another command. */
  public Step withCommand(List<String> other) {
    return new Step(text, other, action, node, fallback, unfilled, origin);
  }

  /**
   * Appends fixed words to the command. Use {@link #value} for text from outside the program.
   *
   * @param constant words separated by spaces. A word that has spaces is in single quotes
   */
  public Step words(@CompileTimeConstant String constant) {
    return script(constant);
  }

  /**
   * Works like {@link #words}, for a command from one of our tables. {@code LayersTest} lists its
   * callers.
   */
  public Step script(String line) {
    return append(split(line));
  }

  static Stream<String> split(String line) {
    return WORD.matcher(line)
        .results()
        .map(word -> Objects.requireNonNullElse(word.group(1), word.group()));
  }

  /**
   * Appends a value as one word that is neither an option nor an operator. Quotes and backslashes
   * become {@code ?}, because shells differ in how they escape them.
   */
  public Step value(Trusted value) {
    return literal(value.text());
  }

  /** Appends a value if it is trusted. Otherwise, appends the placeholder and says why. */
  public Step value(Argument value, @CompileTimeConstant String placeholder) {
    return switch (value) {
      case Trusted trusted -> value(trusted);
      case Untrusted untrusted -> words(placeholder).without(untrusted);
    };
  }

  /**
   * Replaces a placeholder in the command if the value is trusted. Otherwise, says why it stays.
   */
  public Step fill(String placeholder, Argument value) {
    return fill(Map.of(placeholder, value));
  }

  /** Fills in several placeholders at once, so that no value is taken for a placeholder. */
  public Step fill(Map<String, ? extends Argument> values) {
    Pattern placeholders =
        Pattern.compile(
            values.keySet().stream()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(Pattern::quote)
                .collect(Collectors.joining("|")));
    Function<MatchResult, String> filling =
        found ->
            Matcher.quoteReplacement(
                values.get(found.group()) instanceof Trusted(String known)
                    ? harmless(known)
                    : found.group());
    Step filled =
        withCommand(
            command.stream().map(word -> placeholders.matcher(word).replaceAll(filling)).toList());
    for (MatchResult found : placeholders.matcher(String.join(" ", command)).results().toList()) {
      if (values.get(found.group()) instanceof Untrusted untrusted) {
        return filled.without(untrusted);
      }
    }
    return filled;
  }

  private Step without(Untrusted value) {
    String note = " (fill in the words in capitals, because " + value.reason() + ")";
    return unfilled ? this : new Step(text + note, command, action, node, fallback, true, origin);
  }

  /**
   * Appends what a member or its sidecar has reported, such as a name or an ID. Only etcdctl and
   * etcd-probe take that, because the members control their cluster anyway.
   *
   * @throws IllegalStateException if the command runs any other program
   */
  public Step reported(String untrusted) {
    String program = command.stream().dropWhile("sudo"::equals).findFirst().orElse("");
    if ((action != Action.ETCDCTL && !program.equals("etcd-probe"))
        || command.stream().anyMatch(OPERATORS::contains)) {
      throw new IllegalStateException(command + " needs a trusted value");
    }
    return literal(untrusted);
  }

  /** Returns the words after {@code etcdctl} in a step whose action is {@link Action#ETCDCTL}. */
  public List<String> etcdctlArguments() {
    return command.subList(command.indexOf("etcdctl") + 1, command.size());
  }

  /** Appends the {@link #etcdctlArguments} of another step. */
  public Step withArgumentsOf(Step other) {
    return append(other.etcdctlArguments().stream());
  }

  /** Fills in a placeholder that is a whole word, with the checks of {@link #reported}. */
  public Step fillReported(String placeholder, String untrusted) {
    String value = reported(untrusted).command.getLast();
    return withCommand(
        command.stream().map(word -> word.equals(placeholder) ? value : word).toList());
  }

  private Step literal(String value) {
    return append(Stream.of(harmless(value)));
  }

  private static String harmless(String value) {
    return noOperator(OneLine.of(value).replaceAll("^-|['`\\\\]", "?"));
  }

  private static String noOperator(String word) {
    return OPERATORS.contains(word) ? "?" : word;
  }

  private Step append(Stream<String> words) {
    return withCommand(Stream.concat(command.stream(), words).toList());
  }

  /** Returns whether this step moves the clients or the leadership away from a member. */
  public boolean protectsClients() {
    return action == Action.MOVE_LEADER || action == Action.FAIL_OVER;
  }
}
