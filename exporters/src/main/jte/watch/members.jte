@import io.etcdprobe.core.finding.WatchReport
@import io.etcdprobe.export.html.MemberRow
@import io.etcdprobe.export.html.RatioBar
@import io.etcdprobe.export.text.Quantity

@param WatchReport report
@param String localMember = ""
@if(!report.members().isEmpty() || !report.unwatched().isEmpty())
  <section aria-labelledby="members">
    <h2 id="members">Members</h2>
    <div class="card">
      <%-- On a narrow screen, each row becomes a card, and data-title labels its cells. --%>
      <table class="members">
        <thead>
          <tr>
            <th scope="col">Member</th>
            <th scope="col">Role</th>
            <th scope="col" class="number">Put</th>
            <th scope="col" class="number">Read</th>
            <th scope="col" class="number">fsync p99</th>
            <th scope="col" class="number">Database</th>
          </tr>
        </thead>
        <tbody>
          @for(var member : report.members())
            !{var row = new MemberRow(member, report);}
            <tr>
              <th scope="row">
                <span class="dot ${row.look().style()}">${row.look().word()}</span><bdi>${member.name()}</bdi>
                @if(!localMember.isEmpty() && member.name().equals(localMember))
                  <span class="tag">local</span>
                @endif
                <span class="under"><bdi>${member.endpoint()}</bdi></span>
                @if(!row.remark().isEmpty())
                  <span class="under remark"><bdi>${row.remark()}</bdi></span>
                @endif
              </th>
              <td class="word" data-title="Role">
                <span>
                  <bdi>${member.reachable() ? member.role() : "unreachable"}</bdi>
                  @if(!member.version().isEmpty())
                    <span class="under"><bdi>${member.version()}</bdi></span>
                  @endif
                </span>
              </td>
              <td class="number" data-title="Put"><span>${row.latency("put")}</span></td>
              <td class="number" data-title="Read"><span>${row.latency("linearizable-read")}</span></td>
              <td class="number" data-title="fsync p99"><span>${row.latency("fsync-p99")}</span></td>
              <td class="number" data-title="Database">
                <span>
                  ${row.databaseSize()}
                  @if(row.quotaKnown())
                    <span class="under">${Quantity.percent(row.quotaUsed())} of ${Quantity.bytes(member.quotaBytes())}</span>
                    @template.watch.gauge(new RatioBar(row.quotaUsed()), "share of the quota in use")
                  @endif
                </span>
              </td>
            </tr>
          @endfor
          @for(var member : report.unwatched())
            <tr>
              <th scope="row">
                <span class="dot unknown">Unknown</span><bdi>${member.name()}</bdi>
                <span class="under remark"><bdi>${member.reason()}</bdi></span>
              </th>
              <td class="word" data-title="Role"><span>not watched</span></td>
              <td class="number" data-title="Put"><span>–</span></td>
              <td class="number" data-title="Read"><span>–</span></td>
              <td class="number" data-title="fsync p99"><span>–</span></td>
              <td class="number" data-title="Database"><span>–</span></td>
            </tr>
          @endfor
        </tbody>
      </table>
    </div>
    <p class="muted note">
    </p>
  </section>
@endif
