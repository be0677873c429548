@import io.althing.console.action.RegionButton
@import java.util.List
@param String model
@param List<RegionButton> buttons
<div class="actions">@for(var button : buttons)<button type="button" class="stop" data-post="/v1/models/${model}/${button.verb()}" data-field="reason" data-required data-body="${button.body()}" data-what="${button.words()}" data-offers="${button.offers()}">${button.name()}</button>@endfor</div>
