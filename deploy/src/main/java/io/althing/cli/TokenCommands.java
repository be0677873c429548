package io.althing.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.cli.options.ClusterOptions;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.Listing;
import io.althing.client.UserError;
import io.althing.registry.Sha256;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.StreamSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "token", mixinStandardHelpOptions = true, description = {
        "Give people and services tokens that every node knows, and take them back. Needs an admin's token.",
        "Agents and the first tokens of a cluster are in the nodes' own files (token-digests.json)."})
final class TokenCommands {
    private static final String PATH = "/v1/tokens";
    private static final int SECRET_BYTES = 24;

    /** What can be given to people and services. */
    enum Given {
        operator, approver, admin
    }

    @Command(description = "Give somebody a new token, and show it this once. Without --role it only reads.")
    int issue(@Mixin ClusterOptions cluster,
            @Parameters(paramLabel = "NAME", description = "a pseudonymous id: it enters the audit log for good") String name,
            @Option(names = "--role", split = ",", paramLabel = "operator|approver|admin", description = "what they may do; several are possible") List<Given> roles,
            @Option(names = "--models", split = ",", paramLabel = "MODEL,…", description = "the roles hold for these only; fraud-* stands for all that begin so. It still reads all models") List<String> models,
            @Option(names = "--regions", split = ",", paramLabel = "REGION,…", description = "the roles change only what these regions serve") List<String> regions,
            @Option(names = "--service", description = "a program, which may act for people (Althing-On-Behalf-Of)") boolean service,
            @Option(names = "--days", paramLabel = "N", defaultValue = "90", description = "how long it is good (default: ${DEFAULT-VALUE})") int days) {
        if (days < 1) {
            throw UserError.usage("--days must be 1 or more");
        }
        requireNames("--models", models);
        requireNames("--regions", regions);
        byte[] secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        String token = HexFormat.of().formatHex(secret);
        Instant end = InstantSource.system().instant().plus(Duration.ofDays(days)).truncatedTo(ChronoUnit.SECONDS);
        ObjectNode body = JsonNodes.object().put("holder", name).put("kind", service ? "service" : "person")
                .put("expires", end.toString());
        all(roles).forEach(role -> body.withArray("roles").add(role.name()));
        all(models).stream().map(String::strip).forEach(body.withArray("models")::add);
        all(regions).stream().map(String::strip).forEach(body.withArray("regions")::add);
        JsonNode issued = cluster.client("admin").need(ApiRequest.put(PATH + "/" + Sha256.of(token), body)
                .withKey(UUID.randomUUID().toString())).json();
        return cluster.print(((ObjectNode) issued.deepCopy()).put("token", token), (json, out) -> out.println(name
                + " has this token until " + end + ". It is shown only now:\n\n  " + token
                + "\n\nPut it into a file and use --token-file, or into the variable ALTHING_TOKEN."));
    }

    /** An empty list, as from variables that are not set, would mean no limit. */
    private static void requireNames(String option, List<String> given) {
        if (Optional.ofNullable(given).filter(names -> names.isEmpty() || names.stream().anyMatch(String::isBlank))
                .isPresent()) {
            throw UserError.usage(
                    option + " has an empty name; give names, or leave the option out for a token without this limit");
        }
    }

    private static <T> List<T> all(List<T> given) {
        return Optional.ofNullable(given).orElse(List.of());
    }

    @Command(description = "Show who has tokens, what they may do, until when, and when the asked node saw them last.")
    int list(@Mixin ClusterOptions cluster) {
        return cluster.print(Listing.all(cluster.client("admin"), PATH), (json, out) -> {
            Views.tokens(json, out);
            cluster.progress(
                    "not listed: the initial tokens and those of agents, in each node's token-digests.json; see docs/SECRETS.md");
        });
    }

    /** By the whole digest, or by as much of it as the list shows. */
    private static boolean isNamed(String digest, String which) {
        String begin = which.replaceFirst("…$", "").toLowerCase(Locale.ROOT);
        return digest.equals(begin) || (begin.length() >= Views.SHOWN_DIGITS && digest.startsWith(begin));
    }

    @Command(description = "Take back all tokens that the cluster issued to somebody, or the one with this digest, at every node. Tokens in a node's own file are taken back there.")
    int revoke(@Mixin ClusterOptions cluster,
            @Parameters(paramLabel = "NAME|SHA256", description = "whose, in upper or lower case, or which, as `token list` shows it") String which) {
        ApiClient client = cluster.client("admin");
        List<JsonNode> found = StreamSupport.stream(Listing.all(client, PATH).path("items").spliterator(), false)
                .filter(token -> token.path("holder").asText().equalsIgnoreCase(which)
                        || isNamed(token.path("sha256").asText(), which))
                // the token in use goes last, since nothing can be revoked with it afterwards
                .sorted(Comparator.comparing(token -> token.path("ofThisRequest").asBoolean())).toList();
        if (found.isEmpty()) {
            throw UserError.notFound(ExitCode.USAGE,
                    "'" + which + "' has no token that all nodes know; `althing token list` shows who has. "
                            + "To take back one of the initial tokens, see docs/SECRETS.md#replace-an-initial-token");
        }
        ArrayNode revoked = JsonNodes.mapper().createArrayNode();
        for (JsonNode token : found) {
            try {
                client.need(ApiRequest.delete(PATH + "/" + token.path("sha256").asText())
                        .withKey(UUID.randomUUID().toString()));
            } catch (UserError e) {
                cluster.progress("These tokens may still be good; revoke them again: " + String.join(", ",
                        found.stream().skip(revoked.size()).map(left -> left.path("sha256").asText()).toList()));
                throw e;
            }
            revoked.add(token);
        }
        List<String> holders = found.stream().map(token -> token.path("holder").asText()).distinct().toList();
        String whose = holders.size() > 1 ? String.join(", ", holders) : which;
        return cluster.print(JsonNodes.object().set("revoked", revoked),
                (json, out) -> out.println("revoked " + found.size() + " of " + whose));
    }
}
