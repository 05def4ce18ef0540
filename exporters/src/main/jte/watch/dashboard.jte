@import io.etcdprobe.core.finding.WatchReport
@import io.etcdprobe.core.watch.history.ClusterHistory
@import io.etcdprobe.export.html.TimeChart
@import io.etcdprobe.export.html.WatchBanner
@import io.etcdprobe.export.html.Week
@import io.etcdprobe.export.text.ProtectionText

@param WatchReport report
@param ClusterHistory history
@param String localMember = ""
@param Week week = null
@template.watch.banner(new WatchBanner(report), week)
@if(report.protection() != null)
  @template.watch.protection(new ProtectionText(report.protection(), report.time()))
@endif
<div id="glance" class="glance">
  @template.watch.members(report, history.testsWrites(), localMember)
  !{var charts = TimeChart.of(history);}
  @for(int i = 0; i < charts.size(); i++)
    @template.watch.chart(charts.get(i), "chart" + i)
  @endfor
</div>
@template.watch.findings(report)
@if(week != null)
  @template.watch.risk(week.ranking())
  @template.watch.week(week)
@endif
<h2>Details</h2>
@template.watch.clusterDetails(report)
