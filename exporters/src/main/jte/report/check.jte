@import io.etcdprobe.export.html.StatusStyle
@import io.etcdprobe.export.report.CheckChapter

@param CheckChapter chapter
@param String id
!{var result = chapter.result();}
@template.report.footer("Impact", result.impact())
@template.report.footer("Next", result.next())
<section aria-labelledby="${id}-checks">
  <h3 id="${id}-checks">Checks</h3>
  <ul class="card overview checklist">
    @for(var item : result.items())
      !{var look = StatusStyle.of(item.status());}
      <li class="${look.style()}">
        <span class="badge">${look.sign()} ${item.status().name()}</span>
        <strong>${item.topic().title()}</strong>
        <span><bdi>${item.text()}</bdi></span>
      </li>
    @endfor
  </ul>
</section>
@if(!chapter.members().isEmpty())
  <section aria-labelledby="${id}-members">
    <h3 id="${id}-members">Members</h3>
    <div class="card wide" tabindex="0">
      <table class="figures">
        <thead>
          <tr>
            <th scope="col">Member</th>
            <th scope="col">Role</th>
            <th scope="col">Version</th>
            <th scope="col">Write</th>
            <th scope="col">fsync p99</th>
            <th scope="col">Database</th>
          </tr>
        </thead>
        <tbody>
          @for(var member : chapter.members())
            <tr>
              <th scope="row"><bdi>${member.name()}</bdi></th>
              @for(var cell : CheckChapter.cells(member))<td>${cell}</td>@endfor
            </tr>
          @endfor
        </tbody>
      </table>
    </div>
  </section>
@endif
@if(!chapter.otherFindings().isEmpty())
  <section aria-labelledby="${id}-others">
    <h3 id="${id}-others">Other findings</h3>
    @for(var finding : chapter.otherFindings())
      <p class="lead"><strong><bdi>${CheckChapter.title(finding)}</bdi> (${finding.severity().key()}):</strong> <bdi>${finding.text()}</bdi>. @template.report.advice(finding.advice())</p>
    @endfor
  </section>
@endif
<p class="muted note">Made by etcd-probe ${result.tool().version()}.</p>
