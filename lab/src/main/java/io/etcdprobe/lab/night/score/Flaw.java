package io.etcdprobe.lab.night.score;

/**
 * Something that the score counts.
 *
 * @param node where it was seen
 * @param amount the seconds, for a kind that counts seconds, and otherwise how many
 */
record Flaw(Kind kind, String node, double at, int amount, String text) {

  /** The rows of the score. {@code lab/night.md} defines them. */
  enum Kind {
    OK_BEFORE_DETECTION("seconds of OK during harm, before the first detection"),
    OK_AT_RECURRENCE("seconds of OK during harm, later: harm came back"),
    OK_AFTER_DETECTION("seconds of OK during harm, later: harm went on"),
    BLIND("seconds of UNKNOWN or no response during harm"),
    MISSED("incidents missed"),
    INVENTED("incidents invented"),
    PLANNED("incidents for planned work"),
    SPLIT("extra incidents of a split trouble"),
    WRONG_MEMBER("wrong members"),
    OTHER_CAUSE("seconds with different members or causes on the nodes"),
    OTHER_LIST("incidents that another node does not list"),
    FALSE_OK("false OKs of check or explain"),
    MILDER("check milder than its sidecar"),
    WRONG_LEAD("headlines during harm without its member"),
    NODES_DISAGREE("disagreements between nodes"),
    COMMANDS_DISAGREE("disagreements between check and explain"),
    STORIES_DIFFER("troubles with different worst harms or members"),
    TIME_OFF("incidents that start or end over 5s from the client's harm"),
    NO_ANSWER("questions without an answer"),
    CRASH("crashes");

    final String label;

    Kind(String label) {
      this.label = label;
    }
  }

  Flaw(Kind kind, String node, double at, String text) {
    this(kind, node, at, 1, text);
  }
}
