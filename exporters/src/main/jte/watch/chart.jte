@import io.etcdprobe.export.html.TimeChart

@param TimeChart chart
@param String id
<figure id="${id}" class="card chart">
  <figcaption>
    <b>${chart.subject()}</b>
    !{var members = chart.members();}
    @for(int i = 0; i < members.size(); i++)
      <span><i class="${TimeChart.color(i)}"></i> <bdi>${members.get(i)}</bdi></span>
    @endfor
  </figcaption>
  @template.common.plot(chart.plot(), id)
</figure>
