package io.althing.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.answer.FileToken;
import io.althing.cli.view.Views;
import io.althing.client.Answers;
import io.althing.client.Answers.Decoded;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.JsonNodes;
import io.althing.client.Listing;
import io.althing.client.TextTable;
import io.althing.client.Tokens;
import io.althing.client.UserError;
import io.althing.registry.access.RevokedToken;
import io.althing.registry.values.Sha256;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The tokens that the registry did not issue: those in the nodes' files, and those of the gateways. */
final class InitialTokens {
    private InitialTokens() {}

    /** What all kinds of tokens have in common. */
    record Token(Sha256 sha256, String holder, Optional<Instant> revokedAt, Optional<Boolean> ofThisRequest) {}

    /**
     * A token, and who is asked to revoke it.
     *
     * @param unknownToNodes whether the request must say whose it is
     */
    record Held(Decoded<Token> token, ApiClient knownAt, boolean unknownToNodes) {
        Held(JsonNode json, ApiClient knownAt, boolean unknownToNodes) {
            this(Answers.decoded(Token.class, json), knownAt, unknownToNodes);
        }

        String sha256() {
            return token.value().sha256().value();
        }

        String holder() {
            return token.value().holder();
        }

        /** Whether this command acts with it. */
        boolean inUse() {
            return token.value().ofThisRequest().orElse(false);
        }

        /** By the node's word, or by the registry's list if no node knows the token. */
        boolean isRevoked() {
            return token.value().revokedAt().isPresent()
                    || (unknownToNodes && Listing.of(knownAt, "/v1/revoked-tokens", RevokedToken.class).stream()
                            .anyMatch(revoked -> revoked.sha256().equals(token.value().sha256())));
        }

        void revoke(boolean force) {
            String holder = "holder=" + URLEncoder.encode(holder(), StandardCharsets.UTF_8);
            String query = Stream.of(unknownToNodes ? holder : "", force ? "force=true" : "")
                    .filter(part -> !part.isEmpty()).collect(Collectors.joining("&"));
            knownAt.need(ApiRequest.delete("/v1/tokens/" + sha256() + (query.isEmpty() ? "" : "?" + query))
                    .withKey(UUID.randomUUID().toString()));
        }
    }

    /** Asks every region, since each node has its own file. */
    static List<Held> atNodes(ApiClient client, Consumer<String> warning) {
        Map<String, Held> found = new LinkedHashMap<>();
        for (ApiClient.Place place : client.places()) {
            ApiClient node = client.asking(List.of(place));
            try {
                Answers.items(node.need(ApiRequest.get("/v1/file-tokens?consistency=local").briefly()).json())
                        .map(token -> new Held(token, node, false))
                        .forEach(held -> found.putIfAbsent(held.sha256(), held));
            } catch (UserError e) {
                warning.accept(
                        place.region() + " does not tell its initial tokens, so one that only it knows is left out");
            }
        }
        return List.copyOf(found.values());
    }

    /** Those of the {@code tokens.json} in the directory, if this user may read one. */
    static Stream<Held> ofGateways(Path home, ApiClient client) {
        Path file = home.resolve("tokens.json");
        Map<String, String> listed = Files.isReadable(file) ? Tokens.read(file).all() : Map.of();
        return listed.entrySet().stream().filter(token -> token.getKey().matches("(operations|proxy)(-.+)?"))
                .map(token -> new Held(
                        JsonNodes.object().put("sha256", Sha256.of(token.getValue()).value()).put("holder",
                                token.getKey()),
                        client, true));
    }

    static void print(List<FileToken> tokens, PrintWriter out) {
        if (tokens.isEmpty()) {
            return;
        }
        var table = new TextTable("INITIAL TOKEN", "KIND", "ROLES", "REVOKED", "SHA-256");
        tokens.forEach(token -> table.row(token.holder(), Views.word(token.kind()), Views.roles(token.roles()),
                Views.orDash(token.revokedAt()), Views.shortDigest(token.sha256())));
        out.println();
        table.print(out, "");
    }
}
