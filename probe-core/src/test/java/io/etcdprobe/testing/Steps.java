package io.etcdprobe.testing;

import io.etcdprobe.core.common.text.Step;
import java.util.List;
import java.util.stream.Collectors;

/** Flattens steps for assertions, in the modules that cannot use the exporters. */
public final class Steps {

  private Steps() {}

  /** Returns the texts and the unquoted commands on one line. */
  public static String flat(List<Step> steps) {
    return steps.stream()
        .map(step ->
            step.command().isEmpty()
                ? step.text()
                : step.text()
                    + (step.node() == null ? "" : " (on " + step.node().text() + ")")
                    + ": `"
                    + String.join(" ", step.command())
                    + "`")
        .collect(Collectors.joining(" "));
  }
}
