@param io.althing.catalog.VersionEntry entry
!{var version = entry.version();}
!{var lack = io.althing.console.model.ModelPage.lack(version);}
!{var copying = io.althing.console.model.ModelPage.copying(version);}
@if(entry.quarantine().isPresent())<span class="bad">quarantined</span><div class="note">${entry.quarantine().get()}</div>@elseif(lack.isPresent())<span>without ${lack.get()}</span><div class="note">cannot be rolled out</div>@elseif(version.ready())<span class="good">ready</span>@elseif(copying)<span>being copied to the regions</span>@else<span class="doubtful">not in enough regions</span>@endif
@if(lack.isEmpty() && !version.ready() && !copying)<div class="note">${io.althing.console.model.ModelPage.PENDING}</div>@endif
