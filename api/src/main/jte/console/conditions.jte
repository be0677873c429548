@param io.althing.console.Search search
@if(search.looksLikeSql())<p class="doubtful">Quotes, blanks, "and", prefixes and signs such as ≥ or : count as parts of a name or value. Write conditions like <code>team=risk, tier&gt;=1</code>.</p>@endif
