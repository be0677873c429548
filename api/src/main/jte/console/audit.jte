@import io.althing.console.audit.AuditPage
@param AuditPage page
@template.console.layout(layout = page.layout(), content = @`
<div class="heading"><h1>Audit log</h1><a class="button" href="/console/served">What was served at a time</a></div>
<form autocomplete="off" autocapitalize="off" class="search" role="search" action="/console/audit">
@for(String field : page.fields())
<label>${field} <input name="${field}" value="${page.search().text(field)}" list="${page.offered(field).isEmpty() ? null : field + "s"}"></label>
@if(!page.offered(field).isEmpty())<datalist id="${field}s">@for(String value : page.offered(field))<option value="${value}"></option>@endfor</datalist>@endif
@endfor
@template.console.field(label = "up to (UTC)", name = "until", example = "14:27:40", search = page.search())
<button>Search</button></form>
@template.console.formerNames(names = page.former(), then = "Its entries from then are included.")
@if(!page.search().text("action").isEmpty())<p class="note">An action is the command that was sent, and several commands can have the same effect: MLflow's clients register a version with add-version. To find every entry with an effect, search by event, such as version-registered.</p>@endif
<section>@if(page.entries().isEmpty() && page.next().isPresent())<p class="empty">None among the entries searched so far.</p>
@elseif(page.entries().isEmpty() && page.search().from().isPresent())<p class="empty">No older entry matches.</p>
@elseif(page.entries().isEmpty() && !page.search().wanted().isEmpty())<p class="empty">No entry matches.@if(page.typed()) Each field takes a whole name, not a part of it.@endif@if(!page.search().text("actor").isEmpty()) Give an actor's name with its capitals: the pages of rollouts show people in lower case.@endif</p>@else
@template.console.count(shown = page.entries().size(), one = "entry", many = "entries", whole = page.next().isEmpty() && page.search().from().isEmpty(), total = page.total())
@template.console.story(entries = page.entries())@endif
@if(page.next().isPresent())<p><a href="${page.next().get()}">Older entries</a></p>@endif</section>
`)
