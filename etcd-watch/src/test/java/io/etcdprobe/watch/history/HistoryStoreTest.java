package io.etcdprobe.watch.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.Roster;
import io.etcdprobe.core.watch.history.WatchedCluster;
import io.etcdprobe.core.watch.history.WeekBuilder;
import io.etcdprobe.core.watch.window.WatchReadings;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Waits;
import io.etcdprobe.watch.trace.Replay;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HistoryStoreTest {

  @TempDir(factory = MemoryDirectory.class)
  Path scratch;

  private final List<String> notices = new CopyOnWriteArrayList<>();
  private final List<HistoryStore> stores = new ArrayList<>();
  private final WatchedCluster cluster =
      new WatchedCluster(
          WeekBuilder.START, (readings, report) -> stores.getLast().add(readings, report));

  @AfterEach
  void closeStores() {
    stores.forEach(HistoryStore::close);
  }

  private Path directory() {
    return scratch.resolve("state/history");
  }

  private HistoryStore open(Path directory) {
    stores.add(new HistoryStore(directory, cluster::now, notices::add, () -> new byte[0]));
    return stores.getLast();
  }

  private HistoryFiles.Content read() throws IOException {
    return new HistoryFiles(directory()).read(cluster.now());
  }

  private void awaitSaved(HistoryStore store) {
    Waits.await("the history is saved")
        .ignoreException(NoSuchFileException.class)
        .until(() -> read().history().equals(store.snapshot()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "null", "{}", "[1]", "{\"cluster_id\":", "a1>zz", "\"m2\">null", "c1>../x"})
  void setsADamagedMemberListAside(String damage) throws IOException {
    Roster roster =
        new Roster(
            "c1",
            "a1",
            "http://10.0.0.1:2379",
            List.of(
                new MemberInfo("a1", "m1", List.of(), List.of("http://10.0.0.1:2380"), false),
                new MemberInfo("a2", "m2", List.of(), List.of("http://10.0.0.2:2380"), false)));
    HistoryFiles files = new HistoryFiles(directory());
    try (HistoryWriter writer = new HistoryWriter(files)) {
      writer.write(roster);
    }
    assertThat(files.readRoster()).isEqualTo(roster);
    String[] change = damage.split(">", 2);
    Files.writeString(
        files.roster(),
        change.length == 1
            ? damage
            : Files.readString(files.roster()).replace(change[0], change[1]));

    assertThat(files.readRoster()).isNull();
    String damaged = Files.readString(files.roster());
    open(directory()).keep(roster);

    Waits.await("the list is saved").until(() -> roster.equals(files.readRoster()));
    assertThat(notices).containsExactly("skipped 1 damaged record in " + files.roster());
    assertThat(directory().resolve("members.unreadable")).hasContent(damaged);
  }

  /** Waits until a store can lock the directory. */
  private void awaitUnlocked() {
    Waits.await("the directory is unlocked")
        .ignoreException(IOException.class)
        .until(() -> {
          new HistoryWriter(new HistoryFiles(directory())).close();
          return true;
        });
  }

  @Test
  void completesItsFilesWithWhatIsUnsaved() throws IOException {
    HistoryStore store = open(directory());
    cluster.healthy(400).stall(1.5);
    Waits.await("the record is saved")
        .ignoreException(NoSuchFileException.class)
        .until(() -> !read().history().records().isEmpty());
    History files = read().history();
    cluster.healthy(2);

    History completed = files.at(cluster.now()).updatedBy(store.unsaved(cluster.now()));

    assertThat(completed).isEqualTo(store.snapshot()).isNotEqualTo(files.at(cluster.now()));
  }

  private History recordAStall() {
    HistoryStore store = open(directory());
    cluster.healthy(20).stall(1.5);
    store.close();
    awaitSaved(store);
    awaitUnlocked();
    return store.snapshot();
  }

  @Test
  void survivesARestartAndShowsTheGap() throws IOException {
    History before = recordAStall();
    cluster.leader.healthy(100);
    cluster.follower.healthy(100);

    HistoryStore store = open(directory());
    cluster.healthy(11);

    Waits.await("the history is loaded")
        .until(() -> store.snapshot().records().equals(before.records()));
    assertThat(before.records()).hasSize(1);
    assertThat(store.snapshot().watched(History.WEEK)).isEqualTo(Duration.ofSeconds(59 + 10));
    assertThat(notices).isEmpty();
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory())))
        .isEqualTo("rwx------");
  }

  @Test
  void savesATraceThatStartsBeforeTheIncidentAndReplaysIt() throws IOException {
    String id = recordAStall().records().getFirst().id();

    List<Status> statuses = new ArrayList<>();
    try (Replay replay = new Replay(new HistoryFiles(directory()).trace(id))) {
      for (Replay.Step step = replay.next(); step != null; step = replay.next()) {
        statuses.add(step.report().status());
      }
    }
    assertThat(statuses).startsWith(Status.OK).contains(Status.WARNING);
  }

  @Test
  void replaysTheUnfinishedTraceOfAKilledSidecar() throws IOException {
    HistoryFiles files = new HistoryFiles(directory());
    List<WatchReadings> all = new ArrayList<>();
    new WatchedCluster(WeekBuilder.START, (readings, _) -> all.add(readings)).healthy(3);

    try (HistoryWriter writer = new HistoryWriter(files)) {
      for (WatchReadings readings : all) {
        writer.trace("20261201T000000Z", readings);
      }
      try (Replay replay = new Replay(files.trace("20261201T000000Z"))) {
        for (WatchReadings _ : all) {
          assertThat(replay.next()).isNotNull();
        }
        assertThat(replay.next()).isNull();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.3, 0.45, 0.55, 0.7, 1.5})
  void givesTheHeadroomThatRecurringStallsLeave(double seconds) {
    HistoryStore store = open(directory());
    List<WatchReport> reports = new ArrayList<>();
    WatchedCluster watched =
        new WatchedCluster(
            cluster.now().minusSeconds(60),
            (readings, report) -> {
              store.add(readings, report);
              reports.add(store.ranking().addTo(report));
            });
    watched.healthy(20).stall(seconds).healthy(70);
    assertThat(reports.getLast().of("m2").members().getFirst().headroom()).isNull();

    watched.stall(seconds).healthy(70);

    Double headroom = reports.getLast().of("m2").members().getFirst().headroom();
    assertThat(headroom).isCloseTo(1 - seconds, within(0.03));
  }

  @Test
  void losesOnlyTheLastLineInAPowerCutAtAnyByte() throws IOException {
    History week = new WeekBuilder().watched(0, 0.25).until(1);
    HistoryFiles files = new HistoryFiles(directory());
    try (HistoryWriter writer = new HistoryWriter(files)) {
      writer.write(week.intervals().get(0));
      Path file = files.list().getFirst();
      int first = (int) Files.size(file);
      writer.write(week.intervals().get(1));
      byte[] both = Files.readAllBytes(file);
      for (int cut = first; cut < both.length - 1; cut++) {
        // XFS can leave the file at its new size, with zeros in place of the data.
        Files.write(
            file, Arrays.copyOf(Arrays.copyOf(both, cut), cut % 2 == 0 ? cut : both.length));
        writer.write(week.intervals().get(2));
        assertThat(read().history().intervals())
            .containsExactly(week.intervals().get(0), week.intervals().get(2));
      }
    }
  }

  @Test
  void skipsDamagedRecordsWithOneNotice() throws IOException {
    History before = recordAStall();
    Files.writeString(
        directory().resolve("incident-20261130T010203Z.json"), "{\"time\":7}\nnull\n[]\n{}");
    Files.write(directory().resolve("latency-2026-99-99.jsonl"), new byte[3_000_000]);
    Files.writeString(directory().resolve("notes.txt"), "mine");

    HistoryStore store = open(directory());

    Waits.await("the notice").until(() -> !notices.isEmpty());
    assertThat(notices).containsExactly("skipped 5 damaged records in " + directory());
    assertThat(store.snapshot()).isEqualTo(before);
    assertThat(directory().resolve("notes.txt")).exists();
  }

  @Test
  void keepsWatchingWithOneNoticeAndSavesTheRecordsWhenItCan() throws IOException {
    Path obstacle = Files.createFile(scratch.resolve("state"));
    HistoryStore store = open(directory());
    cluster.healthy(20).stall(1.5);
    Waits.await("the notice").until(() -> !notices.isEmpty());
    assertThat(store.snapshot().records()).hasSize(1);

    Files.delete(obstacle);
    store.close();

    awaitSaved(store);
    Waits.await("the second notice").until(() -> notices.size() == 2);
    assertThat(notices.getFirst()).startsWith("cannot write to " + directory());
    assertThat(notices.getLast()).isEqualTo("saving to " + directory() + " again");
  }

  @Test
  void neverWritesIntoEtcdsDataDirectoryEvenThroughALink() throws IOException {
    Path data = scratch.resolve("etcd");
    Files.createDirectories(data.resolve("member/wal"));

    open(Files.createSymbolicLink(scratch.resolve("link"), data).resolve("history"));

    Waits.await("the notice").until(() -> !notices.isEmpty());
    assertThat(notices.getFirst()).contains("it is inside etcd's data directory " + data);
    assertThat(data.resolve("history")).doesNotExist();
  }

  @Test
  void leavesTheDirectoryToTheSidecarThatHasIt() throws IOException {
    try (HistoryWriter _ = new HistoryWriter(new HistoryFiles(directory()))) {
      open(directory());
      Waits.await("the notice").until(() -> !notices.isEmpty());
    }
    assertThat(notices.getFirst()).contains("another sidecar uses it");
  }

  @Test
  void keepsEightDaysWhereverTheClockIs() throws IOException {
    HistoryFiles files = new HistoryFiles(directory());
    try (HistoryWriter writer = new HistoryWriter(files)) {
      for (int day : new int[] {0, 1, 2, 3, 4, 5, 4000, 6, 7, 8}) {
        History hour =
            new WeekBuilder().watched(24.0 * day, 24.0 * day + 0.05).until(24.0 * day + 1);
        writer.write(hour.intervals().getFirst());
        writer.prune(hour.time(), Set.of());
      }
    }
    assertThat(files.list())
        .hasSize(8)
        .startsWith(files.latency(WeekBuilder.at(24)))
        .endsWith(files.latency(WeekBuilder.at(8 * 24)));
  }

  @Test
  void deletesTheOldestTracesAndTheFilesOfDroppedIncidents() throws IOException {
    HistoryFiles files = new HistoryFiles(directory());
    List<String> ids =
        IntStream.range(10, 50).mapToObj(minute -> "20261201T00" + minute + "00Z").toList();
    try (HistoryWriter writer = new HistoryWriter(files)) {
      for (String id : ids) {
        Files.createFile(files.incident(id));
        try (RandomAccessFile trace = new RandomAccessFile(files.trace(id).toFile(), "rw")) {
          trace.setLength(1_000_000);
        }
      }
      writer.prune(WeekBuilder.START, Set.copyOf(ids.subList(1, ids.size())));
    }
    assertThat(ids)
        .filteredOn(id -> Files.exists(files.incident(id)))
        .isEqualTo(ids.subList(1, 40));
    assertThat(ids).filteredOn(id -> Files.exists(files.trace(id))).isEqualTo(ids.subList(12, 40));
  }

  @Test
  void tellsACrashFromAStopAndAReboot() throws IOException {
    recordAStall();
    try (HistoryWriter writer = new HistoryWriter(new HistoryFiles(directory()))) {
      assertThat(writer.markRunning()).isEqualTo(HistoryWriter.Previous.STOPPED);
      writer.markStopped();
      changeBootId();
      assertThat(writer.markRunning()).isEqualTo(HistoryWriter.Previous.REBOOTED);
      changeBootId();
      assertThat(writer.markRunning()).isEqualTo(HistoryWriter.Previous.RESET);
    }

    Waits.await("the crash is noticed").until(open(directory())::afterCrash);
  }

  private void changeBootId() throws IOException {
    Path mark = directory().resolve("boot");
    Files.writeString(mark, "x" + Files.readString(mark).substring(1));
  }

  @Test
  void losesOnlyTheTraceThatCannotBeSaved() throws IOException {
    HistoryStore store = open(directory());
    cluster.healthy(20);
    for (int second = 0; second < 10; second++) {
      String id = cluster.now().plusSeconds(second).toString().replaceAll("[-:]|\\.\\d+", "");
      Files.createDirectories(new HistoryFiles(directory()).trace(id).resolve("in-the-way"));
    }

    cluster.stall(1.5);

    Waits.await("the notice").until(() -> !notices.isEmpty());
    assertThat(store.problem()).isNull();
    store.close();
    awaitSaved(store);
  }

  private static final String NEWER = "{\"schema\":\"etcd-probe/history/v2\"}\n";

  private void copyStored(String history) throws IOException {
    new HistoryWriter(new HistoryFiles(directory())).close();
    try (Stream<Path> files = Files.list(Path.of("../lab/stored", history))) {
      for (Path file : files.toList()) {
        write(String.valueOf(file.getFileName()), "");
        Files.write(directory().resolve(file.getFileName()), Files.readAllBytes(file));
      }
    }
  }

  private Path write(String name, String content) throws IOException {
    Path file = Files.writeString(directory().resolve(name), content);
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
  }

  @ParameterizedTest
  @CsvSource({
    "64fd08651/history-disk, 2026-12-31T00:00:00Z, 1, 1",
    "a74b17a01/history, 2027-01-10T00:00:00Z, 1, 2",
    "d28312567/history-of-three, 2027-01-10T00:00:00Z, 9, 14"
  })
  void continuesTheHistoryOfAnEarlierBuild(String history, Instant now, int records, int intervals)
      throws IOException {
    copyStored(history);
    List<Path> before = new HistoryFiles(directory()).list();

    HistoryStore store = new HistoryStore(directory(), () -> now, notices::add, () -> new byte[0]);
    store.close();
    Waits.await("the history is loaded").until(() -> !store.snapshot().records().isEmpty());
    awaitUnlocked();

    assertThat(store.snapshot().records()).hasSize(records);
    assertThat(store.snapshot().intervals())
        .hasSize(intervals)
        .anyMatch(each -> each.tested().isPositive());
    assertThat(new HistoryFiles(directory()).list()).isEqualTo(before);
    assertThat(notices).isEmpty();
  }

  @Test
  void readsAndWritesTheStoredMemberListAndBootMark() throws IOException {
    copyStored("d28312567/history-of-three");
    HistoryFiles files = new HistoryFiles(directory());
    String stored = Files.readString(files.roster());
    Roster roster = Objects.requireNonNull(files.readRoster());

    try (HistoryWriter writer = new HistoryWriter(files)) {
      writer.write(roster);
      assertThat(writer.markRunning()).isEqualTo(HistoryWriter.Previous.REBOOTED);
    }

    assertThat(roster.own().orElseThrow().name()).isEqualTo("m2");
    assertThat(files.roster()).as("a new format needs a file in lab/stored").hasContent(stored);
  }

  @Test
  void keepsTheFilesOfANewerVersionInPlaceAndDamagedOnesAside() throws IOException {
    new HistoryWriter(new HistoryFiles(directory())).close();
    List<Path> kept =
        List.of(
            write("incident-20261101T000000Z.json", NEWER),
            write("incident-20261101T000000Z.trace.gz", "its trace"),
            write("incident-20261102T000000Z.trace.gz", "the trace of a damaged record"),
            write("incident-20261103T000000Z.trace.gz", "etcd-probe trace 2\n"),
            write("latency-2020-01-01.jsonl", NEWER));
    List<Path> damaged =
        List.of(
            write("incident-20261102T000000Z.json", "damaged"),
            write("latency-2020-01-02.jsonl", "damaged"),
            write("boot", "damaged"));
    for (int day = 1; day <= 8; day++) {
      write("latency-2026-11-0" + day + ".jsonl", "");
    }

    recordAStall();

    assertThat(kept).allMatch(Files::exists);
    assertThat(damaged)
        .allSatisfy(file -> assertThat(Path.of(file + ".unreadable")).hasContent("damaged"));
    assertThat(notices)
        .containsExactly(
            "skipped 2 damaged records and 2 records from a newer etcd-probe in " + directory(),
            "skipped 1 damaged record in " + directory().resolve("boot"));
  }

  @Test
  void keepsTheLinesOfANewerVersionWhenItNeedsTheirFile() throws IOException {
    History week = recordAStall();
    HistoryFiles files = new HistoryFiles(directory());
    Path record = Files.writeString(files.incident(week.records().getFirst().id()), NEWER);
    Path day = Files.writeString(files.latency(week.intervals().getFirst().from()), NEWER);

    try (HistoryWriter writer = new HistoryWriter(files)) {
      writer.write(week.records().getFirst());
      writer.write(week.intervals().getFirst());
    }

    assertThat(Path.of(record + ".unreadable")).hasContent(NEWER);
    assertThat(day).content().startsWith(NEWER);
    assertThat(read().history().records()).isEqualTo(week.records());
    assertThat(read().history().intervals()).contains(week.intervals().getFirst());
  }

  @Test
  void makesRoomForUnreadableFilesByDeletingTraces() throws IOException {
    String id = recordAStall().records().getFirst().id();
    HistoryFiles files = new HistoryFiles(directory());
    Path aside = directory().resolve("latency-2020-01-01.jsonl.unreadable");
    try (RandomAccessFile large = new RandomAccessFile(aside.toFile(), "rw");
        HistoryWriter writer = new HistoryWriter(files)) {
      large.setLength(HistoryWriter.TRACES_BYTES);
      assertThat(files.trace(id)).exists();
      writer.prune(cluster.now(), Set.of(id));
    }

    assertThat(files.trace(id)).doesNotExist();
    assertThat(aside).exists();
  }
}
