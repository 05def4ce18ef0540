@import io.etcdprobe.core.watch.heatmap.HeatmapSummary
@import io.etcdprobe.export.html.HeatmapPicture

@param HeatmapPicture picture
<details id="heatmap" class="card">
  <summary>${picture.title()}</summary>
  <p>${HeatmapSummary.of(picture.map())}</p>
  @template.common.heatmap(picture, "heatmap")
</details>
