package io.etcdprobe.logs.log;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognizes headings that separate the logs of several members in one file. A heading names the
 * member whose log follows. Examples are {@code ==> m1.log <==} from tail, {@code ### etcd-1} or
 * {@code m1:} in a ticket, and a command pasted with its output. Not thread-safe.
 */
final class MemberHeading {

  private static final int MAX_HEADING_LENGTH = 200;

  private static final Pattern TAIL = Pattern.compile("==> (.+) <==");

  /**
   * Matches the heading that {@code minikube logs} prints before a container's log: {@code ==> etcd
   * [ID] <==}.
   */
  private static final Pattern MINIKUBE = Pattern.compile("==> (\\S+) \\[\"?[0-9a-f]+\"?] <==");

  /** Matches the heading that {@code kubectl cluster-info dump} prints before a container's log. */
  private static final Pattern DUMP =
      Pattern.compile("=+ START logs for container (\\S+) of pod (?:.*/)?(\\S+) =+");

  /** Matches the line that Ansible prints before the output of a host. */
  private static final Pattern ANSIBLE =
      Pattern.compile("(\\S+) \\| (?:CHANGED|SUCCESS|FAILED) \\| rc=\\d+ >>");

  /** Matches a pod or container name, alone or as the title of a collapsed section on GitHub. */
  private static final Pattern POD =
      Pattern.compile("(?:<details>)?(?:<summary>)?(etcd-[\\w.-]*\\d[\\w.-]*)(?:</summary>)?");

  /** Matches a shell prompt, which may include the host name, followed by a command. */
  private static final Pattern PROMPT =
      Pattern.compile("(?:\\[?[\\w.-]+@([\\w.-]+)[: ][^#$]*[#$]|\\$) (.*)");

  /**
   * Matches an option that takes a value, in an ssh command or a container log command. The value
   * is skipped because it is not a member name.
   */
  private static final Pattern OPTION_WITH_VALUE =
      Pattern.compile("-[ilopFJnc]|--(?:namespace|container|selector|context|kubeconfig)");

  private static final Pattern KUBECTL = Pattern.compile("(?:.*[/.])?(?:kubectl|oc)(?:\\.exe)?|k");
  private static final Pattern ENGINE = Pattern.compile("(?:.*/)?(?:docker|podman|crictl|nerdctl)");
  private static final Pattern PRINTS_FILE = Pattern.compile("z?cat|z?grep|head|tail|less");

  /**
   * Matches a file name such as {@code m1.log}, which has a number and no directory. A user
   * probably saved such a log by hand.
   */
  private static final Pattern COLLECTED =
      Pattern.compile("[A-Za-z][\\w-]*\\d[\\w-]*\\.(?:log|txt)");

  private static final Pattern FILE = Pattern.compile("\\S+\\.(?:log|txt)");

  /** Matches words that refer to a member by its role instead of its name. */
  private static final Pattern ROLE =
      Pattern.compile("(?i)\\b(?:leader|follower|(?:an)?other (?:node|member))\\b");

  /**
   * Matches a title of a few words, such as {@code ### etcd-1} or {@code m1:}. A title has markup
   * around it or ends with a colon.
   */
  private static final Pattern TITLE =
      Pattern.compile("(?:[#*=>`\\[-]+ *([^#*=`\\]]+?):?[ *=`\\]:-]*|([^:]{1,40}):)");

  /**
   * Matches a member name, which must contain a digit or end in {@code .log}. Titles such as
   * "leader" or "before the restart" do not identify a member.
   */
  private static final Pattern NAME =
      Pattern.compile(
          "(?<![\\w.-])((?:[A-Za-z][\\w.-]*\\d[\\w.-]*|\\d+(?:\\.\\d+){3}|[\\w-]+\\.log))(?![\\w-])");

  /** Matches a numbered label such as {@code Node 3}, used when a title has no name. */
  private static final Pattern NUMBERED =
      Pattern.compile("\\b((?i:node|member|master|server|host) \\d{1,2})(?![\\w-]|\\.\\d)");

  private LogLabel member = LogLabel.NONE;
  private Program program = Program.UNKNOWN;

  /** The markup, such as {@code ###}, of the most recent title that named a member. */
  private String marks = "";

  /** Returns the member whose lines follow, or no label before the first heading. */
  LogLabel member() {
    return member;
  }

  /**
   * Returns the program that wrote the lines after the current heading. The result is {@link
   * Program#UNKNOWN} if the heading does not name a program.
   */
  Program program() {
    return program;
  }

  /** Returns whether a line could be a heading, using only a fast check. */
  static boolean mayBeHeading(String line) {
    return line.length() >= 3
        && line.length() <= MAX_HEADING_LENGTH
        && ("#*=>-[`$<e".indexOf(line.charAt(0)) >= 0
            || ":*>".indexOf(line.charAt(line.length() - 1)) >= 0
            || line.contains("# ")
            || line.contains("$ "));
  }

  /**
   * Processes a line that may be a heading. Every heading ends the previous member's section, even
   * a heading that names no member. It is better to leave the following lines unnamed than to give
   * them to the wrong member.
   *
   * @param number the line number in the file, starting at 1
   */
  void line(String line, long number) {
    String text = line.strip();
    // Once a tool such as minikube has named the program, only another tool heading ends the
    // section. Other lines that look like headings are ignored. The "* " is removed because older
    // versions of minikube put it before each line.
    if (!section(text.startsWith("* ") ? text.substring(2) : text) && program == Program.UNKNOWN) {
      title(text, number);
      member = FILE.matcher(member.text()).matches() ? ofFile(LogName.of(member.text())) : member;
    }
  }

  /**
   * Parses a heading that a tool such as tail prints before each of several logs. Returns false if
   * the text is not such a heading.
   */
  private boolean section(String text) {
    Matcher dump = DUMP.matcher(text);
    Matcher minikube = MINIKUBE.matcher(text);
    Matcher tail = TAIL.matcher(text);
    if (dump.matches()) {
      member = LogLabel.of(dump.group(2));
      program = Program.named(dump.group(1));
    } else if (minikube.matches()) {
      member = LogLabel.NONE;
      program = Program.named(minikube.group(1));
      program = program == Program.UNKNOWN ? Program.OTHER : program;
    } else if (tail.matches()) {
      LogName file = LogName.of(tail.group(1));
      program = file.program();
      member = program == Program.KERNEL ? LogLabel.of(file.label()) : ofFile(file);
    } else {
      return false;
    }
    return true;
  }

  private static LogLabel ofFile(LogName file) {
    if (!file.label().isEmpty()) {
      return LogLabel.of(file.label());
    }
    return file.shortName().equals(file.directory())
        ? LogLabel.of(file.directory())
        : LogLabel.inFile(file.file());
  }

  private void title(String text, long number) {
    LogLabel unnamed = member.equals(LogLabel.NONE) ? member : LogLabel.belowLine(number);
    for (Pattern whole : new Pattern[] {ANSIBLE, POD}) {
      Matcher match = whole.matcher(text);
      if (match.matches()) {
        member = LogLabel.of(match.group(1));
        return;
      }
    }
    Matcher prompt = PROMPT.matcher(text);
    Matcher title = TITLE.matcher(text);
    LogLabel quoted =
        text.contains(" logs ")
            ? ofCommand(text, LogLabel.NONE).orElse(LogLabel.NONE)
            : LogLabel.NONE;
    if (prompt.matches()) {
      member =
          ofCommand(
                  prompt.group(2), prompt.group(1) == null ? member : LogLabel.of(prompt.group(1)))
              .orElse(unnamed);
    } else if (quoted.named()) {
      member = quoted;
    } else if (title.matches()) {
      int words = title.group(1) == null ? 2 : 1;
      String before = text.substring(0, title.start(words));
      List<String> names = names(NAME, title.group(words));
      names = names.isEmpty() ? names(NUMBERED, title.group(words)) : names;
      if (names.size() == 1) {
        member = LogLabel.of(names.getFirst());
        marks = before;
      } else if (names.size() > 1
          || ROLE.matcher(text).find()
          || (!before.isEmpty() && before.equals(marks))) {
        member = unnamed;
      }
    }
  }

  private static List<String> names(Pattern name, String title) {
    return name.matcher(title).results().map(found -> found.group(1)).toList();
  }

  /**
   * Returns the member whose log is printed by a shell command. The result is empty if the command
   * prints several logs. It is also empty if the command prints a pod's log but does not name the
   * pod.
   *
   * @param host the host where the command was run
   */
  private static Optional<LogLabel> ofCommand(String command, LogLabel host) {
    List<String> words = operands(command.split("\\|", 2)[0]);
    int ssh = words.indexOf("ssh");
    LogLabel where =
        ssh < 0 || ssh + 1 == words.size()
            ? host
            : LogLabel.of(words.get(ssh + 1).replaceFirst(".*@", ""));
    int logs = words.indexOf("logs");
    Optional<LogLabel> container =
        logs < 0
            ? Optional.empty()
            : words.stream()
                .skip(logs)
                .filter(word -> word.contains("etcd") && !word.equals("etcd"))
                .map(LogLabel::of)
                .findFirst();
    if (logs >= 0 && words.stream().anyMatch(KUBECTL.asMatchPredicate())) {
      return container;
    }
    if (words.stream().anyMatch(ENGINE.asMatchPredicate())) {
      return container.or(() -> Optional.of(where));
    }
    boolean prints = words.stream().anyMatch(PRINTS_FILE.asMatchPredicate());
    List<String> files =
        words.stream().filter(word -> prints && COLLECTED.matcher(word).matches()).toList();
    return files.size() > 1
        ? Optional.empty()
        : Optional.of(files.isEmpty() ? where : LogLabel.of(files.getFirst()));
  }

  /** Returns the words of a command, without options and their values. */
  private static List<String> operands(String command) {
    List<String> operands = new ArrayList<>();
    String before = "";
    for (String word : command.strip().split("[\\s\"'`]+", -1)) {
      // After "logs", -p selects the previous container and takes no value.
      boolean value =
          OPTION_WITH_VALUE.matcher(before).matches()
              && !(before.equals("-p") && operands.contains("logs"));
      if (!value && !word.startsWith("-")) {
        operands.add(word);
      }
      before = word;
    }
    return operands;
  }
}
