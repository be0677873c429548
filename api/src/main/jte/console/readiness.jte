@param io.althing.registry.ModelVersion version
@if(version.quarantine().isPresent())<span class="bad">quarantined</span><div class="note">${version.quarantine().get()}</div>@elseif(version.ready())<span class="good">ready</span>@else<span class="doubtful">not in enough regions yet</span>@endif
