@import io.althing.console.layout.Total
@import java.util.Optional
@param int shown
@param String one
@param String many
@param boolean whole
@param Optional<Total> total = java.util.Optional.empty()
@param String counting = ""
<p class="note" id="count">@if(!whole && total.isPresent())${shown} of ${total.get().words()} ${many}@else${shown} ${shown == 1 ? one : many}@if(!whole) on this page@if(!counting.isEmpty()). <a href="${counting}">Count all</a>@endif@endif@endif</p>
