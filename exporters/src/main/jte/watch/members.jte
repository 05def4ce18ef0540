@import io.etcdprobe.core.finding.WatchReport
@import io.etcdprobe.export.html.MemberRow
@import io.etcdprobe.export.text.Quantity

@param WatchReport report
@param boolean writes
@param String localMember
!{String request = writes ? "put" : "linearizable-read";}
<section id="members" class="card" aria-label="members">
  <table class="overview">
    <thead>
      <tr>
        <th scope="col">Member</th>
        <th scope="col">Status</th>
        <th scope="col" class="number">${writes ? "Write" : "Read"}</th>
        <th scope="col" class="number">fsync p99</th>
        <th scope="col" class="number wide">Database</th>
      </tr>
    </thead>
    <tbody>
      @for(var member : report.members())
        !{var row = new MemberRow(member, report);}
        <tr>
          <th scope="row">
            <bdi>${member.name()}</bdi>
            @if(member.name().equals(localMember))
              <span class="tag">local</span>
            @endif
            <span class="under"><bdi>${row.role()}</bdi></span>
          </th>
          <td><span class="badge ${row.look().style()}">${row.look().word()}</span></td>
          <td class="number@if(row.failed(request)) stale@endif">${row.latency(request)}</td>
          <td class="number">${row.fsync()}</td>
          <td class="number wide">
            ${row.databaseSize()}
            @if(row.quotaKnown())
              <span class="under">${Quantity.percent(row.quotaUsed())} of quota</span>
            @endif
            @if(!row.databaseInUse().isEmpty())
              <span class="under">${row.databaseInUse()}</span>
            @endif
          </td>
        </tr>
      @endfor
      @for(var member : report.unwatched())
        <tr>
          <th scope="row"><bdi>${member.name()}</bdi><span class="under">not monitored</span></th>
          <td><span class="badge unknown">UNKNOWN</span></td>
          <td class="number">–</td>
          <td class="number">–</td>
          <td class="number wide">–</td>
        </tr>
      @endfor
    </tbody>
  </table>
</section>
