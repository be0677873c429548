@import io.althing.console.Overview
@import io.althing.page.Words
@param Overview page
@template.console.layout(layout = page.layout(), content = @`
<div class="heading"><h1>Overview</h1><a class="button" href="/console/freeze">Freeze rollouts</a></div>
@if(!page.needs().isEmpty())
<section class="needs" aria-labelledby="needs"><h2 id="needs">Needs a person</h2>
<ul>@for(var need : page.needs())<li><a href="${need.link()}">@template.console.sentence(words = need.words())</a></li>@endfor</ul></section>
@endif
@if(!page.freezes().isEmpty())
<section aria-labelledby="freezes"><h2 id="freezes">Freezes</h2>
@for(var frozen : page.freezes())!{var freeze = frozen.freeze();}
<p>Rollouts of ${freeze.scope()}${freeze.except().isEmpty() ? "" : ","} are frozen until @template.console.time(at = freeze.until()), by ${freeze.by()}: ${freeze.reason()}</p>
<div class="actions"><button type="button" data-post="/v1/freezes/${freeze.id().value()}/lift" data-field="reason" data-body="{}" data-what="This ends the freeze of ${freeze.scope()}. Rollouts go on by their policies, unless another freeze holds them. Some may give their version to all users at once.${frozen.waivers()} First abort those that should not. This freeze is by ${freeze.by()}: ${freeze.reason()}" disabled="${!page.layout().lifts(freeze)}">Lift the freeze</button></div>
@if(!page.layout().lifts(freeze))<p class="note">Lifting it needs the role operator for all its models and regions.</p>@endif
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
@for(var serving : lane.serving())
<div class="serving">
<a href="/console/models/${serving.model()}">${serving.model()}</a>
<span class="split"><span class="stable">${serving.stable()}</span>
@if(!serving.canary().isEmpty())<span class="canary">${serving.canary()}</span>@endif</span>
@if(!serving.canary().isEmpty())<meter min="0" max="10000" value="${serving.share()}" aria-label="${serving.canary()} in ${lane.region()}"></meter>@endif
@if(!serving.trouble().isEmpty())<span class="doubtful">@template.console.sentence(words = serving.trouble())</span>@endif
</div>
@endfor
</article>
@endfor
</div></section>
@for(var journey : page.rollouts())
<section class="rollout">
<h2><a href="/console/rollouts/${journey.rollout().id().value()}">${journey.rollout().model().value()} ${journey.rollout().version().value()}</a> <span class="state">${Words.of(journey.rollout().state())}</span></h2>
@template.console.journey(journey = journey)
</section>
@endfor
<section aria-labelledby="latest"><h2 id="latest">What happened last</h2>
@template.console.story(entries = page.latest())
</section>
`)
