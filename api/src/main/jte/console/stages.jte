@param io.althing.catalog.Stages stages
<span class="state">${stages.overall().toString()}</span>
@for(var region : stages.regions().entrySet())<div class="note">${region.getKey().value()}: ${region.getValue().toString()}</div>@endfor
