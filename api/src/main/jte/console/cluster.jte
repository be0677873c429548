@import io.althing.console.cluster.ClusterPage
@import io.althing.page.Words
@param ClusterPage page
@template.console.layout(layout = page.layout(), content = @`
<h1>Cluster ${page.clusterId()}</h1>
<section aria-labelledby="nodes"><h2 id="nodes">Nodes</h2>
<div class="wide"><table class="stacked list nodes"><thead><tr><th scope="col">Node</th><th scope="col">Part</th><th scope="col">State</th><th scope="col">Lag</th><th scope="col">Disk</th><th scope="col">Certificate ends</th></tr></thead><tbody>
@for(var node : page.nodes())
<tr class="${node.style().equals("bad") ? "down" : null}"><td>${node.member().node().value()}<div class="note">${node.member().region().value()}, ${node.member().peer()}</div></td><td>${node.part()}</td>
<td><span class="${node.style()}">${node.state()}</span>@if(node.since().isPresent()) since @template.console.time(at = node.since().get())@endif<div class="note">${node.note()}</div></td>
<td data-label="Lag">${node.lag()}</td><td data-label="Disk" class="${node.diskLow() ? "bad" : null}">${node.disk()}</td>
<td data-label="Certificate ends">@if(node.certificate().isPresent())@if(node.certificate().get().expired())<span class="bad">expired</span> @endif@template.console.time(at = node.certificate().get().ends())@endif</td></tr>
@endfor
</tbody></table></div></section>
<section aria-labelledby="agents"><h2 id="agents">Agents</h2>
<div class="lanes">
@for(var place : page.regions())
<article class="lane"><h3>${place.region()}</h3>
@if(!place.standing().isEmpty())<p class="bad">${place.standing()}</p>@endif
@for(var agent : place.agents())
<p>${agent.name()}: @if(agent.silent())<span class="bad">not heard</span> by this node of late@elseif(agent.trouble().isEmpty())<span class="good">up</span>@else<span class="doubtful">@template.console.sentence(words = agent.trouble())</span>@endif
@if(agent.heard().isPresent())<span class="note">last report @template.console.time(at = agent.heard().get())</span>@endif</p>
@for(String router : agent.routers())<p class="note">@template.console.sentence(words = router)</p>@endfor
@endfor
@for(String advice : place.advice())<p class="doubtful">@template.console.sentence(words = advice)</p>@endfor
</article>
@endfor
</div></section>
<section aria-labelledby="here"><h2 id="here">This node, ${page.status().node().value()}</h2>
<dl><dt>Term</dt><dd>${page.status().term()}</dd><dt>Log entries applied</dt><dd>${page.status().appliedIndex()} of ${page.status().lastIndex()}</dd>
<dt>Audit entries</dt><dd>${page.status().auditSize()}</dd><dt>Heard the leader</dt><dd>${Words.duration(page.status().leaderSilence())} ago</dd>
<dt>Feature level</dt><dd>${page.level()}</dd></dl></section>
`)
