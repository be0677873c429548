@import io.althing.console.layout.StoryLine
@param java.util.List<StoryLine> entries
@if(entries.isEmpty())<p class="empty">Nothing yet.</p>@else
<div class="wide"><table class="story"><thead><tr><th scope="col">When</th><th scope="col">What</th><th scope="col">Who</th><th scope="col">Entry</th></tr></thead><tbody>
@for(var line : entries)
!{var entry = line.entry();}
<tr><td class="number">@template.console.time(at = entry.time())</td><td>@for(String words : entry.what())<div>${words}</div>@endfor
@template.console.links(links = line.links())</td><td>${entry.who()}</td><td class="number"><a href="/console/audit/${entry.auditIndex()}">${entry.auditIndex()}</a></td></tr>
@endfor
</tbody></table></div>
@endif
