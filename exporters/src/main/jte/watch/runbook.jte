@import io.etcdprobe.export.html.Runbook
@import io.etcdprobe.export.html.StatusPage
@import io.etcdprobe.export.html.StatusStyle

@param Runbook runbook
@template.common.layout(title = "etcd-probe runbook", look = StatusStyle.INFO, style = StatusPage.STYLE, meta = @``, body = @`
<main class="runbook">
  <nav><a href="./">Back to the status page</a></nav>
  @for(var block : runbook.blocks())
    @if(block instanceof Runbook.Heading heading)
      @if(heading.level() == 1)
        <h1 id="${heading.id()}">${heading.text()}</h1>
      @elseif(heading.level() == 2)
        <h2 id="${heading.id()}">${heading.text()}</h2>
      @else
        <h3 id="${heading.id()}">${heading.text()}</h3>
      @endif
    @elseif(block instanceof Runbook.Paragraph(var spans))
      <p>@template.watch.spans(spans)</p>
    @elseif(block instanceof Runbook.Bullets(var items))
      <ul>
        @for(var item : items)
          <li>@template.watch.spans(item)</li>
        @endfor
      </ul>
    @elseif(block instanceof Runbook.Code(var text))
      <pre><code>${text}</code></pre>
    @endif
  @endfor
</main>
`)
