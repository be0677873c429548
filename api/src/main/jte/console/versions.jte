@import io.althing.console.model.VersionsPage
@import io.althing.page.People
@param VersionsPage page
!{var model = page.model().value();}
!{var columns = page.columns();}
@template.console.layout(layout = page.layout(), content = @`
<div class="heading"><h1><a href="/console/models/${model}">${model}</a> ${String.join(" and ", columns.stream().map(column -> column.name()).toList())}@if(page.parent().entry().title().isPresent()) <small>${page.parent().entry().title().get()}</small>@endif</h1>
@if(page.own())@template.console.edits(address = "/console/models/" + model + "/versions/" + columns.getFirst().name(), layout = page.layout())@endif</div>
@template.console.namesake(page = page.parent())
@for(var column : columns)@if(column.namesake().isPresent())
<p class="note">Another version had the name ${column.name()} before, and older links and entries may mean that one. <a href="${column.namesake().get().address()}">${column.namesake().get().words()}</a>.</p>
@endif@endfor
@template.console.warnings(layout = page.layout())
@if(page.choice().isPresent())@template.console.versionChoice(choice = page.choice().get())@endif
@if(!page.fault().isEmpty())<p class="band" role="alert">${page.fault()}</p>@endif
@if(page.incompatible())<p class="doubtful">Their inputs or outputs differ, so the newer one cannot be rolled out where the older one is served.</p>@endif
@if(!columns.isEmpty())
<section><table class="sides">
<thead><tr><td></td>@for(var column : columns)<th scope="col"><a href="/console/models/${model}/versions/${column.name()}">${column.name()}</a></th>@endfor</tr></thead><tbody>
<tr><th scope="row">Registered</th>@for(var column : columns)<td>@template.console.time(at = column.version().createdAt())
@if(column.by().isPresent())<div>by ${column.by().get()}</div>@endif
@if(column.registeredAs().isPresent())<div>as ${column.registeredAs().get().model().value()} ${column.registeredAs().get().version().value()}</div>@endif
<div class="links">@if(column.registered().isPresent())<a href="/console/audit/${column.registered().get().auditIndex()}">entry ${column.registered().get().auditIndex()}</a> @endif<a href="/console/audit?model=${model}&amp;version=${column.name()}">all its entries</a></div></td>@endfor</tr>
<tr><th scope="row">Stage</th>@for(var column : columns)<td>@template.console.stages(entry = column.entry())
@if(column.settable().isPresent() && page.layout().registers())
!{var stage = column.settable().get().toString();}
<div><button type="button" data-method="PUT" data-post="/v1/models/${model}/versions/${column.name()}/stage" data-body='{"stage":"${stage}"}' data-version="/v1/models/${model}/versions/${column.name()}" data-created="${column.version().createdAt().toEpochMilli()}" data-archived="${column.archived()}" data-what="Staged tells others that a version may be rolled out. It starts no rollout, and no rollout requires it. ${stage.equals("staged") ? column.archived() ? "This takes " + column.name() + " out of the archive, and puts it into" : "This puts " + column.name() + " into" : "This takes " + column.name() + " out of"} MLflow's stage Staging; programs that load by that stage get its newest version.">Mark as ${stage}</button></div>
@endif</td>@endfor</tr>
<tr><th scope="row">Serves in</th>@for(var column : columns)!{var regions = page.parent().where(column.version().version());}<td>${regions.isEmpty() ? "–" : String.join(", ", regions)}</td>@endfor</tr>
@if(!page.parent().aliases().isEmpty())<tr><th scope="row">Aliases</th>@for(var column : columns)!{var aliases = page.parent().aliasesOf(column.version().version());}<td>${aliases.isEmpty() ? "–" : String.join(", ", aliases)}</td>@endfor</tr>@endif
<tr><th scope="row">State</th>@for(var column : columns)<td>@template.console.readiness(entry = column.entry())
@if(!column.version().artifacts().isEmpty())<div class="note">files in ${column.version().verifiedIn().isEmpty() ? "no region" : String.join(", ", column.version().verifiedIn().stream().map(region -> region.value()).toList())}</div>@endif
@template.console.versionButtons(page = page.parent(), entry = column.entry())
@if(!page.parent().recall().allowed())<div class="note">Rollouts and rollbacks need the role operator for ${model}@if(page.parent().segments().held().isPresent()) and its main model@endif.</div>@endif</td>@endfor</tr>
<tr class="${page.description().differs() ? "differs" : null}"><th scope="row">Description@if(page.description().differs()) <small>differs</small>@endif</th>@for(var column : columns)<td class="description">${column.version().description().isEmpty() ? "–" : column.version().description()}</td>@endfor</tr>
<tr><th scope="row">Rollouts</th>@for(var column : columns)<td>@if(column.rollouts().isEmpty())${column.registered().isPresent() ? "none" : "–"}@endif
@for(var attempt : column.rollouts())!{var rollout = attempt.rollout();}<div class="attempt"><a href="/console/rollouts/${rollout.id().value()}">${attempt.label()}</a>
<div class="note">${rollout.why()}</div><div class="note">requested by ${People.requester(rollout)}, @template.console.time(at = rollout.requestedAt())</div></div>@endfor
@if(column.rollouts().size() == VersionsPage.ROLLOUTS)<a href="/console/rollouts?model=${model}&amp;version=${column.name()}">Search all</a>@endif</td>@endfor</tr></tbody>
@template.console.relatives(title = "Made of", columns = columns.stream().map(column -> column.madeOf()).toList(), none = "No lineage was registered.", compared = true)
@template.console.relatives(title = "Made from it", columns = columns.stream().map(column -> column.madeFrom()).toList(), none = "No other version.", compared = false)
@for(var group : page.groups())
<tbody><tr><th scope="rowgroup" colspan="${columns.size() + 1}">${group.title()}</th></tr>
@for(var fact : group.facts())
<tr class="${fact.differs() ? "differs" : null}"><th scope="row">${fact.name()}@if(fact.differs()) <small>differs</small>@endif</th>
@for(int i = 0; i < columns.size(); i++)<td class="description">${fact.values().get(i).isEmpty() ? "–" : fact.values().get(i)}@if(i > 0 && group.title().equals("Metrics") && !fact.change().isEmpty()) <small>(${fact.change()})</small>@endif@if(group.ofFiles() && columns.get(i).download(fact.name()).isPresent()) <a class="download" href="${columns.get(i).download(fact.name()).get()}" download="${fact.name()}" aria-label="Download ${fact.name()} of ${columns.get(i).name()}">Download</a>@endif</td>@endfor</tr>
@endfor
</tbody>
@endfor
</table></section>
@endif
`)
