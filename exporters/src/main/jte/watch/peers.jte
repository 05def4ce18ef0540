@import io.etcdprobe.core.finding.PeersReport
@import io.etcdprobe.export.html.Formats
@import io.etcdprobe.export.text.Quantity

@param PeersReport peers
@if(!peers.paths().isEmpty() || !peers.unknown().isEmpty())
  <section aria-labelledby="peers">
    <h2 id="peers">Paths to its peers</h2>
    @if(!peers.unknown().isEmpty())
      <p class="muted">Not known: <bdi>${peers.unknown()}</bdi>.</p>
    @else
      <div class="card">
        <table class="members">
          <thead>
            <tr>
              <th scope="col">Peer</th>
              <th scope="col" class="number">Round trip</th>
              <th scope="col" class="number">Lost</th>
              <th scope="col" class="number">Waiting</th>
              <th scope="col" class="number">Silent</th>
              <th scope="col" class="number">Silences over 2H / E</th>
              <th scope="col" class="number">MTU</th>
            </tr>
          </thead>
          <tbody>
            @for(var peer : peers.paths())
              <tr>
                <th scope="row">
                  <bdi>${peer.name()}</bdi>
                  <span class="under">${Quantity.count(peer.connections(), "connection", "connections")}</span>
                </th>
                <td class="number" data-title="Round trip"><span>${Formats.latency(peer.roundTripNanos())}</span></td>
                <td class="number" data-title="Lost">
                  <span>
                    ${Formats.grouped(peer.resentSegments())} of ${Formats.grouped(peer.sentSegments())}
                    @if(peer.retransmissionTimeoutNanos() != null)
                      <span class="under">after ${Formats.latency(peer.retransmissionTimeoutNanos())}</span>
                    @endif
                  </span>
                </td>
                <td class="number" data-title="Waiting"><span>${Quantity.bytes(peer.queuedBytes())}</span></td>
                <td class="number" data-title="Silent"><span>${Formats.latency(peer.silentNanos())}</span></td>
                <td class="number" data-title="Silences over 2H / E">
                  <span>
                    ${Formats.grouped(peer.silencesOverTwoHeartbeats())} / ${Formats.grouped(peer.silencesOverElection())}
                  </span>
                </td>
                <td class="number" data-title="MTU">
                  <span>
                    ${peer.mtuBytes() == null ? Formats.UNKNOWN : peer.mtuBytes().toString()}
                    @if(peer.segmentBytes() != null)
                      <span class="under">segments of ${peer.segmentBytes()}</span>
                    @endif
                  </span>
                </td>
              </tr>
            @endfor
          </tbody>
        </table>
      </div>
      <p class="muted note">
        By the kernel's account of etcd's connections. Waiting: written and not acknowledged by the peer's host.
        Silent: since anything came from the peer.
      </p>
    @endif
  </section>
@endif
