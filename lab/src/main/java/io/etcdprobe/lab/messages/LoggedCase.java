package io.etcdprobe.lab.messages;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.Suspect;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import io.etcdprobe.lab.campaign.Case;
import io.etcdprobe.lab.campaign.Observation;
import io.etcdprobe.lab.campaign.Observation.Injected;
import io.etcdprobe.lab.campaign.Oracle;
import io.etcdprobe.lab.fault.Fault;
import io.etcdprobe.lab.night.Entry;
import io.etcdprobe.lab.night.score.SavedNight;
import io.etcdprobe.logs.log.EvidenceReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The logs of a campaign's seed or of a night's trouble, and the truth about them.
 *
 * @param time the part of the logs that belongs to the case
 * @param damaged whether a fault harmed the recording client
 */
record LoggedCase(
    String name, List<Path> logs, TimeRange time, List<Injected> injected, boolean damaged) {

  /** The time around a night's trouble that is read with it. */
  private static final int MARGIN_SECONDS = 15;

  /** How an explanation compares with the truth. */
  enum Result {
    RIGHT_CAUSE_FIRST,
    /** The right cause is listed, but not named as the culprit. */
    RIGHT_CAUSE_POSSIBLE,
    RIGHT_CAUSE_MISSING,
    OK_AFTER_DAMAGE,
    WRONG_MEMBER,
    /** There was no damage, and nobody was blamed wrongly. */
    NO_DAMAGE,
    FALSE_ALARM
  }

  /** Reads a campaign from its {@code --json} file and its {@code --keep} directory. */
  static List<LoggedCase> ofCampaign(Path json, Path kept) throws IOException {
    List<LoggedCase> all = new ArrayList<>();
    ObjectMapper mapper = new ObjectMapper();
    for (String line : Files.readAllLines(json)) {
      Observation seen = mapper.readValue(line, Observation.class);
      Case drawn = Case.draw(seen.seed());
      all.add(
          new LoggedCase(
              drawn.name(),
              logs(kept.resolve(drawn.name())),
              new TimeRange(Long.MIN_VALUE, Long.MAX_VALUE),
              seen.injected(),
              Oracle.damaged(drawn, seen)));
    }
    return all;
  }

  /** Reads the troubles of a night that was kept. */
  static List<LoggedCase> ofNight(Path directory) throws IOException {
    SavedNight night = SavedNight.read(directory);
    Instant began = Instant.ofEpochMilli(night.began().epochMillis());
    List<LoggedCase> all = new ArrayList<>();
    for (Entry entry : night.entries()) {
      if (entry instanceof Entry.Happened trouble) {
        all.add(
            new LoggedCase(
                directory.getFileName() + " " + trouble.kind(),
                logs(directory.resolve("logs")),
                TimeRange.of(
                    began.plusSeconds((long) trouble.from() - MARGIN_SECONDS),
                    began.plusSeconds((long) trouble.to() + MARGIN_SECONDS)),
                trouble.injected(),
                !trouble.kind().planned() && night.harmful(trouble)));
      }
    }
    return all;
  }

  private static List<Path> logs(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> String.valueOf(file.getFileName()).matches("m\\d\\.log"))
          .sorted()
          .toList();
    }
  }

  Explanation explain(List<Path> files) throws IOException {
    EvidenceReader reader =
        new EvidenceReader(
            new EvidenceReader.Given(
                ZoneId.systemDefault(), time.fromNanos(), time.toNanos(), null));
    reader.read(files.toArray(Path[]::new));
    return reader.explain("lab");
  }

  /**
   * Judges an explanation.
   *
   * @param members the members in all logs, because a single log may know a peer only by its ID
   */
  Result judge(Explanation said, List<MemberCoverage> members) {
    if (said.incidents().stream()
        .flatMap(each -> each.culprit().stream())
        .anyMatch(each ->
            !each.member().equals(Finding.CLUSTER) && faultsOf(each.member(), members).isEmpty())) {
      return Result.WRONG_MEMBER;
    }
    if (!damaged) {
      // With one or two members, a planned restart is a real outage.
      boolean healthy =
          injected.stream()
              .allMatch(each ->
                  Case.planned(each.fault())
                      && (logs.size() > 2 || !(each.fault() instanceof Fault.Restart)));
      return healthy && !said.incidents().isEmpty() ? Result.FALSE_ALARM : Result.NO_DAMAGE;
    }
    if (said.verdict() == Status.OK) {
      return Result.OK_AFTER_DAMAGE;
    }
    List<Suspect> suspects = suspects(said);
    if (suspects.stream()
        .limit(1)
        .anyMatch(first -> first.confidence() != null && fits(first, members))) {
      return Result.RIGHT_CAUSE_FIRST;
    }
    return suspects.stream().anyMatch(each -> fits(each, members))
        ? Result.RIGHT_CAUSE_POSSIBLE
        : Result.RIGHT_CAUSE_MISSING;
  }

  /** Returns the suspects of the incident that the screen shows. */
  static List<Suspect> suspects(Explanation said) {
    return said.incidents().stream().min(Incident.ORDER).map(Incident::suspects).orElse(List.of());
  }

  private boolean fits(Suspect suspect, List<MemberCoverage> members) {
    boolean cluster = suspect.member().equals(Finding.CLUSTER);
    return (cluster && injected.size() > 1 && Oracle.together(suspect.cause(), injected))
        || (cluster ? injected : faultsOf(suspect.member(), members))
            .stream().anyMatch(each -> Oracle.causes(each.fault()).contains(suspect.cause()));
  }

  private List<Injected> faultsOf(String member, List<MemberCoverage> members) {
    String name =
        members.stream()
            .filter(each -> String.valueOf(each.id()).startsWith(member))
            .map(MemberCoverage::member)
            .findFirst()
            .orElse(member);
    // Two members have only one link, which belongs to both.
    return injected.stream()
        .filter(each ->
            name.startsWith(each.member()) || (logs.size() == 2 && Case.ofNetwork(each.fault())))
        .toList();
  }
}
