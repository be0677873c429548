@import io.althing.console.model.VersionList
@param VersionList page
@template.console.layout(layout = page.layout(), content = @`
<h1>Versions</h1>
<form autocomplete="off" autocapitalize="off" class="search halves" role="search" action="/console/versions">
@template.console.field(label = "Model, whole name", name = "model", search = page.search())
@template.console.field(label = "Version", name = "name", search = page.search())
@template.console.choice(label = "Stage", name = "stage", choices = page.stages(), search = page.search())
@template.console.field(label = "Tags", name = "tag", example = "validated=yes", search = page.search())
@template.console.field(label = "Metrics", name = "metric", example = "auc>=0.9, loss<1", search = page.search())
@template.console.field(label = "Parameters", name = "parameter", example = "solver=adam", search = page.search())
@template.console.days(search = page.search())
@template.console.order(search = page.search(), usual = "newest", metrics = page.metrics())
<button>Search</button>
<details id="lineage" open="${page.asksForLineage()}"><summary>Lineage</summary><div class="search halves">
@template.console.field(label = "Parent version", name = "parent", search = page.search())
@template.console.field(label = "Base version", name = "base", search = page.search())
@template.console.field(label = "Training run", name = "run", search = page.search())
@template.console.field(label = "Dataset", name = "dataset", example = "SHA-256, or its beginning", search = page.search())
@template.console.field(label = "Commit of the code", name = "code", search = page.search())
@template.console.field(label = "Feature set", name = "features", example = "NAME:VERSION", search = page.search())
@template.console.field(label = "Component", name = "component", example = "MODEL:VERSION", search = page.search())
</div></details></form>
@template.console.conditions(search = page.search(), found = !page.versions().isEmpty(), refused = !page.fault().isEmpty())
<p class="note" id="slow" hidden>This search took long, so the page does not renew itself.</p>
<section>@if(!page.versions().isEmpty())
<form id="compare" class="heading" action="/console/compare">@template.console.count(shown = page.versions().size(), one = "version", many = "versions", whole = page.next().isEmpty() && page.search().from().isEmpty(), total = page.total(), counting = page.search().counting())
@if(page.versions().size() > 1)<button>Compare the two ticked</button>@endif</form>
<div class="wide"><table class="stacked list even"><thead><tr><th scope="col">Version</th><th scope="col">Stage</th><th scope="col">Metrics</th><th scope="col">Parameters</th><th scope="col">Registered</th></tr></thead><tbody>
@for(var entry : page.versions())
!{var version = entry.version();}
<tr><td><input type="checkbox" form="compare" name="v" value="${version.model().value()}/${version.version().value()}" aria-label="Compare ${version.model().value()} ${version.version().value()}"> <a href="/console/models/${version.model().value()}/versions/${version.version().value()}">${version.model().value()} ${version.version().value()}</a><div class="note">${io.althing.console.layout.Pairs.excerpt(version.description())}</div>
@template.console.pairs(all = entry.tags(), asked = page.search().text("tag"))</td>
<td>@template.console.stages(entry = entry)</td>
<td data-label="${version.metrics().isEmpty() ? null : "Metrics"}">@template.console.pairs(all = version.metrics(), asked = page.search().text("metric") + "," + page.search().text("sort"))</td>
<td data-label="${version.lineage().parameters().isEmpty() ? null : "Parameters"}">@template.console.pairs(all = version.lineage().parameters(), asked = page.search().text("parameter"))</td>
<td class="note">@template.console.time(at = version.createdAt())</td></tr>
@endfor
</tbody></table></div>
@elseif(!page.fault().isEmpty())<p class="bad" role="alert">${page.fault()}</p>
@elseif(page.search().from().isPresent())<p class="empty">No further version.</p>
@elseif(!page.search().wanted().isEmpty())<p class="empty">No version matches.</p>
@else<p class="empty">No version yet. Choose one of the <a href="/console/models">models</a>, and press "New version".</p>
@endif
@if(page.next().isPresent())<p><a href="${page.next().get()}">More versions</a></p>@endif</section>
`)
