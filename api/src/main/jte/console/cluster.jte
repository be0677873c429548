@import io.althing.console.ClusterPage
@import io.althing.page.Words
@param ClusterPage page
@template.console.layout(layout = page.layout(), content = @`
<h1>Cluster ${page.clusterId()}</h1>
<section aria-labelledby="nodes"><h2 id="nodes">Nodes</h2>
<div class="wide"><table><thead><tr><th scope="col">Node</th><th scope="col">Region</th><th scope="col">Part</th><th scope="col">Address</th></tr></thead><tbody>
@for(var member : page.members())<tr><td>${member.node().value()}</td><td>${member.region().value()}</td><td>${page.part(member)}</td><td>${member.peer()}</td></tr>@endfor
</tbody></table></div></section>
<section aria-labelledby="here"><h2 id="here">This node, ${page.status().node().value()}</h2>
<dl><dt>Term</dt><dd>${page.status().term()}</dd><dt>Log entries applied</dt><dd>${page.status().appliedIndex()} of ${page.status().lastIndex()}</dd>
<dt>Audit entries</dt><dd>${page.status().auditSize()}</dd><dt>Heard the leader</dt><dd>${Words.duration(page.status().leaderSilence())} ago</dd>
<dt>Feature level</dt><dd>${page.level()}</dd>
@if(!page.own().disk().isEmpty())<dt>Disk</dt><dd>${page.own().disk()}</dd>@endif
@if(!page.own().certificate().isEmpty())<dt>Certificate ends</dt><dd>${page.own().certificate()}</dd>@endif</dl></section>
`)
