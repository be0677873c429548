package io.althing.http;

import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Sha256;
import io.althing.security.Authenticator.Judgement;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;

/**
 * The token of a request, if the registry can revoke it. A node admits it by what it has applied, which may be old, so the token is looked up again in
 * the state that the request works on.
 *
 * @param digest if the registry issued it
 * @param ofFile its digest, if the node's file has it
 * @param admitted whom it stood for when the request came
 */
public record IssuedToken(Optional<Sha256> digest, Optional<Sha256> ofFile, Actor admitted) {
    private static final String KEY = "althing.issued-token";
    private static final IssuedToken NONE = new IssuedToken(Optional.empty(), Optional.empty(), Actor.anonymous());

    static void keep(RoutingContext context, Judgement.Known caller) {
        context.put(KEY, new IssuedToken(caller.issued(), caller.ofFile(), caller.actor()));
    }

    /** Of a request whose caller was judged. */
    public static IssuedToken of(RoutingContext context) {
        return context.get(KEY, NONE);
    }

    public boolean is(Sha256 other) {
        return digest.or(() -> ofFile).equals(Optional.of(other));
    }

    /** Whether the state has revoked the token, or has it issued anew with another holder or other rights. */
    public boolean revokedIn(RegistryState state) {
        return digest.filter(token -> state.get(Table.TOKENS, token.value())
                .filter(issued -> issued.standsFor(admitted)).isEmpty()).isPresent()
                || ofFile.flatMap(token -> state.get(Table.REVOKED_TOKENS, token.value())).isPresent();
    }

    /** What a request with a revoked token fails with. */
    public ProblemException refusal() {
        Judgement.Refused refused = ofFile.isPresent() ? Judgement.Refused.ofFile(admitted) : Judgement.Refused.UNKNOWN;
        return Problem.of("bad-token", 401, refused.detail()).asException();
    }
}
