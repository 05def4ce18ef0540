@import io.etcdprobe.core.finding.WatchReport
@import io.etcdprobe.export.html.Formats
@import io.etcdprobe.export.html.MemberRow
@import io.etcdprobe.export.html.RatioBar
@import io.etcdprobe.export.text.Quantity
@import io.etcdprobe.export.text.watch.AssumedTimingText

@param WatchReport report
!{var cluster = report.cluster();}
<details id="cluster" class="card">
  <summary>Cluster and members</summary>
  <dl class="evidence">
    <div><dt>Leader</dt><dd><bdi>${cluster.leader().isEmpty() ? Formats.UNKNOWN : cluster.leader()}</bdi></dd></div>
    <div><dt>Leader changes since start</dt><dd>${cluster.leaderChanges()}</dd></div>
    @if(cluster.term() > 0)
      <div><dt>Raft term</dt><dd>${cluster.term()}</dd></div>
    @endif
    @if(cluster.size() > 0)
      <div><dt>Quorum</dt><dd>${cluster.quorum()} of ${cluster.size()}</dd></div>
    @endif
    @if(!cluster.id().isEmpty())
      <div><dt>Cluster ID</dt><dd><bdi>${cluster.id()}</bdi></dd></div>
    @endif
  </dl>
  @if(!AssumedTimingText.of(report).isEmpty())
    <p class="muted">${AssumedTimingText.of(report)}.</p>
  @endif
  <%-- On a narrow screen, each row becomes a card, and data-title labels its cells. --%>
  <table class="members">
    <thead>
      <tr>
        <th scope="col">Member</th>
        <th scope="col">Version</th>
        <th scope="col" class="number">Read</th>
        <th scope="col" class="number">Database</th>
      </tr>
    </thead>
    <tbody>
      @for(var member : report.members())
        !{var row = new MemberRow(member, report);}
        <tr>
          <th scope="row">
            <bdi>${member.name()}</bdi>
            <span class="under"><bdi>${member.endpoint()}</bdi></span>
            @for(String error : row.errors())
              <span class="under remark"><bdi>${error}</bdi></span>
            @endfor
          </th>
          <td data-title="Version"><span><bdi>${member.version().isEmpty() ? Formats.UNKNOWN : member.version()}</bdi></span></td>
          <td class="number" data-title="Read"><span>${row.latency("linearizable-read")}</span></td>
          <td class="number" data-title="Database">
            <span>
              ${row.databaseSize()}
              @if(row.quotaKnown())
                of ${Quantity.bytes(member.quotaBytes())}
                @template.watch.gauge(new RatioBar(row.quotaUsed()), "share of the quota in use")
              @endif
            </span>
          </td>
        </tr>
      @endfor
    </tbody>
  </table>
  @for(var member : report.unwatched())
    <p class="muted"><bdi>${member.name()}</bdi> is not monitored: <bdi>${member.reason()}</bdi></p>
  @endfor
</details>
