@import io.etcdprobe.export.html.Formats
@import io.etcdprobe.export.report.Report
@import java.time.Instant

@param Report report
!{var headline = report.chapter().headline();}
@template.common.layout(title = report.title(), look = headline.look(), style = Report.STYLE, meta = @`
  <meta http-equiv="Content-Security-Policy" content="${Report.STYLE.policy()}">
`, body = @`
<header>
  <h1>etcd-probe report</h1>
  <p class="muted">Will this take the etcd control plane down?</p>
</header>
<main>
  <article class="result" aria-labelledby="result">
    <div class="banner ${headline.look().style()}">
      <span class="sign" aria-hidden="true">${headline.look().sign()}</span>
      <div>
        <h2 id="result">
          <span class="word">${headline.word()}:</span> <span class="subject">${headline.subject()} <bdi>${headline.name()}</bdi></span>
        </h2>
        <p class="sentence"><bdi>${headline.sentence()}</bdi>.</p>
        @if(!headline.start().equals(Instant.EPOCH))
          <p class="muted">
            Data from <time datetime="${headline.start().toString()}">${Formats.utc(headline.start())}</time>
          </p>
        @endif
      </div>
    </div>
    ${report.body()}
  </article>
</main>
<footer class="muted">
  <p>
    etcd keeps the state of a Kubernetes cluster. It confirms a change only when most of its members have it on disk,
    so a slow disk or a bad network link between them stops the whole cluster. etcd-probe measures both the way etcd uses them.
  </p>
</footer>
`)
