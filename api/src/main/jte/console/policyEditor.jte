@import io.althing.console.Assets
@import io.althing.console.policy.PolicyEditor
@param PolicyEditor page
!{var region = page.region().map(own -> own.value()).orElse("");}
@template.console.layout(layout = page.layout(), content = @`
<h1><a href="/console/policies">Policy</a> of ${region.isEmpty() ? "all regions" : region}</h1>
@if(!region.isEmpty())<p>Only the agent of ${region} can propose this policy: it signs the file that <code>policy</code> in its <code>agent.json</code> names. Check your change here, download it, and save it as that file@if(page.commit().isPresent()) by a commit to the repository that has <code>${page.commit().get().brief()}</code>@endif. The agent then proposes it.</p>
@elseif(!page.proposes())<p>Proposing the global policy needs the role admin, with a token that is not limited. You can check a change here, and download it for an administrator.</p>
@elseif(page.commit().isPresent())<p class="doubtful">This file comes from commit <code>${page.commit().get().brief()}</code>. If <code>althing policy watch</code> follows that repository, it replaces a proposal from here when it restarts or the repository's file changes. To keep your change, download it and commit it.</p>
@else<p>The regions vote on what you propose. If <code>althing policy watch</code> follows a copy of this file, change that too; otherwise it replaces your proposal when it restarts.</p>@endif
@for(String fault : page.faultyFiles())<p class="doubtful">This editor begins with the last text that was proposed, since ${fault}. Paste that file here first, or saving over it loses its changes.</p>@endfor
<p class="doubtful" id="kept" hidden>This is an earlier edit that this tab has kept, not the text that was proposed last. Its changes may have been taken back since. "Discard my changes" shows the proposed text.</p>
<form id="policy" class="form editor" autocomplete="off" data-region="${region}" data-digest="${page.digest()}" data-name="${page.fileName()}" data-proposes="${page.proposes()}">
<section><label>${page.fileName()} <textarea name="text" rows="26" spellcheck="false" autocapitalize="off">
${page.text()}</textarea></label>
<p class="bad" role="alert"></p>
<div class="actions">@if(region.isEmpty())<button class="go" disabled="${!page.proposes()}">Propose</button>@endif
<button type="button" id="download" class="${region.isEmpty() ? null : "go"}">Download</button><button type="button" id="discard">Discard my changes</button></div></section>
<section aria-labelledby="verdict"><h2 id="verdict" aria-live="polite">Checking</h2><ul id="findings"></ul>
<table class="sides" id="changes" hidden><thead><tr><th scope="col">Field</th><th scope="col">Active</th><th scope="col">Yours</th></tr></thead><tbody></tbody></table></section></form>
<script type="module" src="${Assets.address("forms.js")}"></script>
`)
