@import gg.jte.Content
@import io.althing.console.Assets
@import io.althing.console.layout.PageLayout
@import io.althing.page.Words
@import io.althing.registry.values.Actor
@param PageLayout layout
@param Content content
@param String subject = ""
@if(layout.whole())
<!doctype html>
<html lang="en">
<head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
<title>@if(!subject.isEmpty())${subject} · @endif${layout.title()} · Althing ${layout.region().value()}</title>
<link rel="icon" href="data:,"><link rel="stylesheet" href="${Assets.address("console.css")}">
<script type="module" src="${Assets.address("console.js")}"></script></head>
<body>
<a class="skip" href="#content">To the content</a>
<header>
<a class="brand" href="/">Althing</a> <span class="place" title="the region whose node shows this">${layout.region().value()}</span>
<nav aria-label="Pages">
@for(var entry : java.util.List.of("overview", "models", "rollouts", "policies", "audit", "cluster"))
<a href="${entry.equals("overview") ? "/" : "/console/" + entry}" aria-current="${entry.equals(layout.section()) ? "page" : null}">${entry}</a>
@endfor
</nav>
<span class="who" translate="no">${layout.actor().id()} <small>${layout.roles()}</small></span>
<button type="button" class="quiet" data-sign-out>${layout.actor().kind() == Actor.Kind.ANONYMOUS ? "Sign in" : "Sign out"}</button>
</header>
<p class="band" id="silence" role="alert" hidden></p>
@endif
<main id="content" tabindex="-1">
<div id="cut-off">@if(layout.silent().isPresent())
<p class="band"><span role="alert">This region has been out of step with the others</span>@if(layout.silent().get().toSeconds() > 0)<span class="since"> for at least ${Words.duration(layout.silent().get())}</span>@endif. <span role="alert">They may be down or cut off, or this node may be catching up, have a disk that hangs, or have been removed. What you see may be old. For a rollback or another change, open the console of another region.</span>@template.console.consoles(layout = layout)</p>
@endif</div>
${content}
</main>
@if(layout.whole())
@if(!layout.consoles().isEmpty())<footer class="note">Other consoles:@template.console.consoles(layout = layout)</footer>@endif
<dialog id="ask" aria-labelledby="ask-title"><form method="dialog"><h2 id="ask-title"></h2><p class="note" id="ask-subject"></p><p id="ask-old" class="doubtful" role="alert" hidden></p><p id="ask-what" translate="no"></p><div id="ask-versions" class="edits"></div>
<fieldset id="ask-regions" hidden><legend>Regions</legend></fieldset>
<fieldset id="ask-options" hidden><legend>Only with a reason</legend>
<label><input type="checkbox" value="urgent"> Urgent: once it is approved, all users get it at once</label>
<label><input type="checkbox" value="despiteQuarantine"> Despite its quarantine</label></fieldset>
<label for="ask-words">Why</label><input id="ask-words" autocomplete="off" maxlength="1000">
<p id="ask-fault" class="bad" role="alert"></p>
<p id="ask-consoles" hidden>@if(!layout.consoles().isEmpty())Other consoles:@template.console.consoles(layout = layout)@endif</p>
<menu><button value="cancel" type="button" class="quiet" id="ask-cancel">Cancel</button><button value="ok" id="ask-ok"></button></menu></form></dialog>
<p id="live" class="visually-hidden" aria-live="polite"></p>
</body></html>
@endif
