@param io.althing.console.rollout.RolloutPage page
@for(var action : page.actions())@if(action.allowed())
<button type="button" class="${action.style()}" data-post="${action.path()}" data-field="${action.field()}" data-body="${action.body()}" data-subject="${page.subject(action)}" data-ends="${page.onStart()}" data-required="${page.needsReason(action)}" data-options="${page.options(action)}" data-losses="${action.path().endsWith("/abort") ? page.abortLosses() : null}" data-seen="${page.seen(action)}" data-what="${page.effect(action)}">${action.name()}</button>
@endif@endfor
