@param io.althing.console.layout.PageLayout layout
<span class="consoles">@for(var console : layout.consoles()) <a href="${console.address()}">${console.words()}</a>@endfor</span>
