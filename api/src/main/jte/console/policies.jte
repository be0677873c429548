@import io.althing.console.PoliciesPage
@import io.althing.page.Words
@param PoliciesPage page
@template.console.layout(layout = page.layout(), content = @`
<h1>Policies</h1>
<p class="lead">@if(page.active() == 0)The regions have not agreed on policies yet; those built in hold.@else Set ${page.active()} is active: the regions agreed on all of these files together.@endif</p>
@if(page.candidate().isPresent())
!{var candidate = page.candidate().get();}
<section aria-labelledby="candidate"><h2 id="candidate">Set ${candidate.number()} <span class="state">${Words.of(candidate.state())}</span></h2>
@if(!candidate.changed().isEmpty())<p>Changes the files of @for(var region : candidate.changed())${region.value()} @endfor</p>@endif
<div class="wide"><table><thead><tr><th scope="col">Region</th><th scope="col">Says</th><th scope="col">Objects to</th></tr></thead><tbody>
@for(var vote : candidate.votes())<tr><td>${vote.region().value()}</td><td>@if(vote.accept())<span class="good">yes</span>@else<span class="bad">no</span>@endif</td>
<td>@for(var objection : vote.objections())<div><b>${objection.region().value()}</b> ${objection.field()} is ${objection.value()}; ${objection.bound()}</div>@endfor</td></tr>@endfor
</tbody></table></div></section>
@endif
@for(var file : page.files())
<section><h2>${file.of()} <span class="state">${file.state()}</span></h2>
@if(!file.changes().isEmpty())
<div class="wide"><table><thead><tr><th scope="col">Changes</th><th scope="col">Now</th><th scope="col">Then</th></tr></thead><tbody>
@for(var change : file.changes())<tr><td>${change.field()}</td><td><del>${change.before()}</del></td><td><ins>${change.after()}</ins></td></tr>@endfor
</tbody></table></div>
@endif
<pre tabindex="0">${file.text()}</pre>
<details><summary>The values that count; the text above is as its author sent it</summary><pre tabindex="0">${file.fields()}</pre></details></section>
@endfor
`)
