package io.etcdprobe.cli.settings;

import com.fasterxml.jackson.core.type.TypeReference;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.core.common.quorum.Majority;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.start.StoredMembers;
import io.etcdprobe.watch.discovery.LocalEtcd;
import io.etcdprobe.watch.discovery.LocalMachine;
import io.etcdprobe.watch.live.loop.MemberSources;
import io.etcdprobe.watch.trace.Input;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the cluster of this node's member in its files, while the member is not running. */
public final class StoppedMember {
  private static final Input<List<MemberInfo>> LISTED =
      Input.of("members at", new TypeReference<>() {});

  private static final Input<ReadError> ERROR = Input.of("error at", ReadError.class);

  private StoppedMember() {}

  /**
   * Returns a target with the endpoints of the members in the stopped member's database. Returns
   * null if it lists no other member.
   */
  public static Target.@Nullable Stopped others(Target.Stopped stopped, LocalMachine machine)
      throws UsageException {
    return with(machine.storedMembers(stopped.local()), stopped);
  }

  /**
   * Returns a target with the endpoints that a peer in {@code --initial-cluster} lists. Use it when
   * the stopped member's database is damaged. Returns null if no peer lists other members.
   */
  public static Target.@Nullable Stopped othersThroughPeers(
      Target.Stopped stopped, LocalMachine machine, AccessOptions access)
      throws UsageException, ProbeException, InterruptedException {
    List<String> peers = machine.initialPeers(stopped.local());
    if (peers.isEmpty()) {
      return null;
    }
    try (MemberSources sources = access.sources(stopped)) {
      for (String peer : peers) {
        List<MemberInfo> listed =
            machine
                .inputs()
                .readOrNull(LISTED.about(peer), () -> sources.peerMembers(peer).answer());
        Target.Stopped others = listed == null ? null : with(listed, stopped);
        if (others != null) {
          return others;
        }
      }
    }
    return null;
  }

  private static Target.@Nullable Stopped with(List<MemberInfo> listed, Target.Stopped stopped)
      throws UsageException {
    // Keep the scheme, so that credentials that were meant for TLS are never sent unencrypted.
    String scheme = stopped.settings().endpoints().getFirst().getScheme();
    List<URI> members =
        StoredMembers.clientUrls(listed).stream()
            .filter(url -> url.getScheme().equals(scheme))
            .toList();
    return members.size() < 2
        ? null
        : new Target.Stopped(stopped.settings().withEndpoints(members), stopped.local());
  }

  /**
   * Returns the names of the voters whose peer port refuses connections, if the others are too few
   * for a quorum. Returns an empty list otherwise.
   */
  public static List<String> missingMajority(
      Target.Stopped stopped, LocalMachine machine, AccessOptions access)
      throws UsageException, InterruptedException {
    List<MemberInfo> voters =
        machine.storedMembers(stopped.local()).stream().filter(each -> !each.learner()).toList();
    List<String> down = new ArrayList<>();
    try (MemberSources sources = access.sources(stopped)) {
      for (MemberInfo voter : voters) {
        String url = voter.peerUrls().isEmpty() ? "" : voter.peerUrls().getFirst();
        ReadError error =
            ClientUrl.unusable(url) != null
                ? null
                : machine
                    .inputs()
                    .readOrNull(ERROR.about(url), () -> sources.peerMembers(url).error());
        if (error != null && error.kind() == ReadError.Kind.REFUSED) {
          down.add(voter.displayName());
        }
      }
    } catch (ProbeException noCredentials) {
      return List.of();
    }
    return Majority.lost(down.size(), voters.size()) ? down.stream().sorted().toList() : List.of();
  }

  /** Returns the stopped member's ID, or null if its WAL cannot be read. */
  public static @Nullable String id(LocalEtcd stopped, LocalMachine machine) {
    StoredMembers.Owner owner = machine.storedOwner(stopped);
    return owner == null ? null : owner.id();
  }
}
