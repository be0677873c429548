@import io.althing.console.audit.ServedPage
@import io.althing.page.Words
@param ServedPage page
@template.console.layout(layout = page.layout(), content = @`
<h1>What was served</h1>
<form autocomplete="off" autocapitalize="off" class="search" role="search" action="${ServedPage.PATH}">
@template.console.field(label = "Time (UTC)", name = "at", example = "14:27:40 or 2026-01-31 14:27:40", search = page.search())
@template.console.choice(label = "Region", name = "region", choices = page.regions(), search = page.search())
@template.console.field(label = "Model, whole name", name = "model", search = page.search())
<button>Look up</button></form>
<section>@if(!page.fault().isEmpty())<p class="bad" role="alert">${page.fault()}</p>
@elseif(page.at().isEmpty())<p class="empty">Enter a time to see each region's versions, their shares and who approved them.</p>
@else<h2>At @template.console.time(at = page.at().get())</h2>
@if(page.lines().isEmpty())<p class="empty">By the regions' reports, nothing was served there.</p>@else
<div class="wide"><table class="stacked list"><thead><tr><th scope="col">Region</th><th scope="col">Version</th><th scope="col">Share</th><th scope="col">Approved by</th><th scope="col">Proof to download</th></tr></thead><tbody>
@for(var line : page.lines())!{var period = line.period();}
<tr><td>${period.region().value()}@for(var last : page.layout().agents().silentBefore(period.region(), page.at().get()).stream().toList())<div class="doubtful">Not certain: no agent has reported since @template.console.time(at = last)</div>@endfor</td>
<td><a href="/console/models/${line.model().value()}/versions/${period.version().value()}">${line.model().value()} ${period.version().value()}</a><div class="note">since @template.console.time(at = period.from())</div></td>
<td data-label="Share">${Words.share(period.weightBasisPoints())}</td>
<td data-label="Approved by">@if(period.rollout().isPresent())${period.approvedBy().isEmpty() ? "nobody; the policy asked for no approval" : String.join(", ", period.approvedBy())}
<div class="note"><a href="/console/rollouts/${period.rollout().get().value()}">rollout</a> requested by ${period.requestedBy()}</div>
@else nobody; a rollback returned to it<div class="note">${period.why()}</div>@endif</td>
<td>@for(var proof : line.proofs())<div class="links"><a href="/console/audit/${proof.auditIndex()}">${proof.words()}</a> @template.console.proof(entry = proof.auditIndex())</div>@endfor</td></tr>
@endfor
</tbody></table></div>
<p class="note">Save both files of a proof. To check them without a cluster: <code>althing audit verify --receipt FILE.tlog-proof --policy TRUST-POLICY</code>. The trust policy is in the folder <code>trust</code> beside <code>endpoints.json</code>.</p>@endif
@endif</section>
`)
