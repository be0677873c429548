@import io.althing.console.policy.PoliciesPage
@import io.althing.page.Words
@param PoliciesPage page
@template.console.layout(layout = page.layout(), content = @`
<div class="heading"><h1>Policies</h1><a class="button" href="/console/policies/history">History</a></div>
<p class="lead">@if(page.active() == 0)The regions have not agreed on policies yet; those built in hold.@else Set ${page.active()} is active: the regions agreed on all of its files together. Each file is shown as it was proposed last.@endif</p>
<div>@for(String fault : page.faults())<p class="bad">${fault}</p>@endfor</div>
@if(!page.hasGlobal())<p>No global policy was proposed yet. <a href="/console/policies/edit">Write one</a></p>@endif
@if(page.candidate().isPresent())
!{var candidate = page.candidate().get();}
<section aria-labelledby="candidate"><h2 id="candidate">Set ${candidate.number()} <span class="state">${Words.of(candidate.state())}</span></h2>
@if(!candidate.changed().isEmpty())<p>Changes the files of @for(var region : candidate.changed())${region.value()} @endfor</p>@endif
<div class="wide"><table><thead><tr><th scope="col">Region</th><th scope="col">Says</th><th scope="col">Objects to</th></tr></thead><tbody>
@for(var vote : candidate.votes())<tr><td>${vote.region().value()}</td><td>@if(vote.accept())<span class="good">yes</span>@else<span class="bad">no</span>@endif</td>
<td>@for(var objection : vote.objections())<div><b>${objection.region().value()}</b> ${objection.field()} is ${objection.value()}; ${objection.bound()}</div>@endfor</td></tr>@endfor
@for(var region : page.silent())<tr><td>${region.value()}</td><td>no vote</td><td></td></tr>@endfor
</tbody></table></div></section>
@endif
@for(var file : page.files())
<section><div class="heading"><h2>${file.of()} <span class="state">${file.state()}</span></h2><a class="button" href="${file.editor()}" aria-label="Edit the policy of ${file.of()}">Edit</a></div>
@if(file.votedOn().isPresent())<p class="doubtful">The vote on set ${page.candidate().get().number()} is about another file. This one has to wait until that vote ends@if(!file.votedOn().get().isEmpty()), and these changes may become active first@endif.</p>
@if(!file.votedOn().get().isEmpty())@template.console.changes(changes = file.votedOn().get(), before = "Active", after = "In the vote")@endif
@endif
@if(!file.changes().isEmpty())@template.console.changes(changes = file.changes(), before = "Active", after = "Proposed")@endif
<pre>${file.text()}</pre>
<details><summary>The values that ${file.state().equals("active") ? "count" : "would count"}; the text above is as its author sent it</summary><pre>${file.fields()}</pre></details></section>
@endfor
`)
