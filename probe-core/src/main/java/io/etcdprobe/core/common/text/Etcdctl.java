package io.etcdprobe.core.common.text;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Builds steps that run etcdctl. The rules know the endpoints, but not the user's certificates. */
public final class Etcdctl {

  private Etcdctl() {}

  /** Returns a step that runs etcdctl against an endpoint, with constant arguments. */
  public static Step step(String text, String endpoint, String arguments) {
    return Step.run(text, "etcdctl --endpoints").value(endpoint).words(arguments);
  }

  /** Returns the first step that needs certificates, unless an earlier step provides them. */
  public static Optional<Step> lackingCertificates(List<Step> steps) {
    return steps.stream()
        .takeWhile(step -> !step.runs("export"))
        .filter(step -> step.runs("etcdctl"))
        .filter(step -> step.command().stream().anyMatch(word -> word.startsWith("https:")))
        .findFirst();
  }

  /**
   * Adds a first step that exports the certificates, if a step needs them. Flags would be repeated
   * in each command, and etcdctl rejects a flag whose variable is set too.
   *
   * @param variables values by name, such as {@code ETCDCTL_CACERT}; empty if they are unknown
   */
  public static List<Step> withCertificates(List<Step> steps, Map<String, String> variables) {
    if (variables.isEmpty() || lackingCertificates(steps).isEmpty()) {
      return steps;
    }
    Step export = Step.run("In a root shell, give etcdctl the certificates", "export");
    for (Map.Entry<String, String> variable : new TreeMap<>(variables).entrySet()) {
      export = export.value(variable.getKey() + "=" + variable.getValue());
    }
    return Step.concat(List.of(export), steps);
  }
}
