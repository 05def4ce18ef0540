package io.etcdprobe.fsync.host.usage;

import io.etcdprobe.core.attribution.host.Place;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the names of a container and its pod without the API server. The kubelet keeps a symbolic
 * link for each container: /var/log/containers/POD_NAMESPACE_CONTAINER-ID.log points to
 * /var/log/pods/NAMESPACE_POD_UID/CONTAINER/N.log. Only the links are read, never the logs.
 *
 * <p>Names are remembered, because a pod may be deleted before a report needs its name.
 * Thread-safe.
 */
public final class PodNames {

  /** Maximum number of remembered containers. The least recently seen one is dropped first. */
  private static final int MAX_CONTAINERS = 2000;

  private static final Pattern LINK = Pattern.compile("([^_]+)_([^_]+)_(.+)-([0-9a-f]{64})\\.log");
  private static final Pattern TARGET = Pattern.compile("_([0-9a-f-]{32,36})/[^/]+/[^/]+$");

  /**
   * The names of one container.
   *
   * @param pod the pod as namespace/name
   * @param podUid the pod's UID, or null if the link's target does not contain it
   */
  private record Names(String container, String pod, @Nullable String podUid) {}

  private final Path links;
  private final SequencedMap<String, Names> byContainerId = new LinkedHashMap<>();

  /**
   * Creates an instance that reads the kubelet's log links.
   *
   * @param logs the log directory, normally /var/log
   */
  public PodNames(Path logs) {
    links = logs.resolve("containers");
  }

  /**
   * Reads the kubelet's container log links to learn the current names. Holds no lock while
   * reading, because a slow disk can block the read.
   */
  public void refresh() {
    try (DirectoryStream<Path> directory = Files.newDirectoryStream(links)) {
      int listed = 0;
      for (Path link : directory) {
        if (++listed > MAX_CONTAINERS) {
          break;
        }
        Matcher name = LINK.matcher(String.valueOf(link.getFileName()));
        if (name.matches()) {
          Names known = get(name.group(4));
          put(
              name.group(4),
              known != null
                  ? known
                  : new Names(name.group(3), name.group(2) + "/" + name.group(1), podUid(link)));
        }
      }
    } catch (IOException | DirectoryIteratorException unreadable) {
      // There is no kubelet, or the directory is not mounted. IDs are shown instead of names.
    }
  }

  private static @Nullable String podUid(Path link) {
    try {
      Matcher target = TARGET.matcher(Files.readSymbolicLink(link).toString());
      return target.find() ? target.group(1) : null;
    } catch (IOException gone) {
      return null;
    }
  }

  private synchronized @Nullable Names get(String id) {
    return byContainerId.get(id);
  }

  private synchronized void put(String id, Names names) {
    byContainerId.putLast(id, names);
    if (byContainerId.size() > MAX_CONTAINERS) {
      byContainerId.pollFirstEntry();
    }
  }

  /** Returns the IDs of the containers with a name, in pods whose namespace/name has a prefix. */
  public synchronized List<String> containers(String podPrefix, String name) {
    return byContainerId.entrySet().stream()
        .filter(each -> each.getValue().container().equals(name))
        .filter(each -> each.getValue().pod().startsWith(podPrefix))
        .map(Map.Entry::getKey)
        .toList();
  }

  /**
   * Returns a copy of {@code place} that has container and pod names instead of IDs. An ID stays if
   * its name is unknown.
   */
  public synchronized Place named(Place place) {
    Names names = place.container() == null ? null : byContainerId.get(place.container());
    if (names != null) {
      return new Place(place.unit(), names.container(), names.pod());
    }
    String uid = place.pod();
    for (Names each : byContainerId.values()) {
      if (uid != null && uid.equals(each.podUid())) {
        return new Place(place.unit(), place.container(), each.pod());
      }
    }
    return place;
  }
}
