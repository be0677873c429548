@param io.althing.console.layout.PageLayout layout
<div id="silent-agents">@for(String advice : layout.silentAgents())<p class="doubtful">${advice}</p>@endfor</div>
