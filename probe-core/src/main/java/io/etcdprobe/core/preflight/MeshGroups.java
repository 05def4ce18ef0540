package io.etcdprobe.core.preflight;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Groups members that probed each other: a run may consist of several meshes. */
public final class MeshGroups {

  private final List<String> members;

  /** The first member of its mesh, for each member. */
  private final Map<String, String> first = new HashMap<>();

  /**
   * @param members in the order in which they are shown
   */
  public MeshGroups(List<String> members) {
    this.members = members;
    members.forEach(member -> first.put(member, member));
  }

  /** Records that one of the two probed the other. */
  public void pair(String from, String to) {
    String mesh = first.getOrDefault(from, from);
    String other = first.getOrDefault(to, to);
    first.replaceAll((member, its) -> its.equals(other) ? mesh : its);
  }

  /** The meshes, in the order of their first members. */
  public List<List<String>> all() {
    List<List<String>> all = new ArrayList<>();
    Map<String, List<String>> meshes = new HashMap<>();
    for (String member : members) {
      meshes
          .computeIfAbsent(
              first.getOrDefault(member, member),
              unseen -> {
                all.add(new ArrayList<>());
                return all.getLast();
              })
          .add(member);
    }
    return all;
  }
}
