package io.etcdprobe.cli;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.util.StdConverter;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import io.etcdprobe.cli.common.Environment;
import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.core.common.text.Argument.Trusted;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.watch.fact.ProbeLateness;
import io.etcdprobe.core.watch.judge.Rules;
import io.etcdprobe.core.watch.rule.Rule;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.ProbeDelay;
import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.export.json.ResultObject;
import io.etcdprobe.testing.Sweep;
import io.etcdprobe.watch.discovery.LocalMachine;
import io.etcdprobe.watch.engine.ClusterProbe;
import io.etcdprobe.watch.live.loop.Watch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the dependencies between modules, packages and features
 * (docs/development/architecture.md).
 */
@Sweep
class LayersTest {

  private static final String ROOT = "io.etcdprobe.";

  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .withImportOption(location -> !location.contains("-tests.jar"))
          .importPackages("io.etcdprobe");

  private static final Set<String> STATUS_CHANGES =
      Set.of(
          "CheckReport.with",
          "Verdict.ofPast",
          "WatchReport.<init>",
          "WatchReport.judgedAgain",
          "WatchReport.withFindings",
          "WatchReport.withDoubts",
          "Finding.withSeverity",
          "Incident.<init>",
          "WatchReport.withIncidents",
          "OngoingIncident.<init>",
          "PastReport.<init>",
          "Timeline.of");

  private static final Set<String> AMBIENT =
      Set.of(
          "java.lang.System.nanoTime",
          "java.lang.System.currentTimeMillis",
          "java.lang.System.getenv",
          "java.lang.System.exit",
          "java.time.Instant.now",
          "java.lang.Math.random",
          "java.lang.Thread.sleep");

  /**
   * The features of etcd-probe and their packages. If several package names match a class, the
   * longest name decides its feature.
   */
  private enum Feature {
    CHECK("core.check", "logs.bundle", "export.text.check", "cli.check", "cli.node"),
    DISK("core.disk", "fsync.disk", "export.text.disk", "cli.disk"),
    IOPING("core.disk.ioping", "fsync.ioping", "export.text.ioping", "cli.ioping"),
    WATCH(
        "core.watch",
        "core.alert",
        "fsync.probe",
        "watch",
        "export.text.watch",
        "cli.watch",
        "cli.sidecar"),
    EXPLAIN("core.incident", "logs", "export.text.explain", "cli.explain"),
    RISK(
        "core.risk",
        "logs.risk",
        "logs.metrics.PrometheusMeasurements",
        "export.text.risk",
        "cli.risk"),
    PREFLIGHT("core.preflight", "preflight", "export.text.preflight", "cli.preflight"),
    CANSTOP("core.canstop", "export.text.canstop", "cli.canstop", "cli.gate"),
    DEFRAG("core.defrag", "export.text.defrag", "cli.defrag"),
    ATTRIBUTION("core.attribution", "fsync.host.usage", "export.text.top", "cli.top"),
    /** Shared packages that every feature may use. This is not a feature itself. */
    SHARED(
        "core.common",
        "core.availability",
        "core.finding",
        "core.kernel",
        "core.look",
        "core.member",
        "core.timeline",
        "fsync",
        "watch.client",
        "watch.compress",
        "watch.timer",
        "watch.redact",
        "watch.trace",
        "watch.discovery",
        "watch.kernel",
        "watch.kubernetes",
        "core.watch.pod",
        "export",
        "cli");

    // The lists come from List.of, so they are immutable.
    @SuppressWarnings("ImmutableEnumChecker")
    private final List<String> packages;

    Feature(String... packages) {
      this.packages = List.of(packages);
    }

    private static final Map<JavaClass, Feature> KNOWN = new HashMap<>();

    static Feature of(JavaClass type) {
      return KNOWN.computeIfAbsent(type, Feature::find);
    }

    private static Feature find(JavaClass type) {
      return Stream.of(values())
          .flatMap(feature -> feature.packages.stream().map(name -> Map.entry(name, feature)))
          .filter(entry -> isIn(type, entry.getKey()))
          .max(Comparator.comparingInt(entry -> entry.getKey().length()))
          .orElseThrow(
              () -> new AssertionError("Add the package of " + type.getName() + " to a Feature"))
          .getValue();
    }
  }

  /**
   * An exception to the rule that features do not use each other. The feature {@code from} may use
   * the packages or classes in {@code targets}.
   */
  private record Allowed(Feature from, List<String> targets, String reason) {}

  private static final List<Allowed> EXCEPTIONS =
      List.of(
          new Allowed(
              Feature.CHECK,
              List.of(
                  "core.watch",
                  "watch.live.loop",
                  "watch.engine",
                  "export.text.watch",
                  "cli.watch",
                  "core.disk",
                  "fsync.disk",
                  "export.text.disk"),
              "check runs a short watch or a short disk test, and summarizes the result"),
          new Allowed(
              Feature.CHECK,
              List.of("core.incident", "logs.local", "export.text.explain"),
              "check gives the counters and the local log to the rules of explain"),
          new Allowed(
              Feature.CHECK,
              List.of("logs.scrub", "watch.history"),
              "a bundle has the log and the history, in a form that explain can read"),
          new Allowed(
              Feature.WATCH, List.of("core.incident"), "a watch and its alerts show the incidents"),
          new Allowed(
              Feature.CHECK, List.of("core.risk", "export.text.risk"), "check shows the ranking"),
          new Allowed(
              Feature.RISK,
              List.of(
                  "core.watch",
                  "watch.engine",
                  "watch.live.loop",
                  "watch.history",
                  "cli.node",
                  "logs.metrics"),
              "risk reads a history, the counters or a Prometheus"),
          new Allowed(
              Feature.RISK, List.of("core.disk.forecast"), "risk and disk advise the same timing"),
          new Allowed(Feature.WATCH, List.of("core.risk"), "a watch follows the ranking"),
          new Allowed(Feature.CANSTOP, List.of("core.risk"), "the ranking chooses the next leader"),
          new Allowed(Feature.WATCH, List.of("cli.node"), "a sidecar measures for check"),
          new Allowed(
              Feature.EXPLAIN,
              List.of("core.watch.history", "watch.history", "export.text.watch.HistoryText"),
              "explain reads a sidecar's history"),
          new Allowed(
              Feature.CANSTOP,
              List.of(
                  "watch.live.loop", "watch.engine", "core.watch.history", "core.watch.sidecar"),
              "can-stop runs a short watch and reads the history, or asks the sidecars"),
          new Allowed(
              Feature.CANSTOP,
              List.of("core.check", "core.incident", "export.text.watch.HistoryText"),
              "can-stop uses the earlier incidents of check"),
          new Allowed(Feature.DEFRAG, List.of("cli.node"), "defrag asks the sidecar as check does"),
          new Allowed(
              Feature.DEFRAG,
              List.of("core.watch.space"),
              "defrag counts the keys to tell them from the history"),
          new Allowed(
              Feature.DEFRAG,
              List.of(
                  "watch.live.loop",
                  "watch.engine",
                  "core.canstop",
                  "export.text.canstop",
                  "cli.gate"),
              "defrag watches the cluster, and asks can-stop before each member"),
          new Allowed(
              Feature.WATCH,
              List.of("core.attribution", "fsync.host.usage"),
              "findings name the processes and keys that cause the load"),
          new Allowed(
              Feature.ATTRIBUTION,
              List.of("watch.live", "watch.engine.CarrierWatchdog"),
              "top reads a running member"),
          new Allowed(
              Feature.ATTRIBUTION,
              List.of("core.watch.sidecar", "core.watch.space"),
              "attribution uses the host readings and the database's space"),
          new Allowed(
              Feature.EXPLAIN,
              List.of("core.attribution"),
              "explain groups slow requests by key and reads the processes that a sidecar logged"),
          new Allowed(
              Feature.PREFLIGHT,
              List.of("core.disk.DiskReport", "core.disk.forecast"),
              "preflight --disk reads a saved result of disk"));

  @Test
  void architectureChecksCoverAllShippedModules() {
    assertThat(CLASSES).hasSizeGreaterThan(600);
    for (String module : new String[] {"core", "fsync", "watch", "export", "cli"}) {
      assertThat(
              CLASSES.stream()
                  .filter(type -> type.getPackageName().startsWith("io.etcdprobe." + module + ".")))
          .as(module)
          .hasSizeGreaterThan(60);
    }
  }

  @Test
  void coreUsesNoIoClocksOrThreads() {
    noClasses()
        .that()
        .resideInAPackage("io.etcdprobe.core..")
        .should()
        .dependOnClassesThat(
            resideOutsideOfPackages(
                    "io.etcdprobe.core..",
                    "com.google.errorprone.annotations",
                    "com.fasterxml.jackson..",
                    "java.lang..",
                    "java.util..",
                    "java.math..",
                    "java.time..",
                    "java.nio",
                    "java.nio.charset",
                    "java.security..",
                    "org.HdrHistogram..",
                    "org.apache.commons.numbers..",
                    "org.apache.commons.statistics..",
                    "org.yaml..",
                    "org.jspecify..")
                // IOException is allowed because Jackson's serializers declare it.
                .and(not(equivalentTo(IOException.class))))
        .check(CLASSES);
    noClasses()
        .that()
        .resideInAPackage("io.etcdprobe.core..")
        .should()
        .dependOnClassesThat()
        .haveFullyQualifiedName("java.lang.Thread")
        .orShould()
        .dependOnClassesThat()
        .resideInAnyPackage("java.util.concurrent..", "java.util.logging..")
        .orShould()
        .accessTargetWhere(
            describe("reads a clock, the environment or random numbers", LayersTest::ambient))
        .check(CLASSES);
  }

  @Test
  void coreUsesOnlyJacksonAnnotationsOutsideItsJsonPackage() {
    noClasses()
        .that()
        .resideInAPackage("io.etcdprobe.core..")
        .and()
        .resideOutsideOfPackage("io.etcdprobe.core.common.json..")
        .should()
        .dependOnClassesThat(
            resideInAnyPackage("com.fasterxml..", "java.io..")
                .and(resideOutsideOfPackages("com.fasterxml.jackson..annotation"))
                .and(not(equivalentTo(StdConverter.class))))
        .check(CLASSES);
  }

  @Test
  void coreUsesJavaSecurityOnlyForPemFiles() {
    noClasses()
        .that()
        .resideInAPackage("io.etcdprobe.core..")
        .and()
        .resideOutsideOfPackage("io.etcdprobe.core.common.pem..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("java.security..")
        .check(CLASSES);
  }

  @Test
  void modulesDependOnlyOnLowerLayers() {
    forbid(
            "io.etcdprobe.fsync..",
            "io.etcdprobe.export..",
            "io.etcdprobe.watch..",
            "io.etcdprobe.cli..")
        .check(CLASSES);
    forbid(
            "io.etcdprobe.export..",
            "io.etcdprobe.fsync..",
            "io.etcdprobe.watch..",
            "io.etcdprobe.cli..")
        .check(CLASSES);
    forbid("io.etcdprobe.watch..", "io.etcdprobe.export..", "io.etcdprobe.cli..").check(CLASSES);
  }

  @Test
  void packagesHaveNoCycles() {
    slices().matching("io.etcdprobe.(**)").should().beFreeOfCycles().check(CLASSES);
    slices().matching("io.etcdprobe.core.(*)..").should().beFreeOfCycles().check(CLASSES);
    slices().matching("io.etcdprobe.watch.(*)..").should().beFreeOfCycles().check(CLASSES);
  }

  @Test
  void onlyTheEngineStartsAndEvaluatesAWatch() {
    noClasses()
        .that()
        .doNotBelongToAnyOf(ClusterProbe.class, Watch.class)
        .should()
        .accessTargetWhere(
            describe(
                "starts or evaluates a Watch",
                access ->
                    access.getTargetOwner().isEquivalentTo(Watch.class)
                        && Set.of("<init>", "judge", "settled").contains(access.getName())))
        .check(CLASSES);
  }

  @Test
  void featuresDoNotUseEachOther() {
    assertThat(betweenFeatures().filter(use -> !isAllowed(use)).map(Dependency::getDescription))
        .as("Move the shared code out of the feature, or add a row to EXCEPTIONS")
        .isEmpty();
  }

  @Test
  void everyAllowedDependencyBetweenFeaturesIsStillUsed() {
    List<Dependency> uses = betweenFeatures().toList();
    List<String> unused =
        EXCEPTIONS.stream()
            .flatMap(row ->
                row.targets().stream()
                    .filter(
                        target -> uses.stream().noneMatch(use -> matches(use, row.from(), target)))
                    .map(target -> row.from() + " -> " + target + " (" + row.reason() + ")"))
            .toList();

    assertThat(unused).as("Remove these from EXCEPTIONS").isEmpty();
  }

  @Test
  void everyPackageListedForAFeatureExists() {
    assertThat(Stream.of(Feature.values()).flatMap(feature -> feature.packages.stream()))
        .allMatch(name -> CLASSES.stream().anyMatch(type -> isIn(type, name)));
  }

  @Test
  void commonPackageUsesNoOtherCorePackage() {
    noClasses()
        .that()
        .resideInAPackage("io.etcdprobe.core.common..")
        .should()
        .dependOnClassesThat(
            resideInAnyPackage("io.etcdprobe..")
                .and(resideOutsideOfPackages("io.etcdprobe.core.common..")))
        .check(CLASSES);
  }

  @Test
  void timelineUsesNoFeature() {
    noClasses()
        .that()
        .resideInAPackage("io.etcdprobe.core.timeline..")
        .should()
        .dependOnClassesThat(
            resideInAnyPackage("io.etcdprobe..")
                .and(
                    resideOutsideOfPackages(
                        "io.etcdprobe.core.timeline..", "io.etcdprobe.core.common..")))
        .check(CLASSES);
  }

  /** Class files do not say what a number counts, so this reads the sources. */
  @Test
  void onlyOneClassComputesAMajority() throws IOException {
    Pattern halves =
        Pattern.compile(
            "(?=.*\\b(voters|members|pods)\\b).*(/ 2[ ;)]|floorDiv\\(.*, 2\\)|(\\* 2|\\b2 \\* .*)"
                + " [<>]).*");
    List<String> found = new ArrayList<>();
    for (String module :
        List.of(
            "probe-core", "etcd-watch", "etcd-logs", "net-preflight", "exporters", "probe-cli")) {
      try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main/java"))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          if (Files.readAllLines(file).stream().anyMatch(halves.asMatchPredicate())) {
            found.add(file.getFileName().toString());
          }
        }
      }
    }

    assertThat(found).containsExactly("Majority.java");
  }

  /** This cannot see an enum that is sorted through a generic method of the JDK. */
  @Test
  void enumsAreNotComparedByTheirPosition() {
    noClasses()
        .should()
        .accessTargetWhere(
            describe("uses the order of an enum instead of Ranked", LayersTest::usesEnumOrder))
        .check(CLASSES);
  }

  /** Leaves out {@code ordinal}, which each switch calls. Error Prone's EnumOrdinal checks it. */
  private static boolean usesEnumOrder(JavaAccess<?> access) {
    JavaClass owner = access.getTargetOwner();
    return (owner.isAssignableTo(Enum.class) && access.getName().equals("compareTo"))
        || (owner.isEquivalentTo(EnumSet.class) && access.getName().equals("range"));
  }

  @Test
  void parsersDoNotUseTheNetwork() {
    forbid(
            "io.etcdprobe.watch.client.parse..",
            "io.etcdprobe.watch.client.http..",
            "io.etcdprobe.watch.client.grpc..",
            "io.etcdprobe.watch.client.access..",
            "java.net..",
            "java.nio.channels..")
        .check(CLASSES);
  }

  @Test
  void earlierStagesOfTheWatchPipelineDoNotDependOnLaterStages() {
    List<String> stages =
        Stream.of("window", "fact", "rule", "judge")
            .map(stage -> ROOT + "core.watch." + stage + "..")
            .toList();
    for (int i = 1; i < stages.size(); i++) {
      forbid(stages.get(i - 1), stages.subList(i, stages.size()).toArray(String[]::new))
          .check(CLASSES);
    }
  }

  @Test
  void noRuleClassDependsOnAnotherRuleClass() {
    List<JavaClass> rules =
        CLASSES.stream()
            .filter(type -> type.isAssignableTo(Rule.class) && !type.isInterface())
            .toList();

    assertThat(rules)
        .extracting(JavaClass::getName)
        .containsExactlyInAnyOrderElementsOf(
            Rules.ALL.stream().map(rule -> rule.getClass().getName()).toList());
    for (JavaClass rule : rules) {
      // A rule's fields must be private. The dependency check below cannot see that another class
      // uses a constant, because the compiler inlines constants.
      assertThat(rule.getFields())
          .as(rule.getSimpleName())
          .allMatch(field -> field.getModifiers().contains(JavaModifier.PRIVATE));
      DescribedPredicate<JavaClass> allowed = belongToAnyOf(rule.reflect(), Rules.class);
      assertThat(
              CLASSES.that(belongToAnyOf(rule.reflect())).stream()
                  .flatMap(type -> type.getDirectDependenciesToSelf().stream()))
          .as("what two rules share belongs in Facts")
          .isNotEmpty()
          .allMatch(use -> allowed.test(use.getOriginClass()));
    }
  }

  @Test
  void onlyOneClassEvaluatesPausesOfTheEtcdProbeProcess() {
    noClasses()
        .that()
        .resideInAPackage(ROOT + "core..")
        .and()
        .doNotBelongToAnyOf(ProbeLateness.class, ClusterWindow.class, ProbeDelay.class)
        .should()
        .dependOnClassesThat()
        .belongToAnyOf(ProbeDelay.class)
        .check(CLASSES);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "disk",
        "ioping",
        "watch",
        "canstop",
        "defrag",
        "top",
        "sidecar",
        "preflight",
        "explain"
      })
  void commandsDoNotUseEachOther(String command) {
    String[] others =
        Stream.of(
                "disk",
                "ioping",
                "watch",
                "canstop",
                "defrag",
                "top",
                "sidecar",
                "preflight",
                "explain")
            .filter(other -> !other.equals(command))
            .map(other -> "io.etcdprobe.cli." + other + "..")
            .toArray(String[]::new);

    forbid("io.etcdprobe.cli." + command + "..", others).check(CLASSES);
    forbid("io.etcdprobe.cli.common..", "io.etcdprobe.cli." + command + "..").check(CLASSES);
    forbid("io.etcdprobe.cli.settings..", "io.etcdprobe.cli." + command + "..").check(CLASSES);
  }

  @Test
  void onlyTheCliUsesStandardStreamsEnvironmentAndExit() {
    noClasses()
        .that()
        .resideOutsideOfPackage("io.etcdprobe.cli..")
        .should()
        .accessTargetWhere(
            describe(
                "uses a standard stream, the environment or System.exit",
                access ->
                    access.getTargetOwner().isEquivalentTo(System.class)
                        && Set.of("out", "err", "in", "exit", "getenv").contains(access.getName())))
        .check(CLASSES);
  }

  @Test
  void commandsGetThisMachineOnlyFromTheirEnvironment() {
    noClasses()
        .that()
        .resideInAPackage(ROOT + "cli..")
        .and()
        .doNotBelongToAnyOf(Environment.class)
        .should()
        .accessField(LocalMachine.class, "SYSTEM")
        .check(CLASSES);
  }

  @Test
  void recordedCommandsUseNoClockVariableOrStreamDirectly() {
    noClasses()
        .that()
        .resideInAnyPackage(ROOT + "cli.check..", ROOT + "cli.canstop..", ROOT + "cli.gate..")
        .should()
        .accessTargetWhere(
            describe(
                "bypasses the Environment",
                access -> ambient(access) || access.getTargetOwner().isEquivalentTo(System.class)))
        .check(CLASSES);
  }

  @Test
  void onlyTheLiveScreenUsesTheTerminal() {
    noClasses()
        .that(resideOutsideOfPackages("io.etcdprobe.cli.screen.."))
        .should()
        .dependOnClassesThat(resideInAnyPackage("org.jline.terminal..", "org.jline.keymap.."))
        .check(CLASSES);
  }

  @Test
  void exportersCannotCreateOrChangeAStatus() {
    noClasses()
        .that()
        .resideInAPackage("io.etcdprobe.export..")
        .should()
        .accessTargetWhere(
            describe(
                "makes a status",
                access ->
                    access.getName().equals("worse")
                        || STATUS_CHANGES.contains(
                            access.getTargetOwner().getSimpleName() + "." + access.getName())
                        || (access.getName().equals("<init>")
                            && access.getTargetOwner().getSimpleName().equals("CheckReport"))))
        .check(CLASSES);
  }

  @Test
  void onlyABundlesOwnResultIsReadWithItsSteps() {
    noClasses()
        .that()
        .doNotHaveSimpleName("DocumentType")
        .should()
        .callMethod(Json.class, "withSteps")
        .check(CLASSES);
    noClasses()
        .that()
        .doNotHaveSimpleName("BundleOutput")
        .should()
        .callMethod(DocumentType.class, "read", ResultObject.class)
        .check(CLASSES);
  }

  /** Before you add an exception, add its input to the table in SECURITY.md. */
  @Test
  void filesOfAMemberOrASidecarAreOpenedOnlyThroughForeignFiles() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "io.etcdprobe.watch..",
            "io.etcdprobe.logs..",
            "io.etcdprobe.cli.check..",
            "io.etcdprobe.cli.gate..")
        // These open what the user named, what only root can write, or their own files.
        .and()
        .haveNameNotMatching(
            ".*\\.(SourceFiles|TraceReader|Recording|KnownNodes|FileOpener|LogSource\\$Pods|Holds|BundleOutput|LocalEndpoint|HistoryWriter|ProtectionFile|TraceWriter)")
        // These have checks of their own.
        .and()
        .haveNameNotMatching(".*\\.(EtcdFinder\\$OwnerFiles|StoredMembers)")
        .should()
        .accessTargetWhere(
            describe(
                "opens a file",
                access ->
                    access
                        .getTarget()
                        .getFullName()
                        .matches(
                            ".*\\.(Files\\.(newInputStream|newBufferedReader|newByteChannel|readString|readAll|lines)|FileChannel\\.open|FileInputStream\\.|RandomAccessFile\\.).*")))
        .check(CLASSES);
  }

  @Test
  void theBlameNamesNoCause() {
    noClasses()
        .that()
        .haveNameMatching(
            ".*\\.core\\..*\\.(Blame|Disruptions?|Fault|Sign|Causality|Effects|Layer)(\\$.*)?")
        .should()
        .accessFieldWhere(JavaAccess.Predicates.targetOwner(JavaClass.Predicates.type(Cause.class)))
        .check(CLASSES);
  }

  @Test
  void onlyFsyncBenchMakesNativeCalls() {
    noClasses()
        .that(resideOutsideOfPackages("io.etcdprobe.fsync.."))
        .should()
        .dependOnClassesThat(resideInAnyPackage("java.lang.foreign.."))
        .check(CLASSES);
  }

  @Test
  void architectureChecksFailOnADeliberateViolation() {
    assertThatThrownBy(() -> forbid("io.etcdprobe.cli..", "io.etcdprobe.core..").check(CLASSES))
        .isInstanceOf(AssertionError.class);
    assertThatThrownBy(() ->
            noClasses()
                .that()
                .resideInAPackage("io.etcdprobe.fsync..")
                .should()
                .accessTargetWhere(describe("reads a clock", LayersTest::ambient))
                .check(CLASSES))
        .isInstanceOf(AssertionError.class);
  }

  /** Returns all dependencies from one feature to another. */
  private static Stream<Dependency> betweenFeatures() {
    return CLASSES.stream()
        .filter(type -> !type.getSimpleName().equals("package-info"))
        .filter(type -> Feature.of(type) != Feature.SHARED)
        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
        .filter(use -> use.getTargetClass().getPackageName().startsWith(ROOT))
        .filter(use -> Feature.of(use.getTargetClass()) != Feature.SHARED)
        .filter(use -> Feature.of(use.getTargetClass()) != Feature.of(use.getOriginClass()));
  }

  private static boolean isAllowed(Dependency use) {
    return EXCEPTIONS.stream()
        .anyMatch(
            row -> row.targets().stream().anyMatch(target -> matches(use, row.from(), target)));
  }

  private static boolean matches(Dependency use, Feature from, String target) {
    return Feature.of(use.getOriginClass()) == from && isIn(use.getTargetClass(), target);
  }

  /** Returns whether the type is the named class, is nested in it, or is in the named package. */
  private static boolean isIn(JavaClass type, String name) {
    String path = type.getBaseComponentType().getName().replace('$', '.') + ".";
    return path.startsWith(ROOT + name + ".");
  }

  private static ArchRule forbid(String from, String... never) {
    return noClasses()
        .that()
        .resideInAPackage(from)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(never);
  }

  private static boolean ambient(JavaAccess<?> access) {
    return AMBIENT.contains(access.getTargetOwner().getFullName() + "." + access.getName());
  }

  /** The package {@code installation} fits steps, and so may do all of this (decision 0079). */
  @Test
  void limitsTheClassesThatVouchForAValueOrWriteACommand() {
    assertThat(callers(Trusted.class, "<init>"))
        .containsExactlyInAnyOrder(
            "Argument", // keeps an origin
            "ValueCodecs", // restores an origin
            "KubernetesOptions", // the user's options
            "Target", // the user's options
            "Throttle", // the kernel
            "LayerSteps", // the kernel
            "ClimbSteps", // the kernel
            "TableReading", // the kernel
            "WaitDetail", // the kernel and the supervisor
            "Supervision", // the supervisor
            "Installations", // the supervisor
            "PodAdvice", // the Kubernetes API
            "Remedies", // a pod's name, which is checked, and selects only a pod on that node
            "RootSettings"); // root's files
    assertThat(callers(Step.class, "<init>", "script", "withCommand"))
        .containsExactlyInAnyOrder(
            "Step", "StepText", "CommandText", "CatalogTable", "Installations", "Target");
  }

  private static Stream<String> callers(Class<?> type, String... methods) {
    return CLASSES.get(type).getAccessesToSelf().stream()
        .filter(call -> List.of(methods).contains(call.getName()))
        .filter(call -> !isIn(call.getOriginOwner(), "core.common.installation"))
        .map(call -> call.getOriginOwner().getName().replaceAll(".*\\.|\\$.*", ""))
        .distinct();
  }
}
