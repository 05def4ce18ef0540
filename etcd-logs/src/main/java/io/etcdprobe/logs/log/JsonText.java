package io.etcdprobe.logs.log;

import java.util.ArrayList;
import java.util.List;

/**
 * Finds the fields in zap's JSON. Unlike a JSON parser, it also works for a line that was cut off
 * or edited, as many lines in tickets are. Escape sequences are kept.
 */
final class JsonText {

  private JsonText() {}

  /**
   * Returns the value of a field, or the first element if it is an array. Returns an empty string
   * if there is no such field.
   */
  static String field(String json, String name) {
    return value(json, indexOf(json, name));
  }

  /** Returns the strings in an array field, or none if there is no such field. */
  static List<String> strings(String json, String name) {
    List<String> all = new ArrayList<>();
    int at = indexOf(json, name);
    while (at >= 0 && at < json.length() && "[, \"".indexOf(json.charAt(at)) >= 0) {
      if (json.charAt(at) == '"') {
        all.add(string(json, at + 1));
        at += all.getLast().length() + 1;
      }
      at++;
    }
    return all;
  }

  /** Returns the index of a field's value, or -1 if there is no such field. */
  static int indexOf(String json, String name) {
    for (int at = json.indexOf(name, 1); at >= 0; at = json.indexOf(name, at + 1)) {
      if (json.charAt(at - 1) == '"' && json.startsWith("\":", at + name.length())) {
        return at + name.length() + 2;
      }
    }
    return -1;
  }

  /** Returns the value at an index, or an empty string if the index is -1. */
  static String value(String json, int index) {
    if (index < 0) {
      return "";
    }
    int from = index;
    while (json.startsWith(" ", from) || json.startsWith("[", from)) {
      from++;
    }
    if (json.startsWith("\"", from)) {
      return string(json, from + 1);
    }
    int to = from;
    while (to < json.length() && ",]} ".indexOf(json.charAt(to)) < 0) {
      to++;
    }
    return json.substring(from, to);
  }

  /** Returns the text from an index up to the closing quote, or up to the end if there is none. */
  static String string(String json, int from) {
    for (int to = json.indexOf('"', from); to >= 0; to = json.indexOf('"', to + 1)) {
      int escapes = to;
      while (escapes > from && json.charAt(escapes - 1) == '\\') {
        escapes--;
      }
      if ((to - escapes) % 2 == 0) {
        return json.substring(from, to);
      }
    }
    return json.substring(from);
  }
}
