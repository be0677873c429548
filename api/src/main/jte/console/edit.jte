@import io.althing.console.Assets
@import io.althing.console.model.EditPage
@import io.althing.page.Words
@param EditPage page
!{var name = page.versionName().orElse(page.modelName());}
!{var aliases = String.join(", ", page.aliases());}
@template.console.layout(layout = page.layout(), content = @`
<h1>${page.act().label()} <a href="/console${page.path()}">${page.modelName()}@if(page.version().isPresent()) ${name}@endif</a>@if(page.model().title().isPresent()) <small>${page.model().title().get()}</small>@endif</h1>
@if(!page.layout().registers())<p>This needs the role operator for ${page.layout().modelNames()}@if(page.version().isEmpty() && page.act() != EditPage.Act.EDIT), or admin if the model has had a rollout@endif. Ask an operator, or an administrator for a token: <code>althing token issue YOU --role operator</code></p>
@elseif(page.refusal().isPresent())<section class="needs"><h2>Not possible now</h2><p>${page.refusal().get()}</p></section>
@else
<section><form id="${Words.of(page.act())}" class="form" autocomplete="off" autocapitalize="off" data-path="${page.path()}" data-revision="${page.revision()}" data-created="${page.created()}">
@if(page.act() == EditPage.Act.EDIT)
<label>Description <textarea name="description" rows="3">&#10;${page.description()}</textarea></label>
@if(page.version().isEmpty())<label>Owner <input name="owner" value="${page.model().model().owner()}" required></label>@endif
@for(var tag : page.tags().entrySet())
<div class="tag" data-key="${tag.getKey()}"><label>Tag ${tag.getKey()} <textarea rows="${Math.clamp(tag.getValue().lines().count(), 1, 8)}" spellcheck="false">&#10;${tag.getValue()}</textarea></label>
<label><input type="checkbox" aria-label="Remove ${tag.getKey()}"> Remove</label></div>
@endfor
<label>New tags, NAME=VALUE on each line <textarea name="tags" rows="3" spellcheck="false"></textarea></label>
@if(page.version().isEmpty())<p class="note">Policies may choose a model by its tags.</p>@endif
@elseif(page.act() == EditPage.Act.RENAME)
<label>New name <input name="to" value="${name}" required autofocus aria-describedby="effect"></label>
<p class="note" id="effect">Programs and links that use the present name stop working.@if(page.version().isEmpty() && page.model().title().isPresent()) So do MLflow's clients that use "${page.model().title().get()}".@endif Its history, rollouts and audit entries are found under the new name too. If the model has had a rollout, this cannot be undone.@if(!aliases.isEmpty()) These aliases follow: ${aliases}.@endif</p>
@else
<div id="loss" data-loss="${page.loss()}">This deletes ${name}@if(page.versions() > 0) and its ${page.versions() == 1 ? "version" : page.versions() + " versions"}@endif, and cannot be undone.@if(!aliases.isEmpty()) These aliases are deleted too: ${aliases}.@endif@if(page.mlflowStage().isPresent()) MLflow's clients may load it by the stage ${page.mlflowStage().get()}.@endif Rollouts and audit entries stay.@if(page.version().isPresent()) If the model has had a rollout, no other version can take this name.@endif</div>
<label>Why <input name="reason" maxlength="400"></label>
<label>Type ${name} to confirm <input name="confirmed" required></label>
@endif
@if(page.act() != EditPage.Act.EDIT)<span hidden data-described="${page.described()}"></span>@endif
@if(page.version().isEmpty() && page.act() != EditPage.Act.EDIT)<p class="note">With thousands of versions this takes seconds, and all other changes wait, also rollbacks.</p>@endif
@if(page.version().isPresent() && page.act() == EditPage.Act.DELETE)<p class="note">Versions that have it as their parent lose the link to it. Its page lists them under "Made from it".</p>@endif
<p class="bad" role="alert"></p>
<div class="actions"><button class="${page.act() == EditPage.Act.DELETE ? "stop" : "go"}">${page.act() == EditPage.Act.EDIT ? "Save" : page.act().label()}</button><a class="button" href="/console${page.path()}">Cancel</a></div></form></section>
<script type="module" src="${Assets.address("forms.js")}"></script>
@endif
`)
