@import io.althing.console.ModelPage
@param ModelPage page
@param io.althing.registry.ModelVersion version
<div>@if(ModelPage.lack(version).isEmpty())<button type="button" data-post="/v1/rollouts" data-field="reason" data-body="${page.request(version)}" data-what="${page.trial(version)}" disabled="${!page.layout().operates() || !version.ready()}">Roll out</button>@endif
@if(!page.where(version.version()).isEmpty())<button type="button" class="stop" data-post="/v1/models/${page.model().name().value()}/rollback" data-field="reason" data-required data-body="${page.recall().body(version.version())}" data-what="${page.recall().words(version.version())}" disabled="${!page.recall().allowed()}">Roll back</button>@endif
@if(version.quarantine().isPresent())<button type="button" data-post="/v1/models/${page.model().name().value()}/versions/${version.version().value()}/lift-quarantine" data-field="reason" data-required data-body="{}" data-what="${version.version().value()} may be rolled out again, and a rollback may return to it." disabled="${!page.layout().operates()}">Lift quarantine</button>@endif</div>
