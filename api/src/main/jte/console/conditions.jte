@param io.althing.console.layout.Search search
@param boolean found
@param boolean refused
<div>@if(!refused && search.needsHint(found))<p class="note">Conditions are taken literally: quotes, blanks, "and", "or", prefixes and signs such as ≥ or : are parts of a name or value. Write conditions like <code>team=risk, tier&gt;=1</code>, a comma within a value as <code>\,</code>, and a backslash as <code>\\</code>.</p>@endif</div>
