@import gg.jte.Content
@import io.etcdprobe.export.html.StatusPage
@import io.etcdprobe.export.html.StatusStyle
@import io.etcdprobe.export.html.StyleSheet

@param String title
@param StatusStyle look
@param StyleSheet style
@param Content body
@template.common.layout(title = title, look = look, style = style, meta = @`
  <noscript><meta http-equiv="refresh" content="${StatusPage.REFRESH_SECONDS}"></noscript>
`, body = @`
<p id="offline" class="hangs" role="alert" hidden="hidden">etcd-probe is not responding, so this page is out of date.</p>
<div id="page" data-refresh="${StatusPage.REFRESH_SECONDS}">
${body}
</div>
<%-- The Content-Security-Policy has the hash of the script, so add no whitespace around it. --%>
<script>$unsafe{StatusPage.SCRIPT}</script>
`)
