package io.althing.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.answer.FileToken;
import io.althing.answer.TokenStatus;
import io.althing.cli.access.InitialTokens.Held;
import io.althing.cli.options.ClusterOptions;
import io.althing.cli.view.Views;
import io.althing.client.Answers;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.Listing;
import io.althing.client.UserError;
import io.althing.registry.values.Sha256;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "token", mixinStandardHelpOptions = true, description = {
        "Issue and revoke tokens for people and services. Needs an admin's token."})
public final class TokenCommands {
    private static final String PATH = "/v1/tokens";
    private static final int SECRET_BYTES = 24;

    /** What can be given to people and services. */
    enum Given {
        operator, approver, admin
    }

    @Command(description = "Issue a token, and print it once. Without --role it may only read.")
    int issue(@Mixin ClusterOptions cluster,
            @Parameters(paramLabel = "NAME", description = "a pseudonymous id, which stays in the audit log permanently") String name,
            @Option(names = "--role", split = ",", paramLabel = "operator|approver|admin", description = "the holder's role; may be repeated") List<Given> roles,
            @Option(names = "--models", split = ",", paramLabel = "MODEL,…", description = "the roles apply only to these models; fraud-* is a prefix. It still reads all models") List<String> models,
            @Option(names = "--regions", split = ",", paramLabel = "REGION,…", description = "the roles change only what these regions serve") List<String> regions,
            @Option(names = "--service", description = "a program, which may act for people (Althing-On-Behalf-Of)") boolean service,
            @Option(names = "--days", paramLabel = "N", defaultValue = "90", description = "the days until it expires (default: ${DEFAULT-VALUE})") int days) {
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
        ApiClient client = cluster.client("admin");
        ObjectNode all = Listing.all(client, PATH);
        List<JsonNode> initial = InitialTokens.atNodes(client, cluster::progress).stream()
                .map(held -> held.token().json()).toList();
        initial.forEach(token -> all.withArray("initial").add(token));
        return cluster.printItems(all, TokenStatus.class, (issued, out) -> {
            Views.tokens(issued, out);
            InitialTokens.print(initial.stream().map(token -> Answers.read(FileToken.class, token)).toList(), out);
        });
    }

    /** By the holder, the whole digest, or as much of it as the list shows. */
    private static boolean isNamed(Held token, String which) {
        String digest = token.sha256();
        String begin = which.replaceFirst("…$", "").toLowerCase(Locale.ROOT);
        return token.holder().equalsIgnoreCase(which) || digest.equals(begin)
                || (begin.length() >= Views.SHOWN_DIGITS && digest.startsWith(begin));
    }

    @Command(description = "Revoke all tokens of a holder, or the one with this digest, at every node and agent. That includes the initial tokens of tokens.json.")
    int revoke(@Mixin ClusterOptions cluster,
            @Parameters(paramLabel = "NAME|SHA256", description = "the holder, in upper or lower case, or the digest that `token list` shows; for a gateway's token its name in tokens.json") String which,
            @Option(names = "--force", description = "also the last token of an admin, an agent or the nodes, and a whole SHA-256 that no node knows") boolean force) {
        ApiClient client = cluster.client("admin");
        List<Held> named = Stream
                .of(Answers.items(Listing.all(client, PATH)).map(token -> new Held(token, client, false)),
                        InitialTokens.atNodes(client, cluster::progress).stream(),
                        InitialTokens.ofGateways(cluster.home(), client))
                .flatMap(Function.identity()).filter(token -> isNamed(token, which))
                // the token in use goes last, since nothing can be revoked with it afterwards
                .sorted(Comparator.comparing(Held::inUse)).toList();
        List<Held> found = named.isEmpty() ? List.of(unknown(which, force, client)) : named;
        ArrayNode revoked = JsonNodes.mapper().createArrayNode();
        List<Held> good = found.stream()
                .collect(Collectors.toMap(Held::sha256, Function.identity(), (first, _) -> first,
                        LinkedHashMap::new))
                .values().stream().filter(token -> !token.isRevoked()).toList();
        for (Held token : good) {
            try {
                token.revoke(force);
            } catch (UserError e) {
                cluster.progress("These tokens may still be good; revoke them again: "
                        + String.join(", ", good.stream().skip(revoked.size()).map(Held::sha256).toList()));
                throw e;
            }
            revoked.add(token.token().json());
        }
        if (good.stream().anyMatch(Held::unknownToNodes)) {
            cluster.progress("Agents refuse it within ten seconds. Give one that used it a new token:"
                    + " docs/operate/secrets.md#token-files");
        }
        List<String> holders = found.stream().map(Held::holder).distinct().toList();
        String whose = holders.size() > 1 ? String.join(", ", holders) : which;
        return cluster.print(JsonNodes.object().set("revoked", revoked), (_, out) -> out
                .println(good.isEmpty() ? whose + " was revoked before" : "revoked " + good.size() + " of " + whose));
    }

    /** A mistyped digest must not pass for a revocation, so one that nobody knows needs {@code --force}. */
    private static Held unknown(String which, boolean force, ApiClient client) {
        String digest = which.toLowerCase(Locale.ROOT);
        if (!force || !digest.matches("[0-9a-f]{64}")) {
            throw UserError.notFound(ExitCode.USAGE, "'" + which + "' has no token; `althing token list` shows who has."
                    + " For a token that only an agent or an unreachable node knows, give its whole SHA-256 and --force");
        }
        return new Held(JsonNodes.object().put("sha256", digest).put("holder", "unknown"), client, true);
    }
}
