import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Assembles the distribution as a tar.gz with a minimal Java runtime, the jars and the launcher.
 * The runtime comes from the JDK that runs the build, or from a second JDK when building for
 * another architecture.
 *
 * <p>The archive omits the AOT cache, because it is large and each machine can create it. The
 * unpacked copy in the build directory includes it.
 */
final class Distribution {

  private static final Path OWN_JDK = Path.of(System.getProperty("java.home"));

  private static final String JAR = "lib/etcd-probe.jar";

  /** The file in the build directory that holds the output of the last program run. */
  private static final String LOG = "distribution.log";

  /** Matches the CPU architecture in the JDK's "release" file. */
  private static final Pattern ARCHITECTURE = Pattern.compile("(?m)^OS_ARCH=\"(.+)\"$");

  /** The text in the launcher script that starts the JVM. */
  private static final String START = "exec \"$java\"";

  /**
   * Matches the pages for users, their pictures and the examples. The help and the printed steps
   * name these pages.
   */
  private static final Pattern DOCUMENTATION =
      Pattern.compile(
          "docs/((guides|reference|explanation|images)/)?[^/]+\\.(md|png|svg)|examples(/[^./][^/]*)+");

  /** Matches a Markdown link to another file, and captures its text and its path. */
  private static final Pattern RELATIVE_LINK =
      Pattern.compile("\\[([^]]+)]\\(([^):#]+)(?:#[^)]*)?\\)");

  private final Path module;

  /** The JDK that the runtime is built from. */
  private final Path jdk;

  private final boolean foreign;
  private final Program programs;
  private final Path target;
  private final Path home;
  private final FileTime released;
  private final FileTime buildStart;

  private Distribution(Path module, String version, Instant released, Instant buildStart, Path jdk)
      throws IOException {
    this.module = module;
    this.jdk = jdk;
    String architecture = architecture(jdk);
    this.foreign = !architecture.equals(architecture(OWN_JDK));
    this.target = module.resolve("target");
    this.programs = new Program(target.resolve(LOG));
    this.home =
        target.resolve(
            "dist/staging/etcd-probe-"
                + version
                + "-linux-"
                + architecture.replace("x86_64", "x86-64"));
    this.released = FileTime.from(released);
    this.buildStart = FileTime.from(buildStart);
  }

  /**
   * Builds the distribution. The arguments are the module directory, the version, the release time
   * and the build start time. To build for another architecture, also pass a JDK for it that
   * includes jmods.
   */
  public static void main(String[] arguments) throws Exception {
    String jdk = arguments.length > 4 ? arguments[4] : "";
    new Distribution(
            Path.of(arguments[0]),
            arguments[1],
            Instant.parse(arguments[2]),
            Instant.parse(arguments[3]),
            jdk.isEmpty() ? OWN_JDK : Path.of(jdk))
        .build();
  }

  private static String architecture(Path jdk) throws IOException {
    Path release = jdk.resolve("release");
    Matcher architecture = ARCHITECTURE.matcher(Files.readString(release));
    if (!architecture.find()) {
      throw new IOException(release + " does not name a CPU architecture");
    }
    return architecture.group(1);
  }

  private void build() throws IOException, InterruptedException {
    delete(home.getParent());
    Files.createDirectories(home.resolve("lib"));
    new LinkedRuntime(home.resolve("runtime"), OWN_JDK, programs).link(jdk);
    Files.copy(target.resolve("etcd-probe.jar"), home.resolve(JAR));
    for (String library : libraries()) {
      Files.copy(target.resolve("lib").resolve(library), home.resolve("lib").resolve(library));
    }
    copyAll(module.resolve("src/dist/bin"), home.resolve("bin"));
    copyAll(module.resolve("src/dist/lib"), home.resolve("lib"));
    Files.copy(module.resolveSibling("LICENSE"), home.resolve("LICENSE"));
    copyDocumentation();
    // The SBOM can be missing, because its plugin does not run when Maven is offline.
    Path sbom = target.resolve("sbom.json");
    if (Files.exists(sbom)) {
      String complete = Sbom.withRuntime(Files.readString(sbom), jdk, home.resolve("runtime"));
      Files.writeString(home.resolve("sbom.cdx.json"), complete);
      Files.writeString(target.resolve(home.getFileName() + ".cdx.json"), complete);
    }
    describe();
    listFiles();
    emptyCache();
    // Sets the file times before the AOT cache is created. A cache is valid only while the jars
    // keep their modification times.
    setTimes();
    pack();
    if (foreign) {
      replace(target.resolve("dist").resolve(home.getFileName()));
    } else {
      programs.run(target, home.resolve("lib/make-cache").toString());
      checkCache(publish());
    }
  }

  /** Keeps the repository's layout, so that the links between the pages work. */
  private void copyDocumentation() throws IOException {
    List<Path> pages = new ArrayList<>();
    for (String part : List.of("docs", "examples")) {
      try (Stream<Path> files = Files.walk(module.resolveSibling(part))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          String name = module.getParent().relativize(file).toString();
          if (DOCUMENTATION.matcher(name).matches()) {
            Files.createDirectories(home.resolve(name).getParent());
            Files.copy(file, home.resolve(name));
            pages.add(home.resolve(name));
          }
        }
      }
    }
    for (Path page : pages) {
      if (page.toString().endsWith(".md")) {
        Files.writeString(page, withoutDeadLinks(page));
      }
    }
  }

  /** Returns a page in which each link to a file that is not shipped says where that file is. */
  private String withoutDeadLinks(Path page) throws IOException {
    return RELATIVE_LINK
        .matcher(Files.readString(page))
        .replaceAll(link -> {
          Path linked = page.resolveSibling(link.group(2)).normalize();
          return Matcher.quoteReplacement(
              Files.exists(linked)
                  ? link.group()
                  : "%s (`%s` in the repository)"
                      .formatted(link.group(1), home.relativize(linked)));
        });
  }

  /**
   * Adds the man pages and the completion script to the standard directories under {@code share}.
   */
  private void describe() throws IOException, InterruptedException {
    copyAll(target.resolve("man/man1"), home.resolve("share/man/man1"));
    programs.run(
        target,
        OWN_JDK.resolve("bin/java").toString(),
        "-jar",
        home.resolve(JAR).toString(),
        "completion",
        "bash");
    Path completions = Files.createDirectories(home.resolve("share/bash-completion/completions"));
    // The file is sourced, so lintian rejects an interpreter line.
    Files.writeString(
        completions.resolve("etcd-probe"),
        Files.readString(target.resolve(LOG)).replaceFirst("^#!.*\n", ""));
  }

  /**
   * Returns the libraries listed in the jar's manifest. The lib directory may also contain stale
   * jars from an earlier build.
   */
  private List<String> libraries() throws IOException {
    try (JarFile jar = new JarFile(home.resolve(JAR).toFile())) {
      String named = jar.getManifest().getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
      return List.of(named.split(" "));
    }
  }

  /**
   * Sets every file's modification time to the release time, so that the archive does not depend on
   * the build time.
   */
  private void setTimes() throws IOException {
    try (Stream<Path> files = Files.walk(home)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        if (!Files.isSymbolicLink(file)) {
          Files.setLastModifiedTime(file, released);
        }
      }
    }
  }

  /**
   * Moves the finished distribution to {@code target/dist}. The launcher script in the repository
   * root runs it from there. If a build fails, the previous distribution stays in place.
   */
  private Path publish() throws IOException {
    Path dist = target.resolve("dist");
    Path published = dist.resolve(home.getFileName());
    Path current = dist.resolve("current");
    Path built = dist.resolve("built");
    Files.deleteIfExists(built);
    Files.deleteIfExists(current);
    replace(published);
    Files.createSymbolicLink(current, published.getFileName());
    // The marker file gets the build's start time as its modification time. The launcher script in
    // the repository root uses it to find files that changed after the build started.
    Files.createFile(built);
    Files.setLastModifiedTime(built, buildStart);
    return published;
  }

  private void replace(Path published) throws IOException {
    delete(published);
    Files.move(home, published);
    Files.delete(home.getParent());
  }

  /**
   * Checks that the JVM can use each AOT cache with the flags that the launcher script passes. By
   * default, the JVM silently ignores a cache that does not match its flags.
   */
  private void checkCache(Path published) throws IOException, InterruptedException {
    Path launcher = published.resolve("bin/etcd-probe");
    String text = Files.readString(launcher);
    String strict = text.replace(START, START + " -XX:AOTMode=on");
    if (strict.equals(text)) {
      throw new IOException(launcher + " starts no JVM by " + START);
    }
    for (String arguments : List.of("--version", "sidecar --check-config")) {
      List<String> command = new ArrayList<>(List.of("sh", "-c", strict, launcher.toString()));
      command.addAll(List.of(arguments.split(" ")));
      programs.run(target, command);
    }
  }

  /**
   * Writes a list of the files that are needed at startup, with their sizes. The launcher script
   * checks the list before it starts the JVM, to detect an incomplete installation.
   */
  private void listFiles() throws IOException {
    List<String> names = new ArrayList<>();
    List<String> sizes = new ArrayList<>();
    for (String part : List.of("lib", "runtime/bin", "runtime/lib", "runtime/conf")) {
      try (Stream<Path> files = Files.walk(home.resolve(part))) {
        for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
          names.add(home.relativize(file).toString());
          sizes.add(Long.toString(Files.size(file)));
        }
      }
    }
    Files.writeString(
        home.resolve("lib/files"),
        "names='%s'\nsizes='%s'\n".formatted(String.join("\n", names), String.join("\n", sizes)));
  }

  /**
   * Adds an empty AOT cache to the archive. When a user unpacks it over an older installation, it
   * overwrites the old cache.
   *
   * <p>Otherwise the JVM could use an old cache. The JVM checks only the sizes and modification
   * times of the jars, and two builds of one version can have the same values.
   */
  private void emptyCache() throws IOException {
    Files.createFile(home.resolve("lib/classes.aot"));
  }

  private void pack() throws IOException, InterruptedException {
    String name = home.getFileName().toString();
    Path archive = target.resolve(name + ".tar.gz");
    Files.deleteIfExists(archive);
    programs.run(
        home.getParent(),
        "tar",
        "--create",
        "--use-compress-program=gzip -n",
        "--file=" + archive,
        "--sort=name",
        "--owner=0",
        "--group=0",
        "--numeric-owner",
        // krew refuses an archive that has links.
        "--dereference",
        "--hard-dereference",
        "--mode=u=rwX,go=rX",
        name);
    System.out.printf("%s: %.1f MB%n", archive.getFileName(), Files.size(archive) / 1e6);
  }

  private static void copyAll(Path from, Path to) throws IOException {
    Files.createDirectories(to);
    try (Stream<Path> files = Files.list(from)) {
      for (Path file : files.sorted().toList()) {
        Files.copy(file, to.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }

  private static void delete(Path tree) throws IOException {
    if (!Files.exists(tree)) {
      return;
    }
    try (Stream<Path> files = Files.walk(tree)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
