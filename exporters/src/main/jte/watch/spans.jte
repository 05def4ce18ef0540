@import io.etcdprobe.export.html.Span
@import java.util.List

@param List<Span> spans
<%-- This is one line, because whitespace between the spans would show. --%>
@for(var span : spans)@if(span.kind() == Span.Kind.TEXT)${span.text()}@elseif(span.kind() == Span.Kind.LINK)<a href="${span.anchor()}">${span.text()}</a>@else<code>${span.text()}</code>@endif@endfor
