@import io.etcdprobe.export.html.WeekEntry

@param WeekEntry card
<span class="badge ${card.look().style()}">${card.look().word()}</span> <a href="${card.link()}"><bdi>${card.title()}</bdi></a> <span class="muted">(${card.state()})</span> <bdi class="brief">${card.facts()}</bdi>
