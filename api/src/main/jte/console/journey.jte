@import io.althing.console.rollout.Journey
@import io.althing.page.Words
@param Journey journey
@if(journey.parts().isEmpty())<p class="empty">${journey.rollout().why()}</p>@endif
@for(var part : journey.parts())
<div class="journey">
<h3>${part.region().value()} <small>${part.phase()}@if(part.share() > 0) · ${Words.share(part.share())}@endif</small></h3>
<ol class="steps">@for(var step : part.steps())<li class="${step.state()}" aria-current="${step.state().equals("now") ? "step" : null}">${step.words()}@if(!step.pause().isEmpty())<small>${step.pause()}</small>@endif</li>@endfor</ol>
@if(!part.waits().isEmpty())<p class="waits">@template.console.sentence(words = journey.waits(part))</p>@endif
</div>
@endfor
