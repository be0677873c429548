@import io.althing.console.Assets
@import io.althing.console.layout.PageLayout
@param PageLayout layout
@template.console.layout(layout = layout, content = @`
<h1>New model</h1>
@if(!layout.registers())<p>Creating a model needs the role operator. An administrator gives a token with it: <code>althing token issue YOU --role operator</code></p>@else
<section><form id="new-model" class="form" autocomplete="off" autocapitalize="off">
<label>Name <input name="model" required autofocus aria-describedby="name-rule"></label>
<p class="note" id="name-rule">Letters, digits, dots, dashes and underscores. Callers use this name.</p>
<label>Description <input name="description"></label>
<label>Owner <input name="owner" placeholder="${layout.actor().id()}"></label>
<p class="bad" role="alert"></p>
<div class="actions"><button class="go">Create</button></div></form></section>
<script type="module" src="${Assets.address("forms.js")}"></script>
@endif
`)
