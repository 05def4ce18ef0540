@import io.etcdprobe.export.text.CulpritText
@import io.etcdprobe.export.html.ClusterRow
@import io.etcdprobe.export.html.StatusStrip

@param ClusterRow row
@param StatusStrip strip
!{var cluster = row.cluster();}
!{String usage = row.lead().map(CulpritText::contributors).orElse("");}
<tr>
  <td><span class="badge ${row.look().style()}">${row.look().word()}</span></td>
  <th scope="row">
    <a href="${row.link()}"><bdi>${cluster.name()}</bdi></a>
    @if(!cluster.labels().isEmpty())
      <span class="under"><bdi>${row.labels()}</bdi></span>
    @endif
  </th>
  <td class="summary">
    <bdi>${row.headline()}</bdi>@if(row.otherFindings() > 0), and ${row.otherFindings()} more@endif
    @if(!usage.isEmpty())
      <span class="under"><bdi>while ${usage}</bdi></span>
    @endif
    @if(!cluster.error().isEmpty())
      <span class="under remark"><bdi>${cluster.error()}</bdi></span>
    @endif
  </td>
  <td class="history">@template.watch.strip(strip)</td>
  <td class="number headroom">
    @if(cluster.lowHeadroom())<b>${row.headroom()}</b>@else${row.headroom()}@endif
    <span class="under"><bdi>${row.headroomMember()}</bdi></span>
  </td>
  <td class="wide"><bdi>${row.leader()}</bdi></td>
  <td class="number wide">${row.responding()}</td>
</tr>
