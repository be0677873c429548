@import io.althing.console.Overview
@param Overview page
@template.console.layout(layout = page.layout(), content = @`
<div class="heading"><h1>Overview</h1>@if(page.layout().has(io.althing.registry.values.Actor.Role.OPERATOR))<a class="button" href="/console/freeze">Freeze rollouts</a>@endif</div>
@if(!page.needs().isEmpty())
<section class="needs" aria-labelledby="needs"><h2 id="needs">Needs a person</h2>
!{int unfolded = Math.min(Overview.NEEDS, page.needs().size());}
@template.console.needs(layout = page.layout(), needs = page.needs().subList(0, unfolded), linked = true)
@if(unfolded < page.needs().size())<details id="more-needs"><summary>and ${page.needs().size() - unfolded} more</summary>
@template.console.needs(layout = page.layout(), needs = page.needs().subList(unfolded, page.needs().size()), linked = true)</details>@endif</section>
@endif
@if(!page.rollbacks().isEmpty())
<section class="rollbacks" aria-labelledby="rollbacks"><div class="heading"><h2 id="rollbacks">Recent rollbacks</h2><span class="links"><a href="/console/rollouts?state=rolled+back">All rollbacks</a></span></div>
@for(var report : page.rollbacks())!{var rollout = report.rollout();}
<article><h3><a href="/console/rollouts/${rollout.id().value()}">${rollout.model().value()} ${rollout.version().value()}</a> <small>@template.console.time(at = report.at())</small>
<span class="links"><a href="/console/rollouts/${rollout.id().value()}/postmortem">Postmortem</a></span></h3>
<p>${report.words()}.</p></article>
@endfor
</section>
@endif
@if(!page.freezes().isEmpty())
<section aria-labelledby="freezes"><h2 id="freezes">Freezes</h2>
@for(var frozen : page.freezes())!{var freeze = frozen.freeze();}
<p>Rollouts of ${freeze.scope()}${freeze.except().isEmpty() ? "" : ","} are frozen until @template.console.time(at = freeze.until()), by ${freeze.by()}: ${freeze.reason()}</p>
@if(page.layout().lifts(freeze))<div class="actions"><button type="button" data-post="/v1/freezes/${freeze.id().value()}/lift" data-field="reason" data-body="{}" data-what="This ends the freeze of ${freeze.scope()}. Rollouts go on by their policies, unless another freeze holds them. Some may give their version to all users at once.${frozen.waivers()} First abort those that should not. This freeze is by ${freeze.by()}: ${freeze.reason()}">Lift the freeze</button></div>
@else<p class="note">Lifting it needs the role operator for all its models and regions.</p>@endif
@endfor
</section>
@endif
<section aria-labelledby="lanes"><h2 id="lanes">Regions</h2>
@if(!page.models())
<p class="empty">No model yet. <a href="/console/new-model">Create one</a>, or run <code>althing model create NAME</code></p>
@endif
<div class="lanes">
@for(var lane : page.lanes())
<article class="lane"><h3>${lane.region()}@if(lane.leads()) <small>leads</small>@endif</h3>
@if(!lane.health().isEmpty())<p class="doubtful">@template.console.sentence(words = lane.health())</p>@endif
@if(!lane.agents().isEmpty())<p>Agents: ${lane.agents()}</p>@endif
@if(lane.serving().isEmpty())<p class="empty">serves nothing</p>@endif
@for(var serving : lane.shown())
<div class="serving">
<a href="/console/models/${serving.model()}">${serving.model()}</a>
<span class="split">@if(serving.lingering().isEmpty())<span class="stable">${serving.stable()}</span>@else<span class="stable lingering">users may still get ${serving.lingering()}</span>@endif
@if(!serving.canary().isEmpty())<span class="canary">${serving.canary()}</span>@endif</span>
@if(!serving.canary().isEmpty())<meter min="0" max="10000" value="${serving.share()}" aria-label="${serving.canary()} in ${lane.region()}"></meter>@endif
@if(!serving.trouble().isEmpty())<span class="doubtful">@if(!serving.lingering().isEmpty())It is to serve ${serving.stable()}: @endif@template.console.sentence(words = serving.trouble())@if(!serving.lingering().isEmpty()). ${serving.nextStep()}.@endif</span>@endif
</div>
@endfor
@if(!lane.rest().isEmpty())<p><a href="/console/models?region=${lane.region()}">${lane.rest()}</a></p>@endif
</article>
@endfor
</div></section>
@for(var card : page.cards())!{var journey = card.journey();}
<section class="rollout">
<h2><a href="/console/rollouts/${journey.rollout().id().value()}">${journey.rollout().model().value()} ${journey.rollout().version().value()}</a> <span class="state">${journey.label()}</span></h2>
@template.console.journey(journey = journey)
<div class="actions">@template.console.rolloutButtons(page = card)</div>
</section>
@endfor
@if(page.cards().size() < page.rollouts().size())<p><a href="/console/rollouts?state=under+way">All ${page.rollouts().size()} rollouts under way</a></p>@endif
<section aria-labelledby="latest"><h2 id="latest">What happened last</h2>
@template.console.story(entries = page.latest())
</section>
`)
