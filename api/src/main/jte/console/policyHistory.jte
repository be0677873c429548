@import io.althing.console.policy.PolicySetsPage
@param PolicySetsPage page
@template.console.layout(layout = page.layout(), content = @`
<h1>History of <a href="/console/policies">policies</a></h1>
@if(page.active() == 0)<p class="empty">The regions have not agreed on a policy set yet.</p>@else
@template.console.setChoice(active = page.active(), a = page.active() - 1, b = page.active())@endif
@if(!page.fault().isEmpty())<p class="band" role="alert">${page.fault()}</p>@endif
@for(var step : page.steps())@template.console.setStep(step = step, active = page.active(), texts = false)@endfor
@if(page.next().isPresent())<p><a href="${page.next().get()}">Older sets</a></p>@endif
`)
