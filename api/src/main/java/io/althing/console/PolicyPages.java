package io.althing.console;

import io.althing.console.PageServer.Draft;
import io.althing.console.layout.LogWalk;
import io.althing.console.policy.PoliciesPage;
import io.althing.console.policy.PolicyCheck;
import io.althing.console.policy.PolicyEditor;
import io.althing.console.policy.PolicyLanguage;
import io.althing.console.policy.PolicySetsPage;
import io.althing.http.Answer;
import io.althing.http.Call;
import io.althing.http.Problems;
import io.althing.http.Routes;
import io.althing.registry.values.Blob;
import io.althing.registry.values.Region;
import io.althing.store.Consistency;
import io.althing.store.RegistryStore;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The pages about policies: the present files, the history of sets, a comparison, and the editor with its check. */
final class PolicyPages {
    /** A policy file's 256 KiB, with room for JSON's escapes. */
    private static final int MOST_BYTES = 1 << 20;

    private final RegistryStore store;
    private final LogWalk log;
    private final PolicyLanguage language = PolicyLanguage.installed();

    /** @param region whose file; empty for the global one */
    record Typed(Optional<Region> region, String text) {}

    PolicyPages(RegistryStore store, LogWalk log) {
        this.store = store;
        this.log = log;
    }

    void bind(Routes routes, PageServer pages, AgentPages agents) {
        pages.page(routes, "/console/policies", context -> new Draft<>("policies", "Policies", "policies",
                (state, layout) -> Optional.of(PoliciesPage.of(state, language, layout)),
                page -> page.with(agents.everywhere())));
        pages.page(routes, "/console/policies/history", context -> {
            Optional<Long> newest = number(context, "from");
            return new Draft<>("policyHistory", "History of policies", "policies",
                    (state, layout) -> Optional.of(PolicySetsPage.history(state, newest, language, layout)),
                    page -> page.told(log, store));
        });
        pages.page(routes, "/console/policies/compare", context -> {
            long to = number(context, "b").orElse(-1L);
            long from = number(context, "a").orElse(Math.max(0, to - 1));
            return new Draft<>("policySets", "Policy sets", "policies",
                    (state, layout) -> Optional.of(PolicySetsPage.between(state, from, to, language, layout)),
                    page -> page.told(log, store));
        });
        pages.page(routes, "/console/policies/edit", context -> {
            Optional<Region> region = parameter(context, "region")
                    .map(name -> Problems.parse("region", name, Region::new));
            return new Draft<>("policyEditor", "Edit a policy", "policies",
                    (state, layout) -> PolicyEditor.of(state, region, layout), page -> page.with(agents.everywhere()));
        });
        routes.plain(HttpMethod.POST, "/console/policies/check", MOST_BYTES, this::check);
    }

    private static Optional<String> parameter(RoutingContext context, String name) {
        return Optional.of(context.request().getParam(name, "").strip()).filter(text -> !text.isEmpty());
    }

    private static Optional<Long> number(RoutingContext context, String name) {
        return parameter(context, name).map(text -> Problems.parse(name, text, Long::parseLong));
    }

    private Future<Answer> check(Call call) {
        Typed typed = call.body(Typed.class);
        byte[] text = typed.text().getBytes(StandardCharsets.UTF_8);
        return call.search(() -> {
            PolicyLanguage.Reading reading = language.read(text);
            return Answer.ok(call.wire().json(store.read(new Consistency.Local(),
                    state -> PolicyCheck.of(state, typed.region(), Blob.of(text), reading, language)).join().value()));
        });
    }
}
