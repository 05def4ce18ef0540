@import io.etcdprobe.export.html.StatusStrip

@param StatusStrip strip
!{String description = strip.description();}
<svg class="strip" viewBox="0 0 ${strip.minutes().size()} 1" preserveAspectRatio="none" role="img" aria-label="${description}">
  <title>${description}</title>
  @for(var run : strip.runs())
    <rect class="${run.look().style()}" x="${run.from()}" width="${run.length()}" height="1"></rect>
  @endfor
</svg>
