@import io.althing.console.rollout.RolloutList
@import io.althing.page.People
@param RolloutList page
@template.console.layout(layout = page.layout(), content = @`
<div class="heading"><h1>Rollouts</h1>@if(page.layout().has(io.althing.registry.values.Actor.Role.OPERATOR))<a class="button" href="/console/freeze">Freeze rollouts</a>@endif</div>
<form autocomplete="off" autocapitalize="off" class="search" role="search" action="/console/rollouts">
<label>Search <input name="q" value="${page.search().text("q")}"></label>
<label>Model, whole name <input name="model" value="${page.search().text("model")}"></label>
@template.console.field(label = "Version, whole name", name = "version", search = page.search())
@template.console.choice(label = "Region", name = "region", choices = page.regions(), search = page.search())
@template.console.choice(label = "State", name = "state", choices = page.states(), search = page.search())
<label>Model's owner <input name="owner" value="${page.search().text("owner")}"></label>
@template.console.days(search = page.search())
@if(page.search().text("former").equals("true"))<input type="hidden" name="former" value="true">@endif<button>Search</button></form>
@if(page.names().isPresent())@template.console.formerNames(names = page.names().get().former(), then = "Its rollouts from then are included.")@endif
<section>@if(!page.rollouts().isEmpty())
@template.console.count(shown = page.rollouts().size(), one = "rollout", many = "rollouts", whole = page.next().isEmpty() && page.search().from().isEmpty(), total = page.total(), counting = page.search().wanted().isEmpty() ? page.search().counting() : "")
<div class="wide"><table class="stacked list"><thead><tr><th scope="col">Rollout</th><th scope="col">State</th><th scope="col">Regions</th><th scope="col">Requested</th></tr></thead><tbody>
@for(var line : page.rollouts())!{var rollout = line.rollout();}
<tr><td><a href="/console/rollouts/${rollout.id().value()}">${rollout.model().value()} ${rollout.version().value()}</a>@if(line.title().isPresent())<div>${line.title().get()}</div>@endif<div class="note">${rollout.reason()}</div></td>
<td><span class="state">${line.label()}</span><div class="note">${rollout.why()}</div>@if(line.quarantine().isPresent())<div class="bad">quarantined now: ${line.quarantine().get()}</div>@endif</td>
<td>@for(var region : rollout.scope())<span class="number">${region.value()}</span> @endfor</td>
<td><span class="number">@template.console.time(at = rollout.requestedAt())</span><div class="note">by ${People.requester(rollout)}</div></td></tr>
@endfor
</tbody></table></div>
@elseif(!page.fault().isEmpty())<p class="bad" role="alert">${page.fault()}</p>
@elseif(page.next().isPresent() || !page.unread().isEmpty())<p class="empty">None among the rollouts searched so far.</p>
@elseif(page.search().from().isPresent())<p class="empty">No older rollout.</p>
@elseif(!page.search().wanted().isEmpty())<p class="empty">No rollout matches.</p>
@else<p class="empty">No rollout yet. Choose one of the <a href="/console/models">models</a>, and press "Roll out" beside a version.</p>
@endif
@if(page.withFormer().isPresent())<p>An earlier model had this name. <a href="${page.withFormer().get()}">Include its rollouts</a></p>@endif
@if(!page.unread().isEmpty())<p class="band" role="alert">Older rollouts cannot be listed: ${page.unread()}. The overview shows those that are under way.</p>@endif
@if(page.next().isPresent())<p><a href="${page.next().get()}">Older rollouts</a></p>@endif</section>
`)
