@import io.etcdprobe.export.html.LatencyPicture
@import static io.etcdprobe.export.html.LatencyPicture.*

@param LatencyPicture picture
<figure>
  <svg class="latency" viewBox="0 0 ${WIDTH} ${HEIGHT}" role="img" aria-label="${picture.description()}">
    @for(var tick : picture.ticks())
      <line class="${tick.style()}" x1="${number(tick.x())}" x2="${number(tick.x())}" y1="${number(tick.top())}" y2="${number(BOTTOM)}"></line>
      !{var label = tick.label();}
      <text class="tick" x="${number(label.x())}" y="${number(label.y())}" text-anchor="${label.anchor()}">${label.text()}</text>
    @endfor
    <line class="base" x1="${number(LEFT)}" x2="${number(RIGHT)}" y1="${number(BOTTOM)}" y2="${number(BOTTOM)}"></line>
    @for(var bar : picture.bars())
      <rect class="bar ${bar.style()}" x="${number(bar.x())}" y="${number(BOTTOM - bar.height())}" width="${number(bar.width())}" height="${number(bar.height())}" rx="1.5"></rect>
    @endfor
    @for(var limit : picture.limits())
      <line class="limit ${limit.style()}" x1="${number(limit.x())}" x2="${number(limit.x())}" y1="${number(limit.top())}" y2="${number(BOTTOM)}"></line>
      !{var label = limit.label();}
      <text class="label ${limit.style()}" x="${number(label.x())}" y="${number(label.y())}" text-anchor="${label.anchor()}">${label.text()}</text>
    @endfor
  </svg>
  <figcaption class="muted">
    ${picture.samples()} fsyncs in the last five minutes. Heights are logarithmic, so a single stall is visible. An fsync
    past the first line can delay a heartbeat, and one past the second can trigger an election.
  </figcaption>
</figure>
