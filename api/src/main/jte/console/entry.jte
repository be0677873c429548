@import io.althing.console.Assets
@import io.althing.console.audit.EntryPage
@param EntryPage page
@template.console.layout(layout = page.layout(), content = @`
<h1>Audit entry ${page.line().entry().auditIndex()}</h1>
@for(String words : page.line().entry().what())<p class="lead">${words}</p>@endfor
<p>${page.line().entry().who()}, @template.console.time(at = page.line().entry().time())</p>
@template.console.links(links = page.line().links())
<section aria-labelledby="proof"><h2 id="proof">Proof</h2>
<p>Your browser computes that this entry is in the log, and that the regions have signed for the log.</p>
<button type="button" class="go" data-verify="${page.line().entry().auditIndex()}" data-program="${Assets.address("verify.js")}">Verify here</button>
<ol id="verification" class="proof"></ol>
<p class="links">Download: @template.console.proof(entry = page.line().entry().auditIndex())</p></section>
<section aria-labelledby="json"><h2 id="json">The entry itself</h2><pre>${page.json()}</pre></section>
`)
