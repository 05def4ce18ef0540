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
  <ul class="counts">
    @for(var status : FleetPage.STATUSES)
      !{int count = page.report().count(status);}
      <li class="@if(count == 0)none @endif${StatusStyle.of(status).style()}"><b>${count}</b> ${status.key()}</li>
    @endfor
  </ul>
  <form role="search">
    <input type="search" name="q" value="${page.search()}" placeholder="Name, label, member or cause" aria-label="Search">
    <button>Search</button>
  </form>
  !{var rows = page.rows();}
  @if(page.report().clusters().isEmpty())
    <p class="card quiet">No cluster is watched.</p>
  @elseif(rows.isEmpty())
    <p class="card quiet">No cluster has these words.</p>
  @else
    <div class="card">
      <table class="members clusters">
        <thead>
          <tr>
            <th scope="col">Cluster</th>
            <th scope="col">What is wrong</th>
            <th scope="col">Leader</th>
            <th scope="col" class="number">Answer</th>
          </tr>
        </thead>
        <tbody>
          @for(var row : rows)
            @template.watch.fleetRow(row)
          @endfor
        </tbody>
      </table>
    </div>
  @endif
</main>
<footer>
  <nav aria-label="other formats">
    <a href="metrics">Metrics</a>
    <a href="api/v1/clusters">Clusters as JSON</a>
  </nav>
  <p class="muted">renewed every ${StatusPage.REFRESH_SECONDS}s</p>
</footer>
`)
