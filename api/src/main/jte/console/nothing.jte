@import io.althing.console.PageLayout
@param PageLayout layout
@template.console.layout(layout = layout, content = @`
<h1>There is nothing here</h1><p>It may be another region's node that knows it, or it never was. <a href="/">Back to the overview</a></p>
`)
