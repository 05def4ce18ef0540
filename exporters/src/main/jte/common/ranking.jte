@import io.etcdprobe.core.risk.RiskReport
@import io.etcdprobe.export.html.StatusStyle
@import io.etcdprobe.export.text.risk.RiskRow
@import io.etcdprobe.export.text.risk.RiskSummary

@param RiskReport report
!{var summary = new RiskSummary(report);}
<div class="ranking">
  <table>
    <thead>
      <tr>
        <th scope="col">Member</th>
        @for(var heading : RiskRow.HEADINGS)
          <th scope="col" class="number">${heading}</th>
        @endfor
        <th scope="col">${summary.chartHeading()}</th>
      </tr>
    </thead>
    <tbody>
      @for(var row : RiskRow.of(report))
        !{var look = StatusStyle.of(row.member().status());}
        <tr>
          <th scope="row">
            <bdi>${row.member().name()}</bdi> <span class="badge ${look.style()}">${look.word()}</span>
            @for(var remark : row.remarks())
              <span class="under"><bdi>${remark}</bdi></span>
            @endfor
          </th>
          @for(var cell : row.cells())
            <td class="number">${cell}</td>
          @endfor
          <td>
            !{var bars = row.bars();}
            @if(!bars.isEmpty())
              <svg class="${look.style()}" viewBox="0 0 ${10 * bars.size()} 21" role="img" aria-label="longest stalls, as parts of the election timeout">
                @for(int i = 0; i < bars.size(); i++)
                  @if(bars.get(i) >= 0)
                    !{long height = 1 + Math.round(20 * bars.get(i));}
                    <rect x="${10 * i}" y="${21 - height}" width="8" height="${height}"></rect>
                  @endif
                @endfor
              </svg>
            @endif
          </td>
        </tr>
      @endfor
    </tbody>
  </table>
</div>
@for(var sentence : summary.change())
  <p><bdi>${sentence}</bdi></p>
@endfor
@if(!summary.timing().isEmpty())
  <p>${summary.timing()}</p>
@endif
<p class="muted"><bdi>${summary.load()}</bdi> ${summary.data()}</p>
