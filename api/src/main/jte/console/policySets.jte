@import io.althing.console.policy.PolicySetsPage
@param PolicySetsPage page
!{var shown = page.steps().stream().findFirst();}
@template.console.layout(layout = page.layout(), content = @`
<h1>Policy sets${shown.map(step -> " " + step.from() + " and " + step.to()).orElse("")}</h1>
<p class="links"><a href="/console/policies/history">History of all sets</a></p>
@template.console.setChoice(active = page.active(), a = shown.map(step -> step.from()).orElse(Math.max(0, page.active() - 1)), b = shown.map(step -> step.to()).orElse(page.active()))
@if(!page.fault().isEmpty())<p class="band" role="alert">${page.fault()}</p>@endif
@if(shown.isPresent())@template.console.setStep(step = shown.get(), active = page.active(), texts = true)@endif
`)
