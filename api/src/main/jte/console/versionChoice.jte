@import io.althing.console.action.VersionChoice
@param VersionChoice choice
<form autocomplete="off" autocapitalize="off" class="search narrow" action="/console/models/${choice.model().value()}/compare">
@for(String field : java.util.List.of("a", "b"))
!{var chosen = field.equals("a") ? choice.a() : choice.b();}
<label>${field.equals("a") ? "Version" : "and version"}
@if(choice.more())<input name="${field}" value="${chosen}" list="offered" required>
@else<select name="${field}">@for(String name : choice.offered())<option value="${name}" selected="${name.equals(chosen)}">${name}</option>@endfor</select>@endif</label>
@endfor
@if(choice.more())<datalist id="offered">@for(String name : choice.offered())<option>${name}</option>@endfor</datalist>@endif
<button>Compare</button></form>
