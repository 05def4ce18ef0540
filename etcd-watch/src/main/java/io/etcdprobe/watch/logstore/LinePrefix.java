package io.etcdprobe.watch.logstore;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The member of a line, by the prefix before etcd's part of it. Journald, syslog, {@code kubectl
 * logs --prefix}, stern, logcli, {@code docker compose logs}, {@code aws logs tail} and others each
 * write it in a way of their own. So every word counts that is neither a time nor a number nor the
 * same for all members.
 */
public final class LinePrefix {

  /** Words that differ between the lines of one member, or are the same for all members. */
  private static final Set<String> PASSED =
      Set.of(
          ("stdout stderr f p debug info notice warn warning error err crit critical fatal panic"
                  + " trace mon tue wed thu fri sat sun jan feb mar apr may jun jul aug sep oct nov"
                  + " dec utc gmt cet cest est edt cst cdt pst pdt mst mdt bst ist jst etcd"
                  + " etcd.service k3s rke2 k0s bash sh docker dockerd podman timequality pod pods"
                  + " kube-system openshift-etcd default am pm message etcdserver etcdmain")
              .split(" "));

  /** The program before its process ID, where it is etcd under another name. */
  private static final Pattern PROGRAM =
      Pattern.compile("(?:.*[-._])?etcd2?(?:-member|-wrapper)?\\[\\d+]:?");

  private static final String AROUND = "[](){}<>|*#-=\"',;:";

  private byte[] words = new byte[256];
  private int length;
  private byte[] last = new byte[0];
  private String member = "";

  /** Begins another source. */
  public void forget() {
    last = new byte[0];
    member = "";
  }

  /** The member that wrote the line that was looked at last; empty if unknown. */
  public String member() {
    return member;
  }

  /**
   * Looks at a line.
   *
   * @param at where etcd's part begins
   */
  public void look(byte[] bytes, int from, int at) {
    if (from == at && last.length == 0) {
      return;
    }
    length = 0;
    int word = from;
    for (int i = from; i <= at; i++) {
      if (i == at || bytes[i] == ' ' || bytes[i] == '\t') {
        if (i > word && !isNumber(bytes, word, i)) {
          keep(bytes, word, i);
        }
        word = i + 1;
      }
    }
    if (length != last.length || !Arrays.equals(words, 0, length, last, 0, length)) {
      last = Arrays.copyOf(words, length);
      member = member(new String(words, 0, length, StandardCharsets.UTF_8));
    }
  }

  private void keep(byte[] bytes, int from, int to) {
    if (length + to - from + 1 > words.length) {
      words = Arrays.copyOf(words, 2 * (length + to - from + 1));
    }
    System.arraycopy(bytes, from, words, length, to - from);
    length += to - from;
    words[length++] = ' ';
  }

  /** Whether it is a date, a time or another number. An IPv4 address may name a member. */
  private static boolean isNumber(byte[] bytes, int from, int to) {
    int dots = 0;
    int digits = 0;
    for (int i = from; i < to; i++) {
      byte one = bytes[i];
      if (one >= '0' && one <= '9') {
        digits++;
      } else if (one == '.') {
        dots++;
      } else if (one > '@' && one != 'T' && one != 'Z' && one != '[' && one != ']' && one != '|') {
        return false;
      }
    }
    return dots != 3 || digits > 17;
  }

  private static String member(String words) {
    String plain = words.replaceAll("\u001b\\[[0-9;]*m", "");
    String labelled = plain.contains("=\"") ? MemberLabels.member(plain) : "";
    if (!labelled.isEmpty()) {
      return labelled;
    }
    List<String> kept = new ArrayList<>();
    for (String word : plain.split(" ", -1)) {
      String name = name(word);
      if (!name.isEmpty() && name.indexOf('=') < 0 && !kept.contains(name)) {
        kept.add(name);
      }
    }
    return String.join(" ", kept);
  }

  /** The part of a word that may name a member: {@code etcd-m3} of {@code [pod/etcd-m3/etcd]}. */
  private static String name(String word) {
    String name = "";
    if (PROGRAM.matcher(word).matches()) {
      return name;
    }
    for (String part : word.replaceAll("\\[\\d+]:?$|:\\d+:$", "").split("/", -1)) {
      String bare = stripped(part);
      if (!bare.isEmpty() && !PASSED.contains(bare.toLowerCase(Locale.ROOT))) {
        name = bare;
      }
    }
    return name;
  }

  private static String stripped(String text) {
    int from = 0;
    int to = text.length();
    while (from < to && AROUND.indexOf(text.charAt(from)) >= 0) {
      from++;
    }
    while (to > from && AROUND.indexOf(text.charAt(to - 1)) >= 0) {
      to--;
    }
    return text.substring(from, to);
  }
}
