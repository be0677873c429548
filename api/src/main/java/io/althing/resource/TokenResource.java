package io.althing.resource;

import io.althing.answer.AnswerJson;
import io.althing.answer.FileToken;
import io.althing.answer.TokenStatus;
import io.althing.audit.json.Json;
import io.althing.codec.AuditEntryCodec;
import io.althing.http.Answer;
import io.althing.http.ApiContext;
import io.althing.http.Call;
import io.althing.http.Problem;
import io.althing.http.Problems;
import io.althing.http.Resource;
import io.althing.http.Routes;
import io.althing.http.Wire;
import io.althing.registry.Table;
import io.althing.registry.access.AccessToken;
import io.althing.registry.access.RevokedToken;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import io.althing.resource.catalog.TagResource;
import io.althing.resource.catalog.Titles;
import io.althing.resource.paging.Pages;
import io.althing.resource.paging.Row;
import io.althing.security.Pseudonym;
import io.althing.security.TokenEntry;
import io.althing.store.Receipt;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The tokens that the registry issued, and those of this node's file: who holds them, and what they allow. Tokens themselves never come here, only their digests. */
final class TokenResource implements Resource {
    private static final Json NOTHING = Json.array(List.of());

    private final ApiContext api;

    TokenResource(ApiContext api) {
        this.api = api;
    }

    /** What a caller says of a new token. */
    record Issue(String holder, Actor.Kind kind, List<Actor.Role> roles, List<String> models, List<Region> regions,
            Optional<Instant> expires) {}

    @Override
    public void bind(Routes routes) {
        routes.operation("listTokens", call -> {
            call.requireAdmin();
            return Pages.of(call, Table.TOKENS, "", (state, row) -> true,
                    (wire, token) -> json(wire, token, call.madeWith(token.sha256())));
        });
        routes.operation("issueToken", this::issue);
        routes.operation("revokeToken", this::revoke);
        routes.operation("listFileTokens", this::inFile);
        routes.operation("listRevokedTokens", call -> Pages.of(call, Table.REVOKED_TOKENS, ""));
    }

    private Future<Answer> inFile(Call call) {
        call.requireAdmin();
        return call.list(state -> api.authenticator().inFile().stream()
                .map(entry -> new FileToken(entry.sha256(), entry.id(), entry.kind(), entry.roles(), entry.expires(),
                        state.get(Table.REVOKED_TOKENS, entry.sha256().value()).map(RevokedToken::revokedAt),
                        call.madeWith(entry.sha256())))
                .toList(),
                all -> Json.object(Map.of("items", Json.array(all.stream().map(call.wire()::json).toList()))));
    }

    private Future<Answer> revoke(Call call) {
        Sha256 digest = call.path("sha256", Sha256::new);
        Optional<String> named = call.query("holder");
        if (named.filter(holder -> !Pseudonym.is(holder)).isPresent()) {
            throw Problems.invalidField("holder", "it must be " + Pseudonym.RULE).asException();
        }
        boolean force = call.query("force", text -> switch (text) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new IllegalArgumentException("must be true or false");
        }).orElse(false);
        List<TokenEntry> inFile = api.authenticator().inFile();
        var command = new Command.RevokeToken(digest, inFile.stream().filter(entry -> entry.sha256().equals(digest))
                .findFirst().map(TokenEntry::id).or(() -> named));
        return call.foresee(command).compose(_ -> call
                .read(state -> new LastTokens(state, inFile, api.clock().instant()).needed(digest,
                        call.madeWith(digest))))
                .compose(needed -> needed.value().filter(_ -> !force)
                        .map(why -> Future.<Receipt>failedFuture(Problem
                                .of("last-token", 409, why + ". To revoke it all the same, add --force").asException()))
                        .orElseGet(() -> call.propose(command)))
                .map(receipt -> Call.written(receipt, TagResource.gone()));
    }

    private Json json(Wire wire, AccessToken token, boolean ofThisRequest) {
        return AnswerJson.write(wire, new TokenStatus(token, api.authenticator().lastUse(token.sha256()),
                Optional.of(true).filter(_ -> ofThisRequest)));
    }

    private Future<Answer> issue(Call call) {
        Sha256 digest = call.path("sha256", Sha256::new);
        if (digest.equals(Sha256.of(""))) {
            throw Problems.invalidField("sha256",
                    "this is the SHA-256 of an empty text, as from a variable that is not set; send that of the token")
                    .asException();
        }
        Issue wanted = call.wire().read(Issue.class, call.json(), Map.of(),
                Map.of("kind", Json.string("person"), "roles",
                        NOTHING, "models", NOTHING, "regions", NOTHING));
        if (!Pseudonym.is(wanted.holder())) {
            throw Problems.invalidField("holder", "it must be " + Pseudonym.RULE).asException();
        }
        Optional<Actor.Limits> limits = wanted.models().isEmpty() && wanted.regions().isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Actor.Limits(wanted.models().stream().map(Titles::inLimits).toList(), wanted.regions()));
        var command = new Command.IssueToken(digest, wanted.holder(), wanted.kind(), wanted.roles(), limits,
                wanted.expires().map(TokenResource::millis));
        var row = new Row<>("token", state -> state.get(Table.TOKENS, digest.value()),
                (wire, token) -> json(wire, token, false),
                AccessToken::revision);
        return requireRegions(call, wanted.regions()).compose(known -> call.propose(command))
                .compose(receipt -> row.after(call, receipt, 201, () -> call.aside(() -> issued(receipt))));
    }

    private AccessToken issued(Receipt receipt) {
        byte[] entry = api.store().audit().entries(receipt.auditIndex().orElseThrow(), 1).getFirst();
        return new AuditEntryCodec().events(entry).stream().filter(Event.TokenIssued.class::isInstance)
                .map(event -> ((Event.TokenIssued) event).token()).findFirst().orElseThrow();
    }

    private static long millis(Instant expires) {
        try {
            return expires.toEpochMilli();
        } catch (ArithmeticException e) {
            throw Problems.invalidField("expires", "choose a time between now and the year 10000, or none")
                    .asException();
        }
    }

    private static Future<Boolean> requireRegions(Call call, List<Region> wanted) {
        if (wanted.isEmpty()) {
            return Future.succeededFuture(true);
        }
        return call.read(state -> state.all(Table.REGIONS, "").stream().map(r -> r.region().value()).toList())
                .map(read -> {
                    for (Region region : wanted) {
                        if (!read.value().contains(region.value())) {
                            throw Problems.invalidField("regions", "there is no region '" + region
                                    + "'; this cluster has " + String.join(", ", read.value())).asException();
                        }
                    }
                    return true;
                });
    }
}
