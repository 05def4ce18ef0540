@import io.etcdprobe.core.common.latency.LatencyText
@import io.etcdprobe.core.watch.sidecar.ProbeState
@import io.etcdprobe.export.html.DiskCard
@import io.etcdprobe.export.html.LatencyPicture
@import io.etcdprobe.export.html.StallTable

@param DiskCard card
!{var probe = card.probe();}
<details id="disk" class="card">
  <summary>Disk probe</summary>
  <p>
    <span class="badge ${card.look().style()}">${card.state()}</span>
    @if(probe.state() == ProbeState.OFF)
      The disk probe is off. Turn it on with <code>--probe-dir</code>.
    @elseif(!probe.directory().isEmpty())
      One write and fsync in <code>${probe.directory()}</code> every ${LatencyText.of(probe.intervalNanos())}.
    @endif
  </p>
  @if(probe.state() != ProbeState.OFF && !probe.reason().isEmpty())
    <p class="muted"><bdi>${probe.reason()}</bdi></p>
  @endif
  @if(card.hangs())
    <p class="hangs">A write has been hanging for ${LatencyText.of(probe.underWayNanos())}.</p>
  @endif
  @if(!probe.latency().fsync().isEmpty())
    <div class="columns">
      @template.watch.latency(new LatencyPicture(probe.latency().fsync(), card.timing()))
      <div>
        <table class="figures">
          <caption>Last five minutes</caption>
          <thead>
            <tr>
              <td></td>
              <th scope="col" class="number">p50</th>
              <th scope="col" class="number">p99</th>
              <th scope="col" class="number">Max</th>
            </tr>
          </thead>
          <tbody>
            <tr>
              <th scope="row">fsync</th>
              @for(String latency : DiskCard.summary(probe.latency().fsync()))
                <td class="number">${latency}</td>
              @endfor
            </tr>
            <tr>
              <th scope="row">write</th>
              @for(String latency : DiskCard.summary(probe.latency().write()))
                <td class="number">${latency}</td>
              @endfor
            </tr>
          </tbody>
        </table>
        @if(probe.lastStalls().isEmpty())
          <p class="muted">
            No write took longer than the heartbeat interval (${LatencyText.of(card.timing().heartbeatNanos())}) since the start.
          </p>
        @else
          @template.common.stalls(new StallTable(probe.lastStalls(), card.timing()), "Latest stalls")
        @endif
      </div>
    </div>
  @endif
</details>
