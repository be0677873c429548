@import io.althing.console.ModelList
@import io.althing.page.Words
@param ModelList page
@template.console.layout(layout = page.layout(), content = @`
<div class="heading"><h1>Models</h1><a class="button" href="/console/new-model">New model</a></div>
<form class="search" role="search" action="/console/models">
<label>Name or description <input name="q" value="${page.search().text("q")}"></label>
<label>Owner <input name="owner" value="${page.search().text("owner")}"></label>
@template.console.choice(label = "Served in", name = "region", choices = page.regions(), search = page.search())
<button>Search</button></form>
<section>@if(!page.lines().isEmpty())
<div class="wide"><table class="stacked list"><thead><tr><th scope="col">Model</th><th scope="col">Owner</th><th scope="col">Served</th><th scope="col">Latest rollout</th></tr></thead><tbody>
@for(var line : page.lines())
<tr><td><a href="/console/models/${line.model().name().value()}">${line.model().name().value()}</a><div class="note">${line.model().description()}</div></td>
<td data-label="Owner">${line.model().owner()}</td>
<td>@if(line.served().isEmpty())<span class="empty">served nowhere</span>@endif
@for(var target : line.served())<div>${target.region().value()}: ${target.words()}@if(!target.confirmed()) <span class="doubtful">not confirmed</span>@endif</div>@endfor</td>
<td>@if(line.latest().isPresent())<a href="/console/rollouts/${line.latest().get().id().value()}">rollout of ${line.latest().get().version().value()}</a> <span class="state">${Words.of(line.latest().get().state())}</span>@endif</td></tr>
@endfor
</tbody></table></div>
@elseif(page.next().isPresent())<p class="empty">None among the models searched so far.</p>
@elseif(page.search().from().isPresent())<p class="empty">No further model.</p>
@elseif(!page.search().wanted().isEmpty())<p class="empty">No model matches.</p>
@else<p class="empty">No model yet. <a href="/console/new-model">Create one</a>, or run <code>althing model create NAME</code></p>
@endif
@if(page.next().isPresent())<p><a href="${page.next().get()}">More models</a></p>@endif</section>
`)
