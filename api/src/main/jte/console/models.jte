@import io.althing.console.rollout.ModelList
@param ModelList page
@template.console.layout(layout = page.layout(), content = @`
<div class="heading"><h1>Models</h1><div class="edits"><a class="button" href="/console/versions">Search versions</a>@if(page.layout().registers())<a class="button" href="/console/new-model">New model</a>@endif</div></div>
<form autocomplete="off" autocapitalize="off" class="search halves" role="search" action="/console/models">
<label>Name or description <input name="q" value="${page.search().text("q")}"></label>
<label>Owner <input name="owner" value="${page.search().text("owner")}"></label>
@template.console.choice(label = "Served in", name = "region", choices = page.regions(), search = page.search())
@template.console.field(label = "Tags", name = "tag", example = "team=risk, tier", search = page.search())
@template.console.days(search = page.search())
@template.console.order(search = page.search(), usual = "name")
<button>Search</button></form>
@template.console.conditions(search = page.search(), found = !page.lines().isEmpty(), refused = !page.fault().isEmpty())
<p class="note" id="slow" hidden>This search took long, so the page does not renew itself.</p>
<section>@if(!page.lines().isEmpty())
@template.console.count(shown = page.lines().size(), one = "model", many = "models", whole = page.next().isEmpty() && page.search().from().isEmpty(), total = page.total(), counting = page.search().counting())
<div class="wide"><table class="stacked list even"><thead><tr><th scope="col">Model</th><th scope="col">Owner</th><th scope="col">Served</th><th scope="col">Latest rollout</th><th scope="col">Created</th></tr></thead><tbody>
@for(var line : page.lines())
<tr><td><a href="/console/models/${line.model().name().value()}">${line.model().name().value()}</a>@if(line.entry().title().isPresent())<div>${line.entry().title().get()}</div>@endif<div class="note">${io.althing.console.layout.Pairs.excerpt(line.model().description())}</div>
@template.console.pairs(all = line.entry().tags(), asked = page.search().text("tag"))</td>
<td data-label="Owner">${line.model().owner()}</td>
<td>@if(line.served().isEmpty())<span class="empty">served nowhere</span>@endif
@for(var each : line.served())<div>${each.target().region().value()}: ${each.words()}@if(!each.target().confirmed()) <span class="doubtful">not confirmed</span>@endif</div>@endfor</td>
<td>@if(line.latest().isPresent())<a href="/console/rollouts/${line.latest().get().rollout().id().value()}">rollout of ${line.latest().get().rollout().version().value()}</a> <span class="state">${line.latest().get().label()}</span>@if(line.quarantined().isPresent())<div class="bad">${line.quarantined().get().value()} is quarantined now</div>@endif@endif</td>
<td class="note">@template.console.time(at = line.model().createdAt())</td></tr>
@endfor
</tbody></table></div>
@elseif(!page.fault().isEmpty())<p class="bad" role="alert">${page.fault()}</p>
@elseif(page.search().from().isPresent())<p class="empty">No further model.</p>
@elseif(!page.search().wanted().isEmpty())<p class="empty">No model matches.</p>
@else<p class="empty">No model yet. <a href="/console/new-model">Create one</a>, or run <code>althing model create NAME</code></p>
@endif
@if(page.next().isPresent())<p><a href="${page.next().get()}">More models</a></p>@endif</section>
`)
