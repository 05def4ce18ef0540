package io.etcdprobe.export.text.check;

import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.core.check.CheckReport.Item;
import io.etcdprobe.core.check.Topic;
import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.text.Plural;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.Where;
import io.etcdprobe.core.watch.sidecar.SidecarSummary;
import io.etcdprobe.core.watch.sidecar.SidecarSummary.AlertText;
import io.etcdprobe.core.watch.sidecar.SidecarSummary.FindingState;
import io.etcdprobe.core.watch.sidecar.SidecarSummary.MemberState;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Builds the result of {@code check} from a sidecar's summary. It concludes nothing by itself. */
public record SummaryChecklist(SidecarSummary summary) {

  /**
   * Builds the result.
   *
   * @param place where etcd was found, such as " through its sidecars"
   */
  public CheckReport report(Tool tool, String place) {
    List<Item> rows = new ArrayList<>();
    summary.warnings().forEach(each -> rows.add(row(each)));
    rows.add(
        new Item(Topic.HISTORY, null, "a sidecar shows it only on its own node, or after a login"));
    return CheckReport.of(tool, summary, "Found etcd" + place + ", " + members())
        .withRows(rows)
        .withLead(
            summary.headline(),
            summary.lead().map(AlertText::impact).orElse(""),
            summary.status() == Status.OK
                ? List.of()
                : List.of(Step.check("See the measurements and what to do", node())));
  }

  private static Item row(FindingState finding) {
    return new Item(Topic.of(finding.cause()), finding.severity().status(), finding.title());
  }

  private String members() {
    return "%d of %s reached"
            .formatted(summary.reached(), Plural.of(summary.members().size(), "member"))
        + summary.members().stream()
            .filter(MemberState::leader)
            .map(each -> ", " + each.name() + " leads")
            .collect(Collectors.joining());
  }

  /** Returns the node of a member with a problem if that is up, and otherwise the sidecar's. */
  private Where node() {
    String name =
        summary.warnings().stream()
            .map(FindingState::member)
            .filter(member ->
                summary.members().stream()
                    .anyMatch(each -> each.reachable() && each.name().equals(member)))
            .findFirst()
            .orElse(summary.member());
    return name.isEmpty() ? Where.Role.MEMBERS_NODE : Where.of(name);
  }
}
