@import io.althing.console.Assets
@import io.althing.console.model.RegisterPage
@param RegisterPage page
!{var model = page.model().value();}
@template.console.layout(layout = page.layout(), content = @`
<h1>New version of <a href="/console/models/${model}">${model}</a></h1>
@if(!page.layout().registers())<p>Registering a version needs the role operator for ${page.layout().modelNames()}. An administrator gives a token with it: <code>althing token issue YOU --role operator</code></p>@else
<section><form id="register" class="form" autocomplete="off" autocapitalize="off" data-model="${model}" data-created="${page.created()}" data-program="${Assets.address("files.js")}" data-served="${page.servedName()}" data-schema="${page.servedSchema()}">
<label>Version <input name="version" required autofocus></label>
<label>Model file, and any files of its weights <input type="file" name="files" multiple required></label>
<label>Format <input name="format" value="onnx" required></label>
<label>Inputs and outputs <textarea name="ioSchema" rows="7" required spellcheck="false" aria-describedby="schema-note"></textarea></label>
<p class="note" id="schema-note" role="status">They are read from an ONNX file. For another format, write them as JSON.</p>
<label>Description <input name="description"></label>
<label>Examples <input type="file" name="examples" accept=".json" aria-describedby="examples-note"></label>
<p class="note" id="examples-note">A JSON file with inputs and the outputs that training gave. Each region compares them before it serves the version. Unlike <code>althing version register</code>, the browser does not run the model.</p>
<details><summary>Metrics, parameters and lineage</summary><div class="form">
<label>Metrics, NAME=VALUE on each line <textarea name="metrics" rows="3" spellcheck="false"></textarea></label>
<label>Parameters, NAME=VALUE on each line <textarea name="parameters" rows="3" spellcheck="false"></textarea></label>
<label>Parent version <input name="parent"></label>
<label>Base version, if this is a micro-version <input name="base"></label>
<label>Feature sets, each NAME:VERSION, with commas between them <input name="features"></label>
<label>Components, each MODEL:VERSION, with commas between them <input name="components"></label>
<label>Commit of the code <input name="code"></label>
<label>SHA-256 of the training data, and of further datasets after commas <input name="data"></label>
<label>Trainer <input name="trainer"></label>
<label>Training run <input name="run"></label></div></details>
<div id="progress" hidden><label for="done"></label><progress id="done"></progress></div>
<p class="bad" role="alert"></p>
<div class="actions"><button class="go">Register</button></div></form></section>
<script type="module" src="${Assets.address("forms.js")}"></script>
@endif
`)
