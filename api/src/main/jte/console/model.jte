@import io.althing.console.model.MetricColumns
@import io.althing.console.model.ModelPage
@param ModelPage page
!{var metrics = page.metrics();}
!{var versions = "/console/models/" + page.model().name() + "/versions/";}
@template.console.layout(layout = page.layout(), content = @`
<div class="heading"><h1>${page.model().name().value()}@if(page.entry().title().isPresent()) <small>${page.entry().title().get()}</small>@endif</h1>
@template.console.edits(address = "/console/models/" + page.model().name(), layout = page.layout())</div>
!{var excerpt = io.althing.console.layout.Pairs.excerpt(page.model().description());}
@if(excerpt.equals(page.model().description()))<p class="lead description">${excerpt}</p>
@else<p class="lead">${excerpt}</p>
<details id="whole-description"><summary>The whole description</summary><p class="description">${page.model().description()}</p></details>@endif
@template.console.namesake(page = page)
@template.console.formerNames(names = page.past().names().former(), then = "Its history, rollouts and audit entries include that time.")
@template.console.warnings(layout = page.layout())
@if(page.segments().held().isPresent())
!{var held = page.segments().held().get();}
<p>The segment ${held.name()} of <a href="/console/models/${held.model().value()}">${held.model().value()}</a>: in each region that serves both, this model answers the users whose ${held.attribute()} is ${String.join(" or ", held.values())}.</p>
@endif
<p>Owner ${page.model().owner()}, since @template.console.time(at = page.model().createdAt()).
<span class="links"><a href="/console/rollouts?model=${page.model().name().value()}">Its rollouts</a> <a href="/console/audit?model=${page.model().name().value()}">Its audit entries</a></span></p>
@if(page.recall().allowed())<div class="actions"><button type="button" class="stop" data-post="/v1/models/${page.model().name().value()}/rollback" data-field="reason" data-required data-body="${page.recall().body()}" data-what="${page.recall().words()}" data-offers="${page.recall().offers()}">Emergency rollback</button>
@if(page.isServed())<button type="button" class="stop" data-post="/v1/models/${page.model().name().value()}/stop" data-field="reason" data-required data-body="${page.recall().body()}" data-what="${page.recall().stopWords()}">Stop serving</button>@endif</div>@endif
@if(!page.inOneRegion().isEmpty())<details id="one-region"><summary>Roll back or stop in one region</summary>
@for(var row : page.inOneRegion())@template.console.regionButtons(model = page.model().name().value(), buttons = row)@endfor</details>@endif
@if(!page.recall().allowed())<p class="note">A rollout, a rollback or a stop needs the role operator for this model@if(page.segments().held().isPresent()) and its main model@endif in at least one region.</p>@endif
<div>@for(var served : page.servedVersions())<p><a href="${versions}${served.value()}">Version ${served.value()}</a> serves in ${String.join(", ", page.where(served))}</p>@endfor
@for(var open : page.open())<p><a href="/console/rollouts/${open.rollout().id().value()}">The rollout of ${open.rollout().version().value()}</a>: ${open.label()}</p>@endfor
@if(!page.aliases().isEmpty())<p>Aliases: @for(var alias : page.aliases())<a class="pair" href="${versions}${alias.version().value()}">${alias.name().value()}=${alias.version().value()}</a> @endfor</p>@endif</div>
@if(!page.entry().tags().isEmpty())<p>@for(var tag : page.entry().tags().entrySet())<span class="pair">${tag.getKey()}=${io.althing.page.FieldChange.visible(tag.getValue())}</span> @endfor</p>@endif
@if(!page.unread().isEmpty())
<p class="band" role="alert">The history cannot be read, so only the versions that regions serve are shown: ${page.unread()}</p>
@endif
@if(!page.regionStates().isEmpty())
<section aria-labelledby="regions"><h2 id="regions">Regions</h2>
<div class="wide"><table class="stacked list"><thead><tr><th scope="col">Region</th><th scope="col">Target</th><th scope="col">Probation and watch</th><th scope="col">Router</th></tr></thead><tbody>
@for(var region : page.regionStates())
<tr><td><span class="number">${region.region().value()}</span></td><td data-label="Target">${region.serves()}</td>
<td>@for(String words : region.safeguards())<div>@template.console.sentence(words = words)</div>@endfor</td>
<td data-label="Router">@if(region.routers().isEmpty())no report@endif@for(String words : region.routers())<span class="line">@template.console.sentence(words = words)</span>@endfor</td></tr>
@endfor
</tbody></table></div></section>
@endif
@if(!page.segments().own().isEmpty())
<section aria-labelledby="segments"><h2 id="segments">Segments</h2>
<p class="note">A segment's model answers its users in each region that serves both models. Gateways try the segments in this order.</p>
@for(var segment : page.segments().own())<p><a href="/console/models/${segment.servedBy().value()}">${segment.servedBy().value()}</a>: users whose ${segment.attribute()} is ${String.join(" or ", segment.values())}</p>@endfor</section>
@endif
@if(!page.chart().wide().isEmpty())
<section aria-labelledby="history"><h2 id="history">What most users got</h2><figure class="for-desks">$unsafe{page.chart().wide()}</figure><figure class="for-phones">$unsafe{page.chart().narrow()}</figure>
<p class="note">Smaller canaries are not drawn. Look up a time to see every version and its share.</p>
<form autocomplete="off" class="search narrow" action="/console/served"><input type="hidden" name="model" value="${page.model().name().value()}">
<label>Served at (UTC) <input name="at" placeholder="14:27:40" required></label><button>Look up</button></form>
<details id="bands"><summary>The newest bands as a list</summary>
<p class="note">A region's first band may have begun before the chart. For all times and shares: <code>althing model history ${page.entry().model().name().value()}</code></p>
<ul>@for(var change : page.chart().changes())<li>@template.console.time(at = change.at()) ${change.region()}: ${change.version().map(Object::toString).orElse("no version")}</li>@endfor</ul></details></section>
@endif
@if(!page.rates().isEmpty())
<section aria-labelledby="rates"><h2 id="rates">Success in the last 30 days</h2>
<p class="note">Rollouts that succeeded, of those that ended; and rollbacks that a region confirmed within a second and after which its users recovered, of all.</p>
<div class="wide"><table><thead><tr><th scope="col">Region</th><th scope="col">Rollouts</th><th scope="col">Rollbacks</th></tr></thead><tbody>
@for(var rate : page.rates())
<tr><td class="number">${rate.region().map(region -> region.value()).orElse("all")}</td><td>${rate.rollouts().words()}</td><td>${rate.rollbacks().words()}</td></tr>
@endfor
</tbody></table></div></section>
@endif
<section aria-labelledby="versions"><div class="heading"><h2 id="versions">Versions</h2><div class="edits"><a class="button" href="/console/versions?model=${page.model().name().value()}">Search versions</a>@if(page.layout().registers())<a class="button" href="/console/models/${page.model().name().value()}/register">New version</a>@endif</div></div>
@if(page.choice().isPresent())@template.console.versionChoice(choice = page.choice().get())@endif
@if(page.versions().isEmpty() && page.unread().isEmpty())<p class="empty">None yet. Press "New version", or run <code>althing version register ${page.model().name().value()} VERSION FILE.onnx</code></p>@else
@template.console.count(shown = page.versions().size(), one = "version", many = "versions", whole = !page.more() && page.unread().isEmpty())
@if(metrics.more())<p class="note">This table has five of the metrics. A version's page and "Compare" have all; "Search versions" shows those that you name.</p>@endif
<div class="wide"><table class="stacked versions"><thead><tr><th scope="col">Version</th><th scope="col">Stage</th><th scope="col">State</th><th scope="col">Serves in</th>
@for(String metric : metrics.names())<th scope="col">@template.console.metricName(name = metric)</th>@endfor<th scope="col">Made of</th></tr></thead><tbody>
@for(var entry : page.versions())
!{var version = entry.version();}
<tr><td><a href="/console/models/${page.model().name().value()}/versions/${version.version().value()}"><b>${version.version().value()}</b></a><div class="note">${io.althing.console.layout.Pairs.excerpt(version.description())}</div><div class="note">since @template.console.time(at = version.createdAt())</div>
@template.console.pairs(all = entry.tags())</td>
<td class="number">@template.console.stages(entry = entry)</td>
<td>@template.console.readiness(entry = entry)
@template.console.versionButtons(page = page, entry = entry)</td>
<td data-label="Serves in">@for(String region : page.where(version.version()))<div class="where">${region}</div>@endfor</td>
@for(String metric : metrics.names())<td class="number" data-label="${metric}" title="${version.metrics().get(metric)}">${MetricColumns.brief(version.metrics().getOrDefault(metric, "–"))}</td>@endfor
<td class="note">@for(String words : page.origin(version))<div>${words}</div>@endfor
@for(var data : version.lineage().dataset().stream().toList())<div><a href="/console/versions?dataset=${data.value()}">data ${data.value().substring(0, 12)}</a></div>@endfor
@if(!version.lineage().parameters().isEmpty())<details><summary>parameters</summary>@template.console.pairs(all = version.lineage().parameters())</details>@endif</td></tr>
@endfor
</tbody></table></div>
@if(page.more())<p><a href="/console/versions?model=${page.model().name().value()}">All versions</a></p>@endif
@endif</section>
`)
