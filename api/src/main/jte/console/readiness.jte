@param io.althing.registry.ModelVersion version
!{var lack = io.althing.console.ModelPage.lack(version);}
@if(version.quarantine().isPresent())<span class="bad">quarantined</span><div class="note">${version.quarantine().get()}</div>@elseif(lack.isPresent())<span>without ${lack.get()}</span><div class="note">cannot be rolled out</div>@elseif(version.ready())<span class="good">ready</span>@else<span class="doubtful">not in enough regions yet</span>@endif
