@import io.althing.console.rollout.PostmortemPage
@import io.althing.page.People
@import io.althing.page.Words
@import java.time.Duration
@param PostmortemPage page
!{var known = page.known();}
!{var rollout = known.rollout();}
@template.console.layout(layout = page.layout(), subject = rollout.model() + " " + rollout.version(), content = @`
<h1>Postmortem: <a href="/console/rollouts/${rollout.id().value()}">${rollout.model().value()} ${rollout.version().value()}</a> <span class="state">${page.label()}</span></h1>
@if(known.rollback().isPresent())<p class="lead rolled-back">${known.rollback().get()}.</p>@endif
@for(String sentence : known.summary())<p>${sentence}.</p>@endfor
<p class="note">As Markdown: <code>althing rollout postmortem ${rollout.id().value()}</code></p>
<section aria-labelledby="better"><h2 id="better">What could be better</h2>
@if(known.suggestions().isEmpty())<p class="empty">Nothing that was recorded suggests a change to the policies.</p>@else
<ul>@for(var suggestion : known.suggestions())<li>${suggestion.fact()}. <b>${suggestion.advice()}.</b></li>@endfor</ul>@endif</section>
<section aria-labelledby="who"><h2 id="who">Who</h2>
<ul><li>Requested by ${People.requester(rollout)}</li>
@for(var approval : rollout.approvals())<li>Approved by ${People.approver(approval)}@if(!approval.comment().isEmpty()): ${approval.comment()}@endif</li>@endfor
@if(known.decidedBy().isPresent())<li>Decided by ${known.decidedBy().get()}</li>@endif</ul></section>
<section aria-labelledby="regions"><h2 id="regions">Regions</h2>
<div class="wide"><table class="facts stacked"><thead><tr><th scope="col">Region</th><th scope="col">Outcome</th><th scope="col">Users, at least</th><th scope="col">Users had it for</th><th scope="col">Highest share</th><th scope="col">Vote</th><th scope="col">Why</th></tr></thead><tbody>
@for(var part : known.regions())
<tr><td class="number">${part.region().value()}</td><td data-label="Outcome">${part.outcome()}</td><td class="number" data-label="Users, at least">${part.users() == 0 ? "–" : Long.toString(part.users())}</td><td class="number" data-label="Users had it for">${part.exposure().map(e -> Words.duration(Duration.ofSeconds(e.seconds()))).orElse("–")}</td><td class="number" data-label="Highest share">${part.exposure().map(e -> Words.share(e.highestWeightBasisPoints())).orElse("–")}</td><td data-label="Vote">${part.voted()}</td><td data-label="Why">${part.why()}</td></tr>
@endfor
</tbody></table></div></section>
@if(known.regions().stream().anyMatch(part -> !part.rates().isEmpty()))
<section aria-labelledby="evidence"><h2 id="evidence">Evidence</h2>
<p class="note">Users whom each version failed, by each region's vote or the last step that it passed. Totals over steps of different weights can mislead; the verdict compares check by check.</p>
<div class="wide"><table class="stacked"><thead><tr><th scope="col">Region</th><th scope="col">Metric</th><th scope="col">${rollout.version().value()} failed</th><th scope="col">The version before failed</th></tr></thead><tbody>
@for(var part : known.regions())@for(var metric : part.rates())
<tr><td class="number">${part.region().value()}</td><td data-label="Metric">${metric.name()}</td><td class="number" data-label="${rollout.version().value()} failed">${Words.rate(metric.canary().harmful(), metric.canary().trials())} <small>of ${metric.canary().trials()}</small></td><td class="number" data-label="The version before failed">${Words.rate(metric.stable().harmful(), metric.stable().trials())} <small>of ${metric.stable().trials()}</small></td></tr>
@endfor@endfor
</tbody></table></div></section>
@endif
@if(known.difference().isPresent())
<section aria-labelledby="difference"><h2 id="difference">What is different in ${rollout.version().value()}</h2>@template.console.difference(difference = known.difference().get(), version = rollout.version().value())
<p class="links"><a href="/console/models/${rollout.model().value()}/compare?a=${known.difference().get().before().value()}&amp;b=${rollout.version().value()}">Compare with the version before</a></p></section>
@endif
<section aria-labelledby="story"><h2 id="story">What happened</h2>@template.console.story(entries = page.story())</section>
`)
