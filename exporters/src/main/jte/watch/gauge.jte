@import io.etcdprobe.export.html.RatioBar

@param RatioBar bar
@param String label
<svg class="gauge ${bar.look().style()}" viewBox="0 0 100 4" preserveAspectRatio="none" role="img"
     aria-label="${label}: ${bar.percent(0)}%">
  <rect class="rail" width="100" height="4"></rect>
  <rect class="fill" width="${bar.percent(1)}" height="4"></rect>
</svg>
