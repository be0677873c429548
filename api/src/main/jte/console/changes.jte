@param java.util.List<io.althing.page.FieldChange> changes
@param String before
@param String after
<table class="sides"><thead><tr><th scope="col">Field</th><th scope="col">${before}</th><th scope="col">${after}</th></tr></thead><tbody>
@for(var change : changes)<tr><th scope="row">${change.field()}</th><td>@if(change.before().isEmpty())–@else<del>${change.before()}</del>@endif</td><td>@if(change.after().isEmpty())–@else<ins>${change.after()}</ins>@endif</td></tr>@endfor
</tbody></table>
