@import io.etcdprobe.core.common.latency.LatencyText
@import io.etcdprobe.export.report.PhaseRow
@import io.etcdprobe.export.text.Quantity
@import java.util.List

@param List<PhaseRow> rows
!{boolean rare = rows.stream().allMatch(row -> row.profile().supports(0.999));}
<table class="figures phases">
  @if(rows.stream().anyMatch(row -> !row.profile().supports(0.99)))
    <caption>A dash means too few samples for that percentile</caption>
  @endif
  <thead>
    <tr>
      <td></td>
      <th scope="col" class="number">50%</th>
      <th scope="col" class="number">99%</th>
      @if(rare)<th scope="col" class="number">99.9%</th>@endif
      <th scope="col" class="number">Longest</th>
    </tr>
  </thead>
  <tbody>
    @for(var row : rows)
      <tr>
        <th scope="row">${row.name()}<span class="under">${Quantity.count(row.profile().count(), "time", "times")}</span></th>
        <td class="number">${row.quantile(0.5)}</td>
        <td class="number">${row.quantile(0.99)}</td>
        @if(rare)<td class="number">${row.quantile(0.999)}</td>@endif
        <td class="number">${LatencyText.of(row.profile().maxNanos())}</td>
      </tr>
    @endfor
  </tbody>
</table>
