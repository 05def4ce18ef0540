package io.etcdprobe.core.look;

import io.etcdprobe.core.common.text.Argument;
import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Step;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The owners and modes that keep etcd from its files.
 *
 * @param user the name or the ID of etcd's user
 * @param group the ID of its group
 * @param first the first part of the path in etcd's error that this user cannot use
 * @param state the owner and the mode of that part
 * @param directories the directories above etcd's files that this user cannot pass
 * @param files the files outside the data directory that it cannot read
 * @param data the data directory, if something in it is closed to this user; otherwise null
 * @param owned whether this user owns that already, so that its mode is wrong
 */
public record Denial(
    Argument user,
    Argument group,
    String first,
    String state,
    List<Argument> directories,
    List<Argument> files,
    @Nullable Argument data,
    boolean owned) {

  /** Copies the lists. */
  public Denial {
    directories = List.copyOf(directories);
    files = List.copyOf(files);
  }

  /** Returns the steps with the fix in place of the general advice, if they have that. */
  public List<Step> resolve(List<Step> steps) {
    if (steps.stream()
        .noneMatch(each ->
            each.origin() == HostCommand.CHANGE_DATA_OWNER
                || each.origin() == HostCommand.FILE_ACCESS)) {
      return steps;
    }
    return Step.concat(
        fix(), steps.stream().filter(each -> each.action() == Step.Action.START).toList());
  }

  private List<Step> fix() {
    List<Step> steps = new ArrayList<>();
    steps.add(
        Step.of(
            "etcd runs as user %s, and cannot access %s (%s)."
                .formatted(user.text(), Step.name(first), state)));
    if (!directories.isEmpty()) {
      steps.add(on(Step.run("Let it pass the directories", "sudo chmod a+x"), directories));
    }
    if (!files.isEmpty()) {
      Step chgrp = Step.run("Let its group read the files", "sudo chgrp").value(group, "GROUP");
      steps.add(on(on(chgrp, files).words("&& sudo chmod g+r"), files));
    }
    if (data != null) {
      // With a colon, chown takes the user's login group, which a number does not have.
      Argument owner = user.with(user.text() + (user.text().matches("\\d+") ? "" : ":"));
      Step change =
          owned
              ? Step.run("Change the modes as that user", "sudo setpriv --reuid")
                  .value(user, "USER")
                  .words("chmod -R u+rwX")
              : Step.run("Give the data directory to that user", "sudo chown -R")
                  .value(owner, "USER");
      steps.add(change.value(data, "DATA_DIR"));
    }
    return steps;
  }

  private static Step on(Step command, List<Argument> paths) {
    Step step = command;
    for (Argument path : paths) {
      step = step.value(path, "PATH");
    }
    return step;
  }
}
