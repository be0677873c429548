@import io.althing.console.model.Relative
@import java.util.List
@param String title
@param List<List<Relative>> columns
@param String none
@param boolean compared
!{var kinds = columns.stream().flatMap(List::stream).map(Relative::kind).distinct().toList();}
<tbody><tr><th scope="rowgroup" colspan="${columns.size() + 1}">${title}</th></tr>
@if(kinds.isEmpty())<tr><td class="empty" colspan="${columns.size() + 1}">${none}</td></tr>@endif
@for(String kind : kinds)
!{var cells = columns.stream().map(all -> all.stream().filter(one -> one.kind().equals(kind)).toList()).toList();}
!{var differs = compared && !cells.getFirst().equals(cells.getLast());}
<tr class="${differs ? "differs" : null}"><th scope="row">${kind}@if(differs) <small>differs</small>@endif</th>
@for(var cell : cells)<td class="relatives">@if(cell.isEmpty())–@endif
@for(var one : cell)@if(one.address().isPresent())<a href="${one.address().get()}">${one.words()}</a> @else${one.words()}@endif@endfor</td>@endfor</tr>
@endfor
</tbody>
