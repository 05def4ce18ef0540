package io.etcdprobe.watch.explain.input;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Labels before a line, as logcli prints them: {@code {app="etcd", pod="etcd-m3"}}. */
final class MemberLabels {

  private static final Pattern LABEL = Pattern.compile("([\\w.]+)=\"([^\"]*)\"");

  private MemberLabels() {}

  /** The pod, host or container that the labels name; empty if they name none. */
  static String member(String labels) {
    StoredFields fields = new StoredFields("");
    Matcher label = LABEL.matcher(labels);
    while (label.find()) {
      fields.add(label.group(1), label.group(2), true, 0);
    }
    return fields.member();
  }
}
