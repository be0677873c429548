package io.althing.http;

import io.althing.artifacts.ArtifactFailure;
import io.althing.registry.Rejection;
import io.althing.registry.refusal.AccessRefusal;
import io.althing.registry.values.Actor;
import io.althing.store.StoreFailure;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Function;

/** The one place where refusals and failures become problem documents. */
public final class Problems {
    private Problems() {}

    /** A refusal by the registry. */
    public static Problem of(Rejection rejection, Actor actor) {
        return switch (rejection) {
            case Rejection.NotFound r ->
                Problem.of("not-found", 404, r.detail()).with("noun", r.noun()).with("id", r.id());
            case Rejection.AlreadyExists r -> Problem.of("already-exists", 409, r.detail()).with("noun", r.noun())
                    .with("id", r.id());
            case Rejection.StaleRevision r -> Problem.of("stale-revision", 412, r.detail())
                    .with("expected", Long.toString(r.expected())).with("actual", Long.toString(r.actual()));
            case Rejection.RevisionRequired r ->
                Problem.of("revision-required", 428, r.detail()).with("field", "If-Match");
            case Rejection.NotPermitted r when r.is(AccessRefusal.TOKEN_UNKNOWN) ->
                Problem.of("bad-token", 401, r.detail());
            case Rejection.NotPermitted r -> actor.kind() == Actor.Kind.ANONYMOUS
                    ? anonymous()
                    : Problem.of("not-permitted", 403, r.detail());
            case Rejection.BadSignature r -> Problem.of("bad-signature", 403, r.detail()).with("field", "signature");
            case Rejection.InvalidField r -> invalid(r);
            case Rejection.NotNow r -> notNow(r);
            case Rejection.RequestIdReused r -> Problem.of("request-id-reused", 422, r.detail())
                    .with("field", "Idempotency-Key");
        };
    }

    public static Problem of(StoreFailure failure, String idempotencyKey) {
        String detail = String.valueOf(failure.getMessage());
        return switch (failure.reason()) {
            case NO_QUORUM -> Problem.of("no-quorum", 503, detail + "; nothing was changed, try again later");
            case OUTCOME_UNKNOWN -> Problem.of("outcome-unknown", 504, detail
                    + "; the change may have happened or still happen: ask again with the same Idempotency-Key to learn which")
                    .with("idempotencyKey", idempotencyKey);
            case OVERLOADED -> Problem.of("overloaded", 429, detail + "; nothing was changed, try again later");
            case NOT_LEADER -> Problem.of("not-leader", 503, detail + "; nothing was changed, try again");
            case TOO_FAR_BEHIND -> Problem.of("too-far-behind", 503, detail + "; ask another region or wait");
            case REPLICAS_DIFFER -> Problem.of("replicas-differ", 503,
                    detail + "; nothing was changed, and nothing goes forward until an operator has replaced one");
            case REFUSED -> Problem.of("not-permitted", 403, detail + "; nothing was changed");
            case DISK_FULL -> Problem.of("disk-full", 507, detail + "; nothing was changed");
            case STOPPED -> Problem.of("stopped", 503, detail + "; ask another node");
        };
    }

    /** Bytes that were not taken in. */
    public static Problem of(ArtifactFailure failure) {
        String detail = String.valueOf(failure.getMessage());
        return switch (failure.reason()) {
            case WRONG_DIGEST -> Problem.of("wrong-digest", 422, detail).with("field", "sha256");
            case WRONG_OFFSET -> Problem.of("not-now", 409, detail).with("rule", "wrong-offset");
            case TOO_LARGE -> Problem.of("too-large", 413, detail);
            case DISK_FULL -> Problem.of("disk-full", 507, detail);
        };
    }

    /** A value that is not what the field takes; the detail is made to name the field. */
    public static Problem invalidField(String field, String detail) {
        String named = detail.contains(field) ? detail : field + ": " + detail;
        return Problem.of("invalid-field", 422, named).with("field", field);
    }

    /** A field nobody knows. */
    public static Problem unknownField(String field, String detail) {
        return Problem.of("unknown-field", 400, detail).with("field", field);
    }

    /** A query parameter nobody knows. */
    public static Problem unknownQuery(String name, Collection<String> known) {
        return unknownField(name, "there is no parameter '" + name + "' here; "
                + (known.isEmpty() ? "this address takes none" : "there are " + String.join(", ", known)));
    }

    /** Nothing is there at all. */
    static Problem noSuchPath(String path) {
        return Problem.of("no-such-path", 404, "there is nothing at " + path + "; see /docs");
    }

    /** The path is right, the method is not. */
    static Problem noSuchMethod(String method, String path, String allowed) {
        return Problem.of("method-not-allowed", 405, method + " cannot be done on " + path + "; what can is " + allowed)
                .header("Allow", allowed);
    }

    /** Something named in the path is not there. */
    public static Problem notFound(String noun, String id) {
        return Problem.of("not-found", 404, "there is no " + noun + " '" + id + "'").with("noun", noun).with("id", id);
    }

    /** Like {@link #notFound}, with the noun and its name in one text. */
    public static Problem missing(String what) {
        return Problem.of("not-found", 404, "there is no " + what);
    }

    /** A body that is larger than this node takes. */
    public static Problem tooLarge(long limit) {
        return Problem.of("too-large", 413, "a body here has at most " + limit + " bytes");
    }

    /** A body in another format than JSON. */
    public static Problem notJson() {
        return Problem.of("unsupported-media-type", 415,
                "the body must be JSON in UTF-8; send it with Content-Type: application/json")
                .with("field", "Content-Type").header("Accept", "application/json");
    }

    /** A body packed in a way that is not taken here. */
    public static Problem coding(String coding, String known) {
        return Problem.of("unsupported-media-type", 415, "Content-Encoding " + coding + " is not taken here; what is: "
                + known).with("field", "Content-Encoding").header("Accept-Encoding", known);
    }

    /** Bytes that the server could not read as a request. */
    static Problem unreadable(Throwable cause) {
        return switch (cause) {
            case TooLongHttpLineException line -> Problem.of("address-too-long", 414,
                    "the address is longer than this node reads; put less into it");
            case TooLongHttpHeaderException header -> Problem.of("headers-too-long", 431,
                    "the headers are longer than this node reads; send fewer or shorter ones");
            default -> Problem.of("malformed-request", 400, "this is not a request as HTTP/1.1 has it: "
                    + cause.getMessage());
        };
    }

    /** Somebody without a token wants what needs one. */
    public static Problem anonymous() {
        return Problem.of("authentication-required", 401,
                "this needs a token: send 'Authorization: Bearer <token>' (a browser: any name, and the token as password)");
    }

    /** The caller lacks a role this needs. */
    public static Problem notPermitted(Actor actor, String who) {
        return actor.kind() == Actor.Kind.ANONYMOUS
                ? anonymous()
                : Problem.of("not-permitted", 403,
                        "only " + who + " may do this; '" + actor.id() + "' is not; use a token with that role");
    }

    /** The caller has the role, but not for what belongs to all models and regions. */
    static Problem limited(Actor actor, Actor.Limits limits) {
        return Problem.of("not-permitted", 403, "this concerns the whole cluster, and the roles of '" + actor.id()
                + "' hold for " + limits.words() + " only");
    }

    /** The value a text stands for; text that stands for none is an {@link #invalidField}. */
    public static <T> T parse(String field, String text, Function<String, T> parser) {
        try {
            return parser.apply(text);
        } catch (NumberFormatException e) {
            throw invalidField(field, "'" + text + "' is no whole number, or too large").asException();
        } catch (IllegalArgumentException e) {
            throw invalidField(field, String.valueOf(e.getMessage())).asException();
        }
    }

    private static Problem notNow(Rejection.NotNow refusal) {
        Problem problem = Problem.of("not-now", 409, refusal.detail()).with("rule", refusal.rule());
        return refusal.unmoved().flatMap(Rejection.Unmoved::unquarantined)
                .map(version -> problem.with("unquarantined", version.value())).orElse(problem);
    }

    private static Problem invalid(Rejection.InvalidField refusal) {
        Problem problem = invalidField(refusal.field(),
                (refusal.value().isBlank() ? lacking(refusal) : "'" + refusal.value() + "' is refused: ")
                        + refusal.detail());
        return refusal.flaw().equals(Optional.of(Rejection.Flaw.UNKNOWN_NAME))
                ? problem.with("rule", "unknown-name")
                : problem;
    }

    private static String lacking(Rejection.InvalidField refusal) {
        return refusal.flaw().equals(Optional.of(Rejection.Flaw.UNREPEATED)) ? "" : "no value was given: ";
    }
}
