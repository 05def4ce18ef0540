package io.etcdprobe.fsync.host;

import io.etcdprobe.core.watch.sidecar.Bond;
import io.etcdprobe.fsync.host.facts.ProcFs;
import io.etcdprobe.fsync.host.facts.SmallFile;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the state of bonds (Documentation/networking/bonding.rst). This needs no privileges.
 *
 * @param net the directory /sys/class/net
 */
public record Bonds(Path net) {

  /** Reads this machine. */
  public static final Bonds SYSTEM = new Bonds(Path.of("/sys/class/net"));

  /** The most interfaces on top of a bond, such as a VLAN and a bridge. */
  private static final int DEPTH = 3;

  private static final String UPPER = "upper_";

  /** Returns the bond that an interface is, or is built on. Returns null if there is none. */
  public @Nullable Bond under(String name) {
    for (String bond : ProcFs.fields(SmallFile.text(net, "bonding_masters"))) {
      if (carries(bond, name, DEPTH)) {
        List<String> links = ProcFs.fields(SmallFile.text(net.resolve(bond), "bonding/slaves"));
        return new Bond(bond, links.size(), links.stream().filter(this::down).toList());
      }
    }
    return null;
  }

  private boolean down(String link) {
    return SmallFile.text(net.resolve(link), "bonding_slave/mii_status").equals("down");
  }

  /** Searches upward, because a bridge has an interface below it for each container. */
  private boolean carries(String lower, String name, int depth) {
    return lower.equals(name)
        || (depth > 0
            && Stream.ofNullable(net.resolve(lower).toFile().list())
                .flatMap(Stream::of)
                .filter(each -> each.startsWith(UPPER))
                .anyMatch(each -> carries(each.substring(UPPER.length()), name, depth - 1)));
  }
}
