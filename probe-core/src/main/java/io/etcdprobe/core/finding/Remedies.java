package io.etcdprobe.core.finding;

import io.etcdprobe.core.common.stall.LimitOwner;
import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.stall.WaitDetail;
import io.etcdprobe.core.common.storage.LayerSteps;
import io.etcdprobe.core.common.text.Argument.Trusted;
import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.Where.Role;
import io.etcdprobe.core.finding.Contributor.Use;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Builds the steps that remove the measured reason for a stall. */
public final class Remedies {

  private static final Step SEPARATE_DISK =
      Step.of("Move etcd's data to a disk that the container runtime does not use.");

  /** Matches a pod as namespace/name. */
  private static final Pattern POD =
      Pattern.compile("([a-z0-9][a-z0-9-]{0,62})/([a-z0-9][a-z0-9.-]{0,252})");

  /** The step after a whole node stood still. */
  public static final Step FIND_PAUSE =
      Step.of("Find what paused the node at that time, such as a migration or a VM snapshot.");

  private Remedies() {}

  /**
   * Returns the steps for a finding of another process, whose own steps are not trusted
   * (SECURITY.md).
   */
  public static List<Step> usual(Finding finding) {
    String member = finding.member();
    Optional<ProcessExit> loop = ProcessExit.of(finding).filter(ProcessExit::loops);
    if (loop.isPresent()) {
      return loop.get().loopSteps(member);
    }
    if (Measure.HOST_SILENT.isIn(finding.evidence())) {
      return silentHost(member);
    }
    if (Measure.MEMORY_PRESSURE_RATIO.isIn(finding.evidence())) {
      return List.of(freeMemory(member));
    }
    if (Measure.NO_CLIENT_LISTENER.isIn(finding.evidence())) {
      return List.of(
          Step.of("Add that URL to --listen-client-urls of " + Step.name(member) + "."),
          exactStep(member));
    }
    StallReason reason = finding.reason();
    // The steps for the cause would be wrong, such as more CPUs for a process that was stopped.
    if (reason != null && !reason.kind().ofDisk()) {
      return Step.concat(Cause.forMember(general(reason), member), List.of(exactStep(member)));
    }
    // Only the first step, because a command must not be built from another process's words.
    if (!finding.contributors().isEmpty()) {
      return List.of(load(member, finding.contributors()).getFirst(), exactStep(member));
    }
    if (finding.mayHang()) {
      return hangingDisk(member, false);
    }
    // A member that reaches no quorum may be the only survivor.
    Step others =
        Step.of("Check whether the other members' nodes are up, and start those that are down.");
    return Step.concat(
        finding.isolated() ? List.of(others) : List.of(), finding.cause().advice(member));
  }

  private static Step exactStep(String member) {
    return Step.check("Get the exact step that fixes this", member);
  }

  /**
   * Returns the first steps for a disk that hangs now. A measurement would hang too.
   *
   * @param onNetwork whether the disk is known to be on the network
   */
  public static List<Step> hangingDisk(String member, boolean onNetwork) {
    return List.of(
        Step.check("See what the write is waiting for", member),
        (onNetwork ? LayerSteps.CHECK_TARGET : Step.of("Check the disk and its storage."))
            .then(Step.run("To see errors", HostCommand.KERNEL_ERRORS))
            .on(member));
  }

  /** Returns the step for a node whose tasks wait for memory. */
  public static Step freeMemory(String member) {
    return Step.of("Free or add memory.")
        .then(Step.run("To see what uses it", HostCommand.MEMORY_USERS))
        .on(member);
  }

  /** Returns the steps for a member whose host acknowledges nothing. */
  public static List<Step> silentHost(String member) {
    return List.of(
        Step.of("If the node of " + Step.name(member) + " is off or hangs, restart it."),
        Step.check("If it is up, see its interface and its other links", member));
  }

  /** Returns what keeps a load on a member's node from coming back. There must be a load. */
  public static List<Step> load(String member, List<Contributor> contributors) {
    if (contributors.stream()
        .anyMatch(each -> each.use() == Use.IMAGE_PULL || each.use() == Use.CONTAINER_REMOVAL)) {
      return List.of(SEPARATE_DISK);
    }
    Contributor first = contributors.getFirst();
    if ("etcd".equals(first.process())) {
      return List.of(
          Step.of(
              "The load comes from "
                  + first.name(Step::name)
                  + ", so reduce its clients' requests."));
    }
    String text =
        switch (first.use()) {
          case CPU -> "On %s, reduce the CPU use of %s, or reserve CPUs for etcd.";
          case MEMORY -> "On %s, reduce the memory use of %s, or add memory.";
          case DISK_WRITES, DISK_READS, IMAGE_PULL, CONTAINER_REMOVAL ->
              "On %s, reduce the disk I/O of %s, or give etcd its own disk.";
        };
    return Step.concat(
        List.of(Step.of(text.formatted(member, first.name(Step::name)))),
        seePod("To see the pod", first).map(see -> see.as(Step.Action.MOVE_POD).on(member)).stream()
            .toList());
  }

  /** Returns the step that shows the pod of a load, if that has a valid name. */
  public static Optional<Step> seePod(String text, Contributor load) {
    return Optional.ofNullable(load.pod())
        .map(POD::matcher)
        .filter(Matcher::matches)
        .map(pod ->
            Step.run(text, "kubectl describe pod -n")
                .value(new Trusted(pod.group(1)))
                .value(new Trusted(pod.group(2)))
                .optional());
  }

  /** Returns the steps for a member's stall, or none if the reason is too general. */
  public static List<Step> of(String member, StallReason reason) {
    return Cause.forMember(templates(reason), member);
  }

  private static List<Step> templates(StallReason reason) {
    WaitDetail detail = reason.detail();
    return detail == null ? general(reason) : at(detail, reason);
  }

  /** Returns the steps for a stall of a test on this machine. */
  public static List<Step> here(StallReason reason) {
    return Cause.forNode(templates(reason), Role.THIS_MACHINE).stream().map(Step::here).toList();
  }

  /**
   * Returns the step that makes etcd compact its history. The mode gives the retention its unit.
   */
  public static Step compactHourly(String text) {
    return Step.changeFlags(
            text,
            null,
            List.of("--auto-compaction-mode=periodic", "--auto-compaction-retention=1h"))
        .on(Role.EACH_MEMBER);
  }

  /** Returns the step that turns on auto-compaction if etcd does not have it yet. */
  public static Step autoCompact() {
    return compactHourly("If etcd has no auto-compaction yet, turn it on")
        .on(Role.EACH_IN_TURN)
        .as(Step.Action.AUTO_COMPACT);
  }

  private static List<Step> at(WaitDetail detail, StallReason reason) {
    return switch (reason.kind()) {
      case IO_LIMIT, CPU_LIMIT, MEMORY_LIMIT -> List.of(lift("Lift the limit", detail));
      case SLOW_LAYER, BLOCKED_LAYER ->
          detail.layer() == null
              ? List.of()
              : on("%", new LayerSteps(detail::argument).of(detail.layer()));
      case CPU_WAIT -> raiseWeight(detail, reason);
      case SWAP -> on("%", leaveSwap(detail));
      case FROZEN_CGROUP -> List.of(write("If the cgroup is still frozen, thaw it", detail));
      case FROZEN_FILESYSTEM ->
          List.of(
              Step.run(
                      "If it is still frozen and no snapshot is being taken, thaw it",
                      HostCommand.THAW_FILE_SYSTEM)
                  .value(detail.argument(detail.place()), "MOUNT_POINT")
                  .on("%"),
              Step.of("Back up etcd with its own snapshots, which need no freeze."));
      case STOPPED ->
          List.of(
              Step.run("If etcd is still stopped, resume it", HostCommand.RESUME_PROCESS)
                  .value(detail.argument(detail.place()), "PID")
                  .on("%"));
      default -> general(reason);
    };
  }

  /**
   * Returns the step that changes a limit where it is set, unless it is not etcd's own.
   *
   * @param text the instruction, for the case that one command removes the limit
   */
  public static Step lift(String text, WaitDetail limit) {
    LimitOwner owner = limit.owner();
    if (owner == null) {
      return write(text, limit);
    }
    return switch (owner.kind()) {
      case UNIT -> setProperty(Step.of(text).on("%"), limit, owner);
      case DOCKER -> {
        Step update =
            Step.run("Raise the limit, also in any Compose file", "sudo docker update").on("%");
        for (String option : owner.settings()) {
          update = update.words("--OPTION").fill("OPTION", limit.argument(option));
        }
        yield update.value(limit.argument(owner.name()), "CONTAINER");
      }
      case POD ->
          Step.of(
                  "Raise the limit in the pod's resources. A static pod has them in its manifest on"
                      + " the node, and any other pod in its chart or workload.")
              .as(Step.Action.LIFT_POD_LIMITS);
      case OTHER ->
          Step.of("Raise the limit in the settings of that container or unit, and start it again.");
      case SHARED ->
          owner.name().isEmpty()
              ? shared(limit)
              : Step.of(
                      "Keep that limit, because it protects the node. Stop or limit "
                          + Step.name(owner.name())
                          + ", which holds the most memory.")
                  .then(Step.run("To see the largest processes", HostCommand.MEMORY_USERS))
                  .on("%");
    };
  }

  /** Returns steps whose commands run on a member's node. */
  public static List<Step> on(String member, List<Step> steps) {
    return steps.stream().map(step -> step.command().isEmpty() ? step : step.on(member)).toList();
  }

  /**
   * Returns the steps that bring etcd back from swap, and keep it out. The place is its unit, or
   * empty. The owner is a cgroup that may have no room for its part of the swap.
   */
  public static List<Step> leaveSwap(WaitDetail unit) {
    Step keepOut =
        unit.place().isEmpty()
            ? Step.of("To have no swap after a reboot, remove it from /etc/fstab.")
            : Step.run("Keep etcd out of swap from now on", "sudo systemctl set-property")
                .value(unit.argument(unit.place()), "UNIT")
                .words("MemorySwapMax=0");
    LimitOwner tight = unit.owner();
    if (tight == null) {
      return List.of(
          Step.run(
              "The node has room for all that is in swap, so turn it off", HostCommand.SWAP_OFF),
          keepOut);
    }
    return List.of(
        keepOut,
        Step.of(
            tight.name().isEmpty()
                ? "Do not turn swap off unless each cgroup has room for its part, which is not"
                    + " visible from here."
                : "Do not turn swap off until you have raised the memory limit of "
                    + Step.name(tight.name())
                    + ", because it has too little room for its part."));
  }

  private static List<Step> raiseWeight(WaitDetail weight, StallReason reason) {
    return switch (weight.owner() == null ? null : weight.owner().kind()) {
      case POD ->
          List.of(
              Step.of(
                  "Raise the CPU request of etcd's pod to at least 1, because it sets the weight. A"
                      + " static pod has it in its manifest on the node."));
      case SHARED, OTHER -> general(reason);
      case null, default -> List.of(lift("Raise etcd's CPU weight", weight));
    };
  }

  private static Step shared(WaitDetail limit) {
    String text =
        "Keep that limit, because it covers other processes too. Reduce their load, or move etcd"
            + " out of that cgroup.";
    // The finding itself names the processes that write.
    return limit.place().contains("/cpu.")
        ? Step.of(text)
            .then(Step.run("To see the busiest processes", HostCommand.CPU_USERS))
            .on("%")
        : Step.of(text);
  }

  private static Step setProperty(Step empty, WaitDetail limit, LimitOwner unit) {
    Step step =
        empty.words("sudo systemctl set-property").value(limit.argument(unit.name()), "UNIT");
    for (String setting : unit.settings()) {
      step = step.value(limit.argument(setting), "SETTING");
    }
    String names =
        unit.settings().stream()
            .map(each -> each.replaceFirst("(?s)\\W.*", ""))
            .collect(Collectors.joining("|"));
    for (String file : unit.files()) {
      step =
          step.words("&& sudo sed -i -E")
              .value(limit.argument("/^[[:space:]]*(" + names + ") *=/d"), "/SETTING/d")
              .value(limit.argument(file), "FILE");
    }
    return unit.files().isEmpty() ? step : step.words("&& sudo systemctl daemon-reload");
  }

  private static Step write(String text, WaitDetail detail) {
    Step echo = Step.run(text, "echo");
    // A value cannot start with a minus sign.
    return (detail.reset().equals("-1")
            ? echo.words("-1")
            : echo.value(detail.argument(detail.reset()), "VALUE"))
        .words("| sudo tee")
        .value(detail.argument(detail.place()), "CGROUP_FILE")
        .on("%");
  }

  private static List<Step> general(StallReason reason) {
    return switch (reason.kind()) {
      case DEVICE, BUSY_DEVICE ->
          List.of(
              Step.of(
                      "Check the storage for throttling, exhausted burst credits and errors, or"
                          + " move etcd to a faster disk.")
                  .then(Step.run("To see errors", HostCommand.KERNEL_ERRORS))
                  .on("%"));
      case DISCARDS ->
          List.of(
              Step.run("If fstrim runs, end it", HostCommand.END_FSTRIM).on("%"),
              Step.of(
                  "Mount the volume without the discard option, and trim one member at a time,"
                      + " while it is not the leader."));
      case DATABASE_READ ->
          List.of(
              Step.of(
                  "Wait until % has read the file, and do not restart it. A smaller database or"
                      + " faster reads shorten the next start."));
      case CPU_WAIT -> List.of(Step.of("Reserve CPUs for etcd on %, or raise its CPU weight."));
      case PAGE_FAULT ->
          List.of(Step.of("Free or add memory on %, so that etcd and its database stay in RAM."));
      case LOG_OUTPUT ->
          List.of(
              Step.of(
                  "Fix or restart the program that reads etcd's log on %, such as journald or the"
                      + " container runtime's log driver."));
      case FROZEN_FILESYSTEM ->
          List.of(Step.of("Find the backup or snapshot job that freezes etcd's volume on %."));
      case DISK,
          IO_LIMIT,
          CPU_LIMIT,
          MEMORY_LIMIT,
          STOPPED,
          FROZEN_CGROUP,
          SLOW_LAYER,
          BLOCKED_LAYER,
          SWAP ->
          List.of();
    };
  }
}
