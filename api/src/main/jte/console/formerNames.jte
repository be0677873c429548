@param java.util.List<io.althing.history.Names.Former> names
@param String then
@if(!names.isEmpty())<p class="note" id="former-names">@for(var name : names)It was named <a href="/console/audit/${name.last()}">${name.model().value()}${name.version().map(version -> " " + version).orElse("")}</a> until @template.console.time(at = name.until()). @endfor${then}</p>@endif
