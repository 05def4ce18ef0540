@import io.etcdprobe.core.attribution.host.UsageText
@import io.etcdprobe.core.finding.WatchStatus
@import io.etcdprobe.export.html.ClusterRow

@param ClusterRow row
!{var cluster = row.cluster();}
!{var worst = cluster.worst().orElse(null);}
<tr>
  <th scope="row">
    <span class="dot ${row.look().style()}">${row.look().word()}</span><a href="${row.link()}"><bdi>${cluster.name()}</bdi></a>
    @if(!cluster.labels().isEmpty())
      <span class="under"><bdi>${row.labels()}</bdi></span>
    @endif
  </th>
  <td class="word@if(row.healthy()) none@endif" data-title="What is wrong">
    <span>
      @if(worst != null)
        !{long others = row.othersLike(worst);}
        !{String usage = UsageText.of(worst.text());}
        <bdi>${worst.member()}</bdi>: ${worst.cause().text()}@if(others > 0), and ${others} more@endif
        @if(!usage.isEmpty())
          <span class="under"><bdi>while ${usage}</bdi></span>
        @endif
      @elseif(cluster.trouble().isEmpty())
        @if(cluster.report() == null)
          not judged yet
        @elseif(cluster.status() == WatchStatus.UNKNOWN)
          <bdi>${cluster.report().whyUnknown()}</bdi>
        @endif
      @endif
      @if(!cluster.trouble().isEmpty())
        <span class="under remark"><bdi>${cluster.trouble()}</bdi></span>
      @endif
    </span>
  </td>
  <td class="word" data-title="Leader"><span><bdi>${row.leader()}</bdi></span></td>
  <td class="number" data-title="Answer"><span>${row.responding()}</span></td>
</tr>
