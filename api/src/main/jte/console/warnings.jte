@param io.althing.console.layout.PageLayout layout
<div id="warnings">@if(!layout.needs().isEmpty())<section class="needs" aria-labelledby="needs"><h2 id="needs">Needs a person</h2>
@template.console.needs(layout = layout, needs = layout.needs())</section>@endif</div>
