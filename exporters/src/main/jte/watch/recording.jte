@import io.etcdprobe.export.html.Formats
@import io.etcdprobe.export.html.RecordingPage
@import io.etcdprobe.export.html.StatusPage

@param RecordingPage page
@template.watch.layout(title = page.title(), look = page.look(), style = StatusPage.STYLE, body = @`
<header>
  <h1>etcd-probe demo</h1>
  <p class="muted">
    Recorded <time datetime="${page.report().time().toString()}">${Formats.utc(page.report().time())}</time>
  </p>
</header>
<main>
  <p class="card"><strong>RECORDING.</strong> ${page.description()}</p>
  @template.watch.dashboard(page.report(), page.history())
</main>
<footer>
  <p class="muted">To get this page for your own cluster, run <code>sudo etcd-probe sidecar</code> on an etcd node.</p>
</footer>
`)
