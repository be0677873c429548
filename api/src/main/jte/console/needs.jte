@import io.althing.answer.Need
@param io.althing.console.layout.PageLayout layout
@param java.util.List<Need> needs
@param boolean linked = false
<ul>@for(var need : needs)<li>@if(linked)<a href="${need.link()}">@template.console.sentence(words = need.words())</a>@else@template.console.sentence(words = need.words())@endif
@if(need.alarm().filter(layout::accepts).isPresent())!{var alarm = need.alarm().get();}<button type="button" data-post="/v1/models/${alarm.model().value()}/alarms/accept" data-field="reason" data-required data-body='{"regions":["${alarm.region().value()}"],"metric":"${alarm.metric().word()}"}' data-subject="${alarm.model().value()} ${alarm.version().value()}" data-what="This ends the ${alarm.metric().word()} alarm in ${alarm.region().value()}, and the region learns anew what is normal. If ${alarm.version().value()} itself is at fault, roll it back instead.">Accept as normal</button>@endif</li>@endfor</ul>
