package io.etcdprobe.fsync.host.usage;

import io.etcdprobe.core.attribution.host.Place;
import java.io.File;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the names of a container and its pod without the API server. The kubelet has a link for
 * each container in /var/log/containers, called POD_NAMESPACE_CONTAINER-ID.log, and a folder for
 * each pod in /var/log/pods, called NAMESPACE_POD_UID.
 */
final class PodNames {

  private static final Pattern LINK = Pattern.compile("([^_]+)_([^_]+)_(.+)-([0-9a-f]{64})\\.log");
  private static final Pattern FOLDER = Pattern.compile("([^_]+)_([^_]+)_([0-9a-f-]{32,36})");

  private final File links;
  private final File folders;

  /**
   * @param logs /var/log
   */
  PodNames(File logs) {
    links = new File(logs, "containers");
    folders = new File(logs, "pods");
  }

  /** The same place with the names instead of identifiers, as far as they are known. */
  Place named(Place place) {
    if (place.container() == null && place.pod() == null) {
      return place;
    }
    for (String name : names(links)) {
      Matcher link = LINK.matcher(name);
      if (link.matches() && link.group(4).equals(place.container())) {
        return new Place(place.unit(), link.group(3), link.group(2) + "/" + link.group(1));
      }
    }
    for (String name : names(folders)) {
      Matcher folder = FOLDER.matcher(name);
      if (folder.matches() && folder.group(3).equals(place.pod())) {
        return new Place(place.unit(), place.container(), folder.group(1) + "/" + folder.group(2));
      }
    }
    return place;
  }

  private static String[] names(File folder) {
    String[] names = folder.list();
    return names == null ? new String[0] : names;
  }
}
