@param int shown
@param String one
@param String many
@param boolean whole
<p class="note" id="count">${shown} ${shown == 1 ? one : many}@if(!whole) on this page@endif</p>
