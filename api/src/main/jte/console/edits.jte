@param String address
@param io.althing.console.layout.PageLayout layout
@if(layout.registers())<div class="edits">@for(var act : io.althing.console.model.EditPage.Act.values())<a class="button" href="${address}/${io.althing.page.Words.of(act)}">${act.label()}</a>@endfor</div>@endif
