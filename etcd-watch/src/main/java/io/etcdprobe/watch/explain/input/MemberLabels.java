package io.etcdprobe.watch.explain.input;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the labels that logcli prints before a line: {@code {app="etcd", pod="etcd-m3"}}. */
final class MemberLabels {

  private static final Pattern LABEL = Pattern.compile("([\\w.]+)=\"([^\"]*)\"");

  private MemberLabels() {}

  /**
   * Returns the pod, host or container named in the labels, or an empty string if there is none.
   */
  static String member(String labels) {
    StoredFields fields = new StoredFields("");
    Matcher label = LABEL.matcher(labels);
    while (label.find()) {
      fields.add(label.group(1), label.group(2), true, 0);
    }
    return fields.member();
  }
}
