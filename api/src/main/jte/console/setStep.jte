@import io.althing.console.policy.PolicySetsPage
@param PolicySetsPage.Step step
@param long active
@param boolean texts
<section><h2><a href="/console/policies/compare?b=${step.to()}">Set ${step.to()}</a>@if(step.to() == active) <span class="state">active</span>@endif</h2>
@if(step.activated().isPresent())<p>Agreed at @template.console.time(at = step.activated().get().time()), <a href="/console/audit/${step.activated().get().auditIndex()}">entry ${step.activated().get().auditIndex()}</a>.</p>@endif
@if(step.files().isEmpty())<p class="empty">Its policies are those of set ${step.from()}.</p>@endif
@for(var file : step.files())
<article class="change"><h3>${file.of()}@if(file.before().isEmpty()) <small>no file in set ${step.from()}</small>@elseif(file.after().isEmpty()) <small>no file in set ${step.to()}</small>@endif</h3>
@if(file.proposal().isPresent())
!{var proposal = file.proposal().get();}
<p class="note">@if(step.to() == step.from() + 1)Proposed@else The file of set ${step.to()} was proposed@endif by ${proposal.entry().who()}@if(proposal.commit().isPresent()) from commit <code>${proposal.commit().get().brief()}</code>@endif at @template.console.time(at = proposal.entry().time()), <a href="/console/audit/${proposal.entry().auditIndex()}">entry ${proposal.entry().auditIndex()}</a>.@if(step.to() != step.from() + 1) The differences may come from other proposals: <a href="/console/policies/history?from=${Math.max(step.from(), step.to())}">the history</a> names each.@elseif(!proposal.earlier().isEmpty()) It replaced proposals whose changes it may have:@for(var earlier : proposal.earlier()) <a href="/console/audit/${earlier.auditIndex()}">entry ${earlier.auditIndex()}</a> by ${earlier.who()}.@endfor@endif</p>
@endif
@if(step.from() == 0 && !file.changes().isEmpty())<details id="built-in-${step.to()}-${step.files().indexOf(file)}"><summary>What differs from set 0, by which a cluster goes until it has agreed on files</summary>@template.console.changes(changes = file.changes(), before = "Set 0", after = "Set " + step.to())</details>
@elseif(!file.changes().isEmpty())@template.console.changes(changes = file.changes(), before = "Set " + step.from(), after = "Set " + step.to())
@elseif(file.before().isPresent() && file.after().isPresent())<p class="empty">No value differs.</p>@endif
@if(texts && file.proposal().isPresent())<p class="note">The file of set ${step.to()}:</p><pre>${file.proposal().get().text()}</pre>@endif
</article>
@endfor
</section>
