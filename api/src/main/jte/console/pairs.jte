@param java.util.Map<String, String> all
@param String asked = ""
!{var pairs = io.althing.console.layout.Pairs.of(all, asked);}@for(String pair : pairs.shown())<span class="pair${pair.length() <= 32 ? " short" : ""}">${pair}</span> @endfor@if(pairs.more() > 0)<small>and ${pairs.more()} more</small>@endif