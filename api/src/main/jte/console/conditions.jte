@param io.althing.console.Search search
@if(search.looksLikeSql())<p class="doubtful">Quotes, blanks, "and" and prefixes count as parts of a name or value. Write conditions like <code>team=risk, tier&gt;=1</code>.</p>@endif
