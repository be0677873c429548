@param io.althing.console.layout.Search search
@param String usual
@param java.util.List<String> metrics = java.util.List.of()
!{var chosen = search.text("sort").isEmpty() ? usual : search.text("sort");}
<label>Order <select name="sort">
@for(var order : search.orders(metrics).entrySet())<option value="${order.getKey()}" selected="${order.getKey().equals(chosen)}">${order.getValue()}</option>@endfor
</select></label>
