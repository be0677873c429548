@import io.althing.history.Difference
@param Difference difference
@param String version
@if(difference.changes().isEmpty())<p class="empty">Nothing that was registered with it.</p>@else
<div class="wide"><table class="facts stacked"><thead><tr><th scope="col">Field</th><th scope="col">${difference.before().value()}</th><th scope="col">${version}</th></tr></thead><tbody>
@for(var change : difference.changes())<tr><td>${change.field()}</td><td class="description" data-label="${difference.before().value()}">${change.before().isEmpty() ? "–" : change.before()}</td><td class="description" data-label="${version}">${change.after().isEmpty() ? "–" : change.after()}</td></tr>@endfor
</tbody></table></div>@endif
