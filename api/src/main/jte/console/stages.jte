@param io.althing.catalog.VersionEntry entry
!{var stages = entry.stages();}
<span class="state">${stages.overall().toString()}</span>
@if(entry.inMlflowProduction())<div class="note">MLflow: Production</div>@endif
@for(var region : stages.regions().entrySet())<div class="note">${region.getKey().value()}: ${region.getValue().toString()}</div>@endfor
