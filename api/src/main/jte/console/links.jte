@import io.althing.console.layout.StoryLine
@param java.util.List<StoryLine.Link> links
@if(!links.isEmpty())<div class="links">@for(var link : links)<a href="${link.address()}">${link.words()}</a> @endfor</div>@endif
