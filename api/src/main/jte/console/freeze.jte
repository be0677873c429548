@import io.althing.console.Assets
@import io.althing.console.rollout.FreezePage
@param FreezePage page
@template.console.layout(layout = page.layout(), content = @`
<h1>Freeze rollouts</h1>
<p>A freeze holds up running rollouts and those requested later. Canaries keep their share and are still judged. Rollbacks work as always.</p>
@if(page.regions().isEmpty())<p>Beginning a freeze needs the role operator in its regions. Ask an operator, or an administrator for a token: <code>althing token issue YOU --role operator</code></p>@else
<section><form id="freeze" class="form" autocomplete="off" data-everywhere="${String.valueOf(page.everywhere())}">
<label>Until <input type="datetime-local" name="until" required aria-describedby="until-note"></label>
<p class="note" id="until-note"></p>
<label>Why <input name="reason" required aria-describedby="reason-note"></label>
<p class="note" id="reason-note">Shown with every rollout that waits, and kept in the audit log.</p>
<fieldset><legend>Regions@if(!page.everywhere()) in which your roles hold@endif</legend>
@for(String region : page.regions())<label><input type="checkbox" name="region" value="${region}" checked> ${region}</label>@endfor
</fieldset>
<label>Models <input name="models" value="${String.join(", ", page.models())}" placeholder="${page.models().isEmpty() ? "all models" : null}" required="${!page.models().isEmpty()}" autocapitalize="off" aria-describedby="models-note"></label>
<p class="note" id="models-note">Names, not titles from MLflow, with commas between them; fraud-* stands for all that begin so. @if(page.models().isEmpty())Leave it empty for all models.@else Your roles hold for ${String.join(", ", page.models())}.@endif</p>
<p class="bad" role="alert"></p>
<div class="actions"><button class="go">Freeze</button></div></form></section>
<script type="module" src="${Assets.address("forms.js")}"></script>
@endif
`)
