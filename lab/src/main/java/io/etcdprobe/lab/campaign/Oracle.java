package io.etcdprobe.lab.campaign;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.lab.campaign.Answer.Claim;
import io.etcdprobe.lab.campaign.Observation.Harm;
import io.etcdprobe.lab.campaign.Observation.Injected;
import io.etcdprobe.lab.campaign.Observation.Leader;
import io.etcdprobe.lab.campaign.Violation.Kind;
import io.etcdprobe.lab.fault.Fault;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the invariants of one case. {@code lab/campaign.md} explains each definition. */
public final class Oracle {

  /** A request that takes this long is recorded. */
  public static final double SLOW_SECONDS = 0.2;

  /** A request that takes this long is damage. It is etcd's election timeout. */
  public static final double DAMAGE_SECONDS = 1;

  /** The period of {@code --since} when the user confirms a fix. */
  public static final int SINCE_SECONDS = 10;

  /** For how long after its end an action can still harm clients or cause an election. */
  public static final double AFTERMATH_SECONDS = 5;

  /** This many slow requests through one member within {@link #STEADY_SECONDS} are damage too. */
  private static final int STEADY_REQUESTS = 12;

  /** The period in which slow requests are counted. */
  public static final double STEADY_SECONDS = 5;

  private static final double STEAL = 0.1;
  private static final double PRESSURE = 0.8;
  private static final double LATE_SECONDS = 0.1;

  private static final List<String> STATUSES = List.of("ok", "warning", "critical", "unknown");
  private static final Pattern UP = Pattern.compile("(\\d+) of (\\d+) members? up");
  private static final Pattern MEMBERS = Pattern.compile("(?:All|,) (\\d+) members?\\b");
  private static final Pattern LEADS = Pattern.compile(" up, (m\\d) leads");

  /** What any fault can do to its member. These findings name no cause. */
  private static final Set<Cause> SYMPTOMS =
      EnumSet.of(
          Cause.UNRESPONSIVE,
          Cause.RAFT_STUCK,
          Cause.FOLLOWER_LAGGING,
          Cause.SLOW_REQUESTS,
          Cause.OVERLOAD,
          Cause.REQUESTS_FAIL,
          Cause.APPLY_BACKLOG,
          Cause.HIGHER_TERM);

  /** What any fault can do to the cluster. */
  private static final Set<Cause> CONSEQUENCES =
      EnumSet.of(Cause.NO_LEADER, Cause.LEADER_FLAPPING, Cause.WRITES_STALLED);

  /** What a machine that is short of CPU does to the members, their disks and their proxies. */
  private static final Set<Cause> OF_MACHINE =
      EnumSet.of(
          Cause.CPU_STARVED,
          Cause.UNRESPONSIVE,
          Cause.SLOW_REQUESTS,
          Cause.DISK_SLOW,
          Cause.DISK_STALL,
          Cause.SHARED_STALL,
          Cause.NETWORK_SLOW,
          Cause.NETWORK_LOSS);

  private final Case drawn;
  private final Observation seen;
  private final List<Violation> violations = new ArrayList<>();

  private Oracle(Case drawn, Observation seen) {
    this.drawn = drawn;
    this.seen = seen;
  }

  /** Returns the broken invariants, or an empty list if all answers were right. */
  public static List<Violation> judge(Case drawn, Observation seen) {
    Oracle oracle = new Oracle(drawn, seen);
    oracle.verdict(seen.check());
    oracle.screen(seen.check());
    if (seen.stopped().isEmpty()) {
      oracle.verdict(seen.second());
    } else {
      oracle.stop(seen.second());
    }
    oracle.agreement(seen.check(), seen.second());
    Observation.Other other = seen.other();
    if (other != null) {
      Oracle elsewhere = new Oracle(drawn, seen.from(other));
      elsewhere.verdict(other.check());
      elsewhere.screen(other.check());
      elsewhere.violations.forEach(each ->
          oracle.violations.add(
              new Violation(
                  each.kind(), "on " + other.node() + ", " + each.text(), each.byMachine())));
    }
    return oracle.violations.stream().distinct().toList();
  }

  /** Returns whether a fault of a case did damage at any time. */
  public static boolean damaged(Case drawn, Observation seen) {
    Oracle oracle = new Oracle(drawn, seen);
    return oracle
        .faults()
        .anyMatch(
            fault -> oracle.damage(fault, fault.from(), Observation.NEVER).findAny().isPresent());
  }

  /** Returns whether the machine disturbed a case. The answers have no part in this. */
  public static boolean disturbed(Observation seen) {
    return disturbed(seen.machine())
        || incidents(seen)
            .anyMatch(at -> seen.injected().stream().noneMatch(action -> follows(action, at)));
  }

  /** Returns whether the machine was short of CPU. */
  public static boolean disturbed(Observation.Machine machine) {
    return machine.steal() >= STEAL
        || machine.pressure() >= PRESSURE
        || machine.late() >= LATE_SECONDS;
  }

  /** Returns whether any fault can have this effect on the cluster, so that it blames nobody. */
  public static boolean consequence(Cause cause) {
    return CONSEQUENCES.contains(cause);
  }

  /** Returns when a request was harmed or a leader changed. */
  private static Stream<Double> incidents(Observation seen) {
    return Stream.concat(
        seen.harm().stream().filter(Oracle::severe).map(Oracle::noticed),
        seen.leaders().stream().skip(1).map(Leader::at));
  }

  /** Returns whether one request is damage by itself. */
  public static boolean severe(Harm harm) {
    return harm.failed() || harm.took() >= DAMAGE_SECONDS;
  }

  /** Returns when a request ended or had waited long enough to be damage. */
  public static double noticed(Harm harm) {
    return harm.sent() + Math.min(harm.took(), DAMAGE_SECONDS);
  }

  /** Returns whether an action can explain what happened at a time. */
  public static boolean follows(Injected action, double at) {
    return at >= action.from() && at <= action.to() + AFTERMATH_SECONDS;
  }

  private Stream<Injected> faults() {
    return seen.injected().stream().filter(action -> !Case.planned(action.fault()));
  }

  /** Returns from when on an answer is responsible for what happened. */
  private double periodStart(Answer answer) {
    if (!answer.command().equals("check")) {
      return answer.from();
    }
    return drawn.when() == Case.When.AFTER_THE_FIX ? answer.to() - SINCE_SECONDS : 0;
  }

  private void verdict(Answer answer) {
    if (answer.status().equals("ok")) {
      damage(answer).findFirst().ifPresent(what -> add(Kind.FALSE_OK, answer, what, false));
    } else if (relevant(answer).findAny().isEmpty()) {
      boolean byMachine =
          harmed(answer)
              || answer.claims().stream().allMatch(claim -> OF_MACHINE.contains(claim.cause()));
      add(answer.warns() ? Kind.FALSE_ALARM : Kind.NO_ANSWER, answer, answer.status(), byMachine);
      return;
    } else if (answer.text().contains("No etcd found")) {
      add(Kind.NO_ANSWER, answer, "did not find the member", false);
    }
    if (answer.text().replaceAll("\\s+", " ").contains("It is fine now") && stillHarmed(answer)) {
      add(Kind.FALSE_OK, answer, "\"It is fine now\" during damage", false);
    }
    answer.claims().forEach(claim -> blame(answer, claim));
  }

  /**
   * Describes the damage that forbids an OK. For {@code check}, that is damage before its start.
   * Only faults that last count for {@code watch}, because it does not look back.
   */
  private Stream<String> damage(Answer answer) {
    double from = answer.command().equals("check") ? periodStart(answer) : 0;
    return faults()
        .filter(fault -> answer.command().equals("check") || fault.to() >= answer.to())
        .flatMap(fault -> damage(fault, Math.max(from, fault.from()), answer.from()));
  }

  private Stream<String> damage(Injected fault, double from, double asked) {
    double to = Math.min(asked, fault.to() + AFTERMATH_SECONDS);
    // From outside, a crash that harmed only the member's own clients equals a planned restart.
    boolean likeRestart =
        fault.fault() instanceof Fault.Kill && fault.to() < asked && seen.node().isEmpty();
    List<Harm> harm =
        seen.harm().stream()
            .filter(each -> noticed(each) >= from && noticed(each) <= to && !planned(noticed(each)))
            .filter(each -> !(likeRestart && each.member().equals(fault.member())))
            .toList();
    return Stream.of(
            seen.leaders().stream()
                .skip(1)
                .filter(leader -> leader.at() >= from && leader.at() <= to && !planned(leader.at()))
                .map(leader -> "an election"),
            harm.stream()
                .filter(Oracle::severe)
                .map(each -> "a request that failed or took 1s through " + each.member()),
            harm.stream()
                .filter(first -> steady(first, harm))
                .map(each -> "steadily slow requests through " + each.member()))
        .flatMap(descriptions -> descriptions)
        .map(what -> "OK after " + what);
  }

  /** Returns whether a lasting fault still did damage in the last seconds of an answer. */
  private boolean stillHarmed(Answer answer) {
    if (drawn.when() == Case.When.RECURRING) {
      return damage(answer).findAny().isPresent();
    }
    List<Harm> latest =
        seen.harm().stream()
            .filter(
                harm -> harm.sent() >= answer.to() - STEADY_SECONDS && harm.sent() < answer.to())
            .toList();
    return lasting(answer).findAny().isPresent()
        && latest.stream().anyMatch(first -> steady(first, latest));
  }

  /** Returns whether a request is the first of enough slow ones to be damage. */
  public static boolean steady(Harm first, List<Harm> harm) {
    return harm.stream()
            .filter(each -> each.member().equals(first.member()))
            .filter(each -> each.sent() >= first.sent())
            .filter(each -> each.sent() < first.sent() + STEADY_SECONDS)
            .count()
        >= STEADY_REQUESTS;
  }

  /** Returns whether a planned operation may have caused what was noticed at this time. */
  private boolean planned(double at) {
    return seen.injected().stream()
        .filter(action -> Case.planned(action.fault()))
        .anyMatch(action -> at >= action.from() && at <= action.to() + DAMAGE_SECONDS);
  }

  /** Returns whether a request in an answer's period was harmed outside of planned operations. */
  private boolean harmed(Answer answer) {
    double from = periodStart(answer);
    return seen.harm().stream()
        .filter(Oracle::severe)
        .filter(harm -> harm.sent() + harm.took() >= from && harm.sent() <= answer.to())
        .anyMatch(harm -> !planned(noticed(harm)));
  }

  /** Returns the faults in an answer's period, and the planned operations while it ran. */
  private Stream<Injected> relevant(Answer answer) {
    return seen.injected().stream()
        .filter(action -> action.from() <= answer.to())
        .filter(action ->
            action.to() + AFTERMATH_SECONDS
                >= (Case.planned(action.fault()) ? answer.from() : periodStart(answer)));
  }

  private void blame(Answer answer, Claim claim) {
    boolean cluster = claim.member().equals(Finding.CLUSTER);
    List<Injected> actions =
        relevant(answer)
            .filter(action ->
                cluster
                    || action.member().equals(claim.member())
                    // Two members have only one link, which belongs to both.
                    || (drawn.size() == 2 && Case.ofNetwork(action.fault())))
            .toList();
    // A stall in the log or the counters took a second, which a merely busy machine does not cause.
    boolean byMachine =
        OF_MACHINE.contains(claim.cause())
            && (claim.present()
                || claim.cause() != Cause.DISK_STALL
                || seen.machine().late() >= DAMAGE_SECONDS / 2);
    String text = claim.member() + " " + claim.cause().key() + (claim.present() ? "" : " earlier");
    if (CONSEQUENCES.contains(claim.cause()) || (cluster && actions.isEmpty())) {
      return;
    }
    if (actions.isEmpty()) {
      add(Kind.WRONG_MEMBER, answer, text, byMachine);
    } else if (!SYMPTOMS.contains(claim.cause())
        && !(cluster && actions.size() > 1 && together(claim.cause(), actions))
        && actions.stream().noneMatch(action -> causes(action.fault()).contains(claim.cause()))) {
      add(Kind.WRONG_CAUSE, answer, text, byMachine);
    }
  }

  /** Returns whether a cause of the whole cluster fits several faults at once. */
  public static boolean together(Cause cause, List<Injected> actions) {
    return cause == Cause.SHARED_STALL
        || (cause == Cause.DOWN_TOGETHER
            && actions.stream().allMatch(each -> causes(each.fault()).contains(Cause.MEMBER_DOWN)));
  }

  /** Returns the causes that may be named for the member that has a fault. */
  public static Set<Cause> causes(Fault fault) {
    return switch (fault) {
      case Fault.DiskIops _, Fault.DiskNeighbour _, Fault.DiskHang _, Fault.Freeze _ ->
          EnumSet.of(Cause.DISK_SLOW, Cause.DISK_STALL);
      case Fault.FillDisk _ -> EnumSet.of(Cause.DISK_FULL, Cause.MEMBER_DOWN, Cause.NOT_SERVING);
      case Fault.Pause _ -> EnumSet.of(Cause.CPU_STARVED, Cause.MEMBER_DOWN);
      case Fault.CpuQuota _ -> EnumSet.of(Cause.CPU_STARVED);
      case Fault.Kill _ -> EnumSet.of(Cause.MEMBER_DOWN, Cause.NOT_SERVING, Cause.CRASHED);
      case Fault.LinkDelay delay when delay.millis() >= 1000 * DAMAGE_SECONDS ->
          EnumSet.of(Cause.NETWORK_SLOW, Cause.NETWORK_LOSS, Cause.NETWORK_PARTITION);
      case Fault.LinkDelay _, Fault.LinkLoss _, Fault.LinkFull _ ->
          EnumSet.of(Cause.NETWORK_SLOW, Cause.NETWORK_LOSS);
      // From another node, a pulled cable looks like a node without power.
      case Fault.LinkDown _ ->
          EnumSet.of(Cause.NETWORK_PARTITION, Cause.NETWORK_LOSS, Cause.MEMBER_DOWN);
      case Fault.Partition _ ->
          EnumSet.of(Cause.NETWORK_PARTITION, Cause.NETWORK_SLOW, Cause.NETWORK_LOSS);
      case Fault.Restart _, Fault.Stop _ ->
          EnumSet.of(Cause.MEMBER_DOWN, Cause.NOT_SERVING, Cause.STOPPED);
      case Fault.Replace _ ->
          EnumSet.of(Cause.MEMBER_DOWN, Cause.NOT_SERVING, Cause.NOT_STARTED, Cause.MEMBER_REMOVED);
      case Fault.Defragment _ -> EnumSet.of(Cause.DEFRAGMENTATION);
      case Fault.Compact _ -> EnumSet.of(Cause.MAINTENANCE);
      default -> Set.of();
    };
  }

  private void stop(Answer answer) {
    boolean yes = answer.status().equals("yes");
    if (yes && !Boolean.TRUE.equals(seen.survived())) {
      add(Kind.FALSE_YES, answer, "writes stopped with " + seen.stopped(), false);
    }
    // On a k3s node, the other members' metrics are out of reach, which the documentation says.
    boolean blind = drawn.layout().httpApart() && !seen.node().isEmpty();
    if (!yes
        && drawn.size() > 2
        && faults().findAny().isEmpty()
        && relevant(answer).findAny().isEmpty()) {
      if (answer.status().equals("no")) {
        add(Kind.FALSE_ALARM, answer, "no", true);
      } else if (!blind) {
        add(Kind.NO_ANSWER, answer, "unknown", true);
      }
    }
    if (answer.exit() != (yes ? 0 : answer.status().equals("no") ? 2 : 3)) {
      add(Kind.DISAGREEMENT, answer, "exit status " + answer.exit(), false);
    }
  }

  /** Compares what {@code check} printed with its JSON, its exit status and the truth. */
  private void screen(Answer check) {
    String text = check.text().replaceAll("\\s+", " ");
    if (check.exit() != STATUSES.indexOf(check.status())) {
      add(Kind.DISAGREEMENT, check, "exit status " + check.exit(), false);
    }
    if (check.exit() < STATUSES.indexOf("unknown")
        && !text.startsWith(check.status().toUpperCase(Locale.ROOT))) {
      add(Kind.DISAGREEMENT, check, "the first word is not the JSON's status", false);
    }
    if (check.status().equals("ok") && !check.claims().isEmpty()) {
      add(Kind.DISAGREEMENT, check, "OK with a warning in the JSON", false);
    }
    if (relevant(check).anyMatch(action -> action.fault() instanceof Fault.Replace)) {
      return;
    }
    Matcher up = UP.matcher(text);
    long killed = lasting(check).filter(fault -> fault.fault() instanceof Fault.Kill).count();
    long affected = relevant(check).map(Injected::member).distinct().count();
    if (text.contains("No quorum") && affected * 2 < drawn.size()) {
      add(Kind.DISAGREEMENT, check, "\"No quorum\"", false);
    }
    while (up.find()) {
      int count = Integer.parseInt(up.group(1));
      if (Integer.parseInt(up.group(2)) != drawn.size()
          || count > drawn.size() - killed
          || count < drawn.size() - affected) {
        add(Kind.DISAGREEMENT, check, "\"" + up.group() + "\"", false);
      }
    }
    MEMBERS
        .matcher(text)
        .results()
        .filter(members -> Integer.parseInt(members.group(1)) != drawn.size())
        .forEach(members -> add(Kind.DISAGREEMENT, check, "\"" + members.group() + "\"", false));
    Matcher leads = LEADS.matcher(text);
    List<Leader> before = seen.leaders().stream().filter(each -> each.at() < check.from()).toList();
    if (leads.find()
        && Stream.concat(
                Stream.of(before.getLast()),
                seen.leaders().stream().filter(each -> each.at() >= check.from()))
            .noneMatch(leader -> leader.member().equals(leads.group(1)))) {
      add(Kind.DISAGREEMENT, check, leads.group(1) + " does not lead", false);
    }
  }

  private Stream<Injected> lasting(Answer answer) {
    return faults().filter(fault -> fault.from() <= answer.from() && fault.to() >= answer.to());
  }

  /** Compares two answers that were given under the same lasting faults. */
  private void agreement(Answer check, Answer second) {
    if (lasting(second).findAny().isEmpty()) {
      return;
    }
    List<Claim> critical =
        check.claims().stream().filter(claim -> claim.present() && claim.critical()).toList();
    // An election can end the danger, for example by taking the leadership from a slow disk.
    boolean sameLeader = seen.leaders().getLast().at() < check.from();
    if (sameLeader && second.status().equals("ok") && !critical.isEmpty()) {
      add(Kind.DISAGREEMENT, second, "OK, but check said CRITICAL", false);
    }
    if (sameLeader && second.status().equals("critical") && check.status().equals("ok")) {
      add(Kind.DISAGREEMENT, second, "CRITICAL, but check said OK", true);
    }
    long others =
        critical.stream()
            .map(Claim::member)
            .filter(member -> !member.equals(seen.stopped()) && !member.equals(Finding.CLUSTER))
            .distinct()
            .count();
    if (sameLeader
        && second.status().equals("yes")
        && drawn.size() - 1 - others <= drawn.size() / 2) {
      add(Kind.DISAGREEMENT, second, "yes, but check called a needed member critical", false);
    }
  }

  private void add(Kind kind, Answer answer, String text, boolean machineCan) {
    violations.add(
        new Violation(kind, answer.command() + ": " + text, machineCan && disturbed(seen)));
  }
}
