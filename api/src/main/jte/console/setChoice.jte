@param long active
@param long a
@param long b
<form autocomplete="off" class="search narrow" action="/console/policies/compare">
<label>Set <input type="number" name="a" min="0" max="${active}" value="${a}" required></label>
<label>and set <input type="number" name="b" min="0" max="${active}" value="${b}" required></label>
<button>Compare</button></form>
