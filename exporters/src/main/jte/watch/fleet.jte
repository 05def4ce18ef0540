@import io.etcdprobe.export.html.FleetPage
@import io.etcdprobe.export.html.Formats
@import io.etcdprobe.export.html.StatusPage
@import io.etcdprobe.export.html.StatusStyle

@param FleetPage page
@template.watch.layout(title = page.title(), look = page.look(), style = FleetPage.STYLE, body = @`
<header>
  <h1>etcd-probe</h1>
  <p class="muted"><time datetime="${page.now().toString()}">${Formats.utc(page.now())}</time></p>
</header>
<main>
  <section id="verdict" class="verdict ${page.look().style()}" aria-label="status">
    <h2><span class="status">${page.look().word()}</span> <bdi>${page.headline()}</bdi></h2>
    <ul class="counts">
      @for(var status : FleetPage.STATUSES)
        !{int count = page.report().count(status);}
        @if(count > 0)
          <li class="${StatusStyle.of(status).style()}"><b>${count}</b> ${StatusStyle.of(status).word()}</li>
        @endif
      @endfor
    </ul>
  </section>
  <form role="search">
    <input type="search" name="q" value="${page.search()}" placeholder="Name, label, member or cause" aria-label="Search">
    <button>Search</button>
  </form>
  !{var rows = page.rows();}
  @if(page.report().clusters().isEmpty())
    <p class="card quiet">Add clusters to the fleet file.</p>
  @elseif(rows.isEmpty())
    <p class="card quiet">No cluster matches this search.</p>
  @else
    <div class="card">
      <table class="clusters">
        <thead>
          <tr>
            <th scope="col">Status</th>
            <th scope="col">Cluster</th>
            <th scope="col">Summary</th>
            <th scope="col">Last hour</th>
            <th scope="col" class="number">Headroom</th>
            <th scope="col">Leader</th>
            <th scope="col" class="number">Responding</th>
          </tr>
        </thead>
        <tbody>
          @for(var row : rows)
            @template.watch.fleetRow(row, page.strip(row))
          @endfor
        </tbody>
      </table>
    </div>
  @endif
</main>
<footer>
  <nav aria-label="other pages">
    <a href="runbook">Runbook</a>
    <a href="metrics">Metrics</a>
    <a href="api/v1/clusters">Clusters as JSON</a>
  </nav>
  <p class="muted">Each cell of a strip is one minute. Headroom is the part of the election timeout that the longest stall of the last day left unused. Refreshes every ${StatusPage.REFRESH_SECONDS}s.</p>
</footer>
`)
