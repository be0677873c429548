@import io.althing.console.layout.Search
@param String label
@param String name
@param java.util.List<String> choices
@param Search search
<label>${label} <select name="${name}"><option value="">any</option>
@for(String choice : choices)<option value="${choice}" selected="${choice.equals(search.text(name))}">${choice}</option>@endfor
@if(!search.text(name).isEmpty() && !choices.contains(search.text(name)))<option selected>${search.text(name)}</option>@endif
</select></label>
