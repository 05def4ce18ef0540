@import io.etcdprobe.core.common.latency.LatencyText
@import io.etcdprobe.export.report.PhaseRow
@import io.etcdprobe.export.text.Quantity
@import java.util.List

@param List<PhaseRow> rows
<table class="figures phases">
  <caption>A dash means too few samples for that percentile</caption>
  <thead>
    <tr>
      <td></td>
      <th scope="col" class="number">50%</th>
      <th scope="col" class="number">99%</th>
      <th scope="col" class="number">99.9%</th>
      <th scope="col" class="number">Longest</th>
    </tr>
  </thead>
  <tbody>
    @for(var row : rows)
      <tr>
        <th scope="row">${row.name()}<span class="under">${Quantity.count(row.profile().count(), "time", "times")}</span></th>
        <td class="number">${row.quantile(0.5)}</td>
        <td class="number">${row.quantile(0.99)}</td>
        <td class="number">${row.quantile(0.999)}</td>
        <td class="number">${LatencyText.of(row.profile().maxNanos())}</td>
      </tr>
    @endfor
  </tbody>
</table>
