package io.etcdprobe.lab.campaign;

import io.etcdprobe.lab.fault.Fault;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What happened in a case, and what etcd-probe said. Times are seconds since the cluster was ready.
 *
 * @param node the member on whose node the user asked, or empty for outside
 * @param harm the recording client's requests that failed or were slow
 * @param leaders the first leader, and each later one
 * @param second the answer of {@code can-stop} or {@code watch}
 * @param stopped the member that {@code can-stop} was asked about, or empty
 * @param survived whether writes went on after the stop; null if the member was not stopped
 * @param other the answer of a second {@code check}, just after the first; null if there is none
 */
public record Observation(
    int seed,
    String node,
    List<Injected> injected,
    List<Harm> harm,
    List<Leader> leaders,
    Machine machine,
    Answer check,
    Answer second,
    String stopped,
    @Nullable Boolean survived,
    @Nullable Other other) {

  /** The answer of {@code check} on another member's node. */
  public record Other(String node, Answer check) {}

  /** The time at which a fault that is never lifted ends. */
  public static final double NEVER = 1e6;

  /** Returns the same truth with other answers, such as those of a replay. */
  public Observation withAnswers(Answer first, Answer then) {
    return new Observation(
        seed, node, injected, harm, leaders, machine, first, then, stopped, survived, other);
  }

  /** Returns the same truth as the second node's user had it. */
  Observation from(Other place) {
    return new Observation(
        seed,
        place.node,
        injected,
        harm,
        leaders,
        machine,
        place.check,
        second,
        stopped,
        survived,
        null);
  }

  /** Describes where the user asked. */
  String place() {
    return node.isEmpty() ? "outside" : "on " + node;
  }

  /** A fault or planned operation, from its start until its member was back. */
  public record Injected(Fault fault, String member, double from, double to) {}

  /** A request through a member that failed, or that took {@link Oracle#SLOW_SECONDS} or more. */
  public record Harm(String member, double sent, double took, boolean failed) {}

  /** A member that was elected. */
  public record Leader(String member, double at) {}

  /**
   * The worst that the machine did during a case.
   *
   * @param steal the share of CPU time that the hypervisor took in 5s
   * @param pressure the share of 5s in which a task waited for a CPU
   * @param late by how many seconds a sleeping thread of the lab woke up late
   */
  public record Machine(double steal, double pressure, double late) {}
}
