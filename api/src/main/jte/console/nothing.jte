@import io.althing.console.layout.Nothing
@param Nothing page
@template.console.layout(layout = page.layout(), content = @`
<h1>There is nothing here</h1>
<p>@if(page.fate().isPresent())<a href="${page.fate().get().address()}">${page.fate().get().words()}</a>.@elseif(page.fault().isEmpty())It may have been renamed or deleted, or only another region's node knows it so far.@else The address is wrong: ${page.fault()}.@endif <a href="/">Back to the overview</a></p>
`)
