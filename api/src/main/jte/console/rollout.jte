@import io.althing.console.rollout.RolloutPage
@import io.althing.page.People
@import io.althing.page.Words
@import io.althing.registry.RollbackVote
@param RolloutPage page
!{var rollout = page.journey().rollout();}
!{var leaves = rollout.state() == io.althing.registry.Rollout.State.ROLLING_BACK;}
@template.console.layout(layout = page.layout(), subject = rollout.model() + " " + rollout.version(), content = @`
<h1><a href="/console/models/${rollout.model().value()}">${rollout.model().value()}</a> <a href="/console/models/${rollout.model().value()}/versions/${rollout.version().value()}">${rollout.version().value()}</a> <span class="state">${page.journey().label()}</span>@if(page.journey().title().isPresent()) <small>${page.journey().title().get()}</small>@endif</h1>
<div>@if(page.rollback().isPresent())<p class="lead rolled-back">${page.rollback().get().words()}.</p>
<p class="note">${rollout.state() == io.althing.registry.Rollout.State.SUCCEEDED ? "Before that, the rollout had" : "Rollout"} ${Words.of(rollout.state())}:  ${rollout.why()}</p>@else<p class="lead">${rollout.why()}</p>@endif</div>
@template.console.warnings(layout = page.layout())
<p>Requested by ${People.requester(rollout)} at @template.console.time(at = rollout.requestedAt())@if(rollout.commit().isPresent()) by commit <code>${rollout.commit().get().brief()}</code>@endif@if(!rollout.reason().isEmpty()): ${rollout.reason()}@endif.
@for(var approval : rollout.approvals()) Approved by ${People.approver(approval)}@if(!approval.comment().isEmpty()): ${approval.comment()}@endif.@endfor
</p>
@if(rollout.urgent() || rollout.urgencyAwaited().isPresent())!{var urgency = rollout.urgency().get();}<p class="doubtful" id="urgency">Urgent: ${People.of(urgency.requestedBy(), urgency.requesters())} ${urgency.granted() ? "asked" : "asks"} that all users get ${rollout.version().value()} at once: ${urgency.reason()}.
@for(var approval : urgency.approvals()) Approved by ${People.approver(approval)}.@endfor</p>@endif
<p class="links"><a href="/console/rollouts/${rollout.id().value()}/postmortem">Postmortem</a>
@if(page.difference().isPresent())<a href="/console/models/${rollout.model().value()}/compare?a=${page.difference().get().before().value()}&amp;b=${rollout.version().value()}">Compare with the version before</a>@endif
<a href="/console/policies/compare?a=0&amp;b=${rollout.policySet()}">Policy set ${rollout.policySet()}</a> <a href="/console/audit?rollout=${rollout.id().value()}">Audit entries with its id</a> <a href="/console/audit?model=${rollout.model().value()}">The model's audit entries</a></p>
<div class="actions">
@template.console.rolloutButtons(page = page)
@if(page.recall().isEmpty())<p class="note">@if(page.fate().isPresent())<a href="${page.fate().get().address()}">${page.fate().get().words()}</a>.@else Its version was renamed or deleted.@endif</p>
@elseif(!page.recall().get().allowed())
@elseif(page.reach() == RolloutPage.Reach.SERVED)<button type="button" class="stop" data-post="/v1/models/${rollout.model().value()}/rollback" data-field="reason" data-required data-body="${page.recall().get().body(rollout.version())}" data-what="${leaves ? page.recall().get().words(rollout.version()) : page.recall().get().wordsElsewhere(rollout.version())}" data-offers="${page.recall().get().offers(rollout.version())}">Emergency rollback</button>
@elseif(page.reach() == RolloutPage.Reach.MAY_RETURN && page.recall().get().regions().isEmpty())<button type="button" data-post="/v1/models/${rollout.model().value()}/rollback" data-field="reason" data-required data-body="${page.recall().get().body(rollout.version())}" data-what="${page.recall().get().quarantineWords(rollout.version())}">Quarantine</button>@endif
</div>
@if(!page.exits().isEmpty())<details id="one-region"><summary>Take one region out</summary>
@template.console.regionButtons(model = rollout.model().value(), buttons = page.exits())</details>@endif
@if(!leaves && page.recall().isPresent() && !page.recall().get().served().contains(rollout.version()))<p class="note">No region is to serve ${rollout.version().value()} now.@if(!page.recall().get().stopped()) To roll back what is served (${page.recall().get().servedNames()}), open <a href="/console/models/${rollout.model().value()}">the model's page</a>.@endif</p>@endif
@for(String words : page.whoMay())<p class="note">${words}</p>@endfor
@if(!page.whoMay().isEmpty())<p class="note">To act with another token, sign in with it. A cluster of <code>althing up</code> has one for each role in its <code>tokens.json</code>.</p>@endif
<section aria-labelledby="regions"><h2 id="regions">Regions</h2>@template.console.journey(journey = page.journey())
@if(!page.shares().isEmpty())
<h3>Share of the traffic that ${rollout.version().value()} had</h3>
<div class="figures">
@for(var share : page.shares())<figure><figcaption>${share.region()}</figcaption>$unsafe{share.chart()}</figure>@endfor
</div>
@endif
</section>
@if(!page.figures().isEmpty())
<section aria-labelledby="analyses"><h2 id="analyses">Analyses</h2>
<p class="note">A region rolls back by itself when its evidence of harm crosses the dashed bound.</p>
<details id="reading"><summary>How to read the figures</summary><p class="note"> The difference compares the versions check by check, so that a change of the weight cannot distort it; it may therefore differ from that of the two totals. It is an average, so it hardly shows harm that began late. A quantile's difference is of the present step alone, while its values and counts are of the whole rollout. Below it is an approximate 95 % range, which allows for repeated checks. Verdicts use another test, so a step can pass while the range still exceeds its margin.</p></details>
<div class="figures">
@for(var figures : page.figures())
<article><h3>${figures.region()} <small>${figures.verdict()}</small></h3><p class="waits">${figures.reason()}</p>
@for(String signal : figures.signals())<p class="doubtful">A hint, not proof; ${signal}</p>@endfor
@if(!figures.metrics().isEmpty())<div class="wide"><table><thead><tr><th scope="col">Metric</th><th scope="col">Canary</th><th scope="col">Stable</th><th scope="col">Difference</th></tr></thead><tbody>
@for(var metric : figures.metrics())
<tr><td>@template.console.metricName(name = metric.name())@if(!metric.decides()) <small>shown only</small>@endif</td><td class="number">${metric.canary().rate()} <div><small>${metric.canary().of()} of ${metric.canary().all()}</small></div></td><td class="number">${metric.stable().rate()} <div><small>${metric.stable().of()} of ${metric.stable().all()}</small></div></td><td class="number">${metric.difference()} <div><small>${metric.range()}</small></div></td></tr>
@endfor
</tbody></table></div>@endif
@if(!figures.chart().isEmpty())<figure>$unsafe{figures.chart()}<figcaption>Evidence of harm at each check: a harmless version would show as much at most this often</figcaption></figure>@endif
</article>
@endfor
</div></section>
@endif
@for(var ballot : page.ballots())
<section id="vote-${ballot.vote().id().value()}"><h2>Rollback vote <span class="state">${Words.of(ballot.vote().result())}</span></h2>
<p>Opened by ${ballot.vote().openedBy()} at @template.console.time(at = ballot.vote().openedAt()).
@if(ballot.vote().counts().isPresent()) ${ballot.vote().counts().get().rollback()} for rollback, ${ballot.vote().counts().get().keep()} against, ${ballot.vote().counts().get().abstain()} abstain, ${ballot.vote().counts().get().silent()} did not vote. Result: ${ballot.vote().counts().get().rule()}.@if(ballot.vote().result() == RollbackVote.Result.ROLLBACK && ballot.vote().counts().get().rollback() < ballot.vote().counts().get().needed()) That decides without further votes.@endif@endif</p>
<div class="wide"><table class="stacked"><thead><tr><th scope="col">Region</th><th scope="col">Vote</th><th scope="col">By what</th></tr></thead><tbody>
@for(var vote : ballot.votes())<tr><td class="number">${vote.region().value()}</td><td>${Words.of(vote.choice())}</td><td>${vote.basis()}</td></tr>@endfor
</tbody></table></div>
<div class="links">@for(long entry : ballot.entries())<a href="/console/audit/${entry}">entry ${entry}</a> @endfor</div></section>
@endfor
@if(page.difference().isPresent())
<section aria-labelledby="difference"><h2 id="difference">What is different in ${rollout.version().value()}</h2>
@if(page.replaced().size() > 1)<p class="doubtful">Its regions had different versions before, and the table shows one of them.</p>
<p class="links">@for(var before : page.replaced())<a href="/console/models/${rollout.model().value()}/compare?a=${before.version().value()}&amp;b=${rollout.version().value()}">Compare with ${before.version().value()} (${before.regions()})</a> @endfor</p>@endif
@template.console.difference(difference = page.difference().get(), version = rollout.version().value())</section>
@elseif(!page.replaced().isEmpty())
<p class="note">It followed @for(var before : page.replaced())<a href="/console/models/${rollout.model().value()}/versions/${before.version().value()}">${before.version().value()}</a> (${before.regions()}) @endfor and cannot be compared here, because of a later rename or deletion.</p>
@endif
<section aria-labelledby="story"><h2 id="story">What happened</h2>@template.console.story(entries = page.story())</section>
`)
