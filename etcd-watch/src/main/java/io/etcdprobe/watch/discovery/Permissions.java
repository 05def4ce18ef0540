package io.etcdprobe.watch.discovery;

import io.etcdprobe.core.common.text.Argument;
import io.etcdprobe.core.look.Denial;
import io.etcdprobe.fsync.host.ProcessOwner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the owners and modes that keep a stopped member from its files. etcd's account can write
 * any path to the log, so the fix changes only paths that root has configured (decision 0079).
 *
 * @param data the member's data directory
 */
record Permissions(RootSettings root, Argument data) {

  private static final Pattern PATH = Pattern.compile("(?<!\\S)/[\\w./@+-]+");
  private static final int READ = 4;
  private static final int WRITE = 2;
  private static final int SEARCH = 1;

  /** Returns null unless owners and modes explain the error, and we know how to change them. */
  @Nullable Denial explain(String error) throws IOException {
    Matcher logged = PATH.matcher(error);
    if (!logged.find() || !(data instanceof Argument.Trusted) || data.text().isEmpty()) {
      return null;
    }
    Path directory = Path.of(data.text());
    Argument configured = root.account("User", "runAsUser").orElse(null);
    List<Argument> account = root.passwd(configured == null ? "etcd" : configured.text());
    Argument id = account.isEmpty() ? configured : account.get(2);
    if (id == null || !id.text().matches("[1-9]\\d{0,9}")) {
      return null;
    }
    long uid = Long.parseLong(id.text());
    // Without a setting, only the owner of the data shows that etcd does not run as root.
    if (configured == null && attribute(directory, "uid") != uid) {
      return null;
    }
    Argument group =
        root.account("Group", "runAsGroup")
            .filter(each -> each.text().matches("\\d{1,10}"))
            .orElse(account.isEmpty() ? id.with("0") : account.get(3));
    Argument name = account.isEmpty() ? id : account.getFirst();
    ProcessOwner user = new ProcessOwner(uid, groups(name.text(), group.text()), false);

    Path denied = Path.of(logged.group()).normalize();
    List<Path> files = root.files();
    List<Path> blocking = closed(user, denied, directory);
    if (blocking.isEmpty() || !(denied.startsWith(directory) || files.contains(denied))) {
      return null;
    }
    // etcd stops at its first error, but the next start would fail at the next path.
    Set<Path> all = new LinkedHashSet<>(blocking);
    all.addAll(closed(user, directory, directory));
    for (Path file : files) {
      all.addAll(closed(user, file, directory));
    }
    Path inData = all.stream().filter(each -> each.startsWith(directory)).findFirst().orElse(null);
    List<Path> outside = all.stream().filter(each -> !each.startsWith(directory)).toList();
    Path first = blocking.getFirst();
    return new Denial(
        name,
        group,
        first.toString(),
        "owner %s, mode %o"
            .formatted(Files.getOwner(first).getName(), attribute(first, "mode") & 0777),
        outside.stream().filter(Files::isDirectory).map(root::changeable).toList(),
        outside.stream().filter(Files::isRegularFile).map(root::changeable).toList(),
        inData == null ? null : data,
        inData != null && attribute(inData, "uid") == uid);
  }

  /** Returns the parts of a path that a user cannot use as etcd must, the outermost first. */
  private static List<Path> closed(ProcessOwner user, Path path, Path data) throws IOException {
    List<Path> closed = new ArrayList<>();
    for (Path part = path; part != null; part = part.getParent()) {
      boolean directory = Files.isDirectory(part);
      int access =
          (directory ? SEARCH : READ)
              | (part.startsWith(data) && !part.endsWith("config") ? READ | WRITE : 0);
      if (Files.exists(part) && !user.may(part, access)) {
        closed.addFirst(part);
      }
    }
    return closed;
  }

  private Set<Long> groups(String user, String primary) {
    Set<Long> groups = new HashSet<>(Set.of(Long.valueOf(primary)));
    Objects.requireNonNullElse(root.finder().text("/etc/group"), "")
        .lines()
        .map(line -> List.of(line.split("[:,]", -1)))
        .filter(fields -> fields.lastIndexOf(user) > 2)
        .forEach(fields -> groups.add(Long.valueOf(fields.get(2))));
    return groups;
  }

  private static long attribute(Path path, String name) throws IOException {
    return Integer.toUnsignedLong((int) Files.getAttribute(path, "unix:" + name));
  }
}
