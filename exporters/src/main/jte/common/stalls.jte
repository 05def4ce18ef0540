@import io.etcdprobe.core.common.latency.LatencyText
@import io.etcdprobe.export.html.Formats
@import io.etcdprobe.export.html.StallTable

@param StallTable table
@param String caption
<table class="figures stalls">
  <caption>${caption}</caption>
  <thead>
    <tr>
      <th scope="col">When</th>
      <th scope="col" class="number">Duration</th>
      <th scope="col">Effect</th>
      <th scope="col">Cause</th>
    </tr>
  </thead>
  <tbody>
    @for(var stall : table.stalls())
      <tr>
        <th scope="row"><time datetime="${stall.at().toString()}">${Formats.utc(stall.at())}</time></th>
        <%-- These cells are inline on a narrow screen, where whitespace between them would show. --%>
        <td class="number">${LatencyText.of(stall.nanos())}</td><td>${table.effect(stall)}</td><td>${StallTable.whose(stall.origin())}</td>
      </tr>
    @endfor
  </tbody>
</table>
