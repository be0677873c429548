@param io.althing.console.layout.Nothing page
@template.console.layout(layout = page.layout(), content = @`
<h1>This page needs old audit entries</h1>
<p class="bad">${page.fault()}</p>
<p>Another region's console may be able to read them.</p>
`)
