package io.althing.security;

import io.althing.registry.Cause;
import io.althing.registry.Sentences;
import io.althing.registry.refusal.AccessRefusal;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Sha256;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Says who is asking. Any thread; never blocks. */
@FunctionalInterface
public interface Authenticator {
    /**
     * Judges the {@code Authorization} header of a request.
     *
     * @param authorization the header's value; empty for a request without one, which comes from {@link Actor#anonymous()}
     */
    Judgement authenticate(Optional<String> authorization);

    /**
     * For a caller who was just judged to be known and wants a change: what to wait for before judging again. It completes soon, and never fails.
     * Empty if the judgement is recent enough.
     */
    default Optional<CompletionStage<Void>> confirmation(String authorization) {
        return Optional.empty();
    }

    /** When a token that all nodes know was last used at this one; empty if never since its start. */
    default Optional<Instant> lastUse(Sha256 token) {
        return Optional.empty();
    }

    /** The tokens of this node's file, revoked or not. */
    default List<TokenEntry> inFile() {
        return List.of();
    }

    /** Takes notice of changes since; called about once a second where blocking is allowed. */
    default void refresh() {}

    /** Several that know different callers: the first that knows one decides. */
    static Authenticator anyOf(List<Authenticator> all) {
        return new Authenticator() {
            @Override
            public Judgement authenticate(Optional<String> authorization) {
                Judgement unknown = Judgement.Refused.UNKNOWN;
                for (Authenticator each : all) {
                    Judgement found = each.authenticate(authorization);
                    if (found.equals(Judgement.Undecided.UNKNOWN)) {
                        unknown = found;
                    } else if (!found.equals(Judgement.Refused.UNKNOWN)) {
                        return found;
                    }
                }
                return unknown;
            }

            @Override
            public Optional<CompletionStage<Void>> confirmation(String authorization) {
                for (Authenticator each : all) {
                    Optional<CompletionStage<Void>> heard = each.confirmation(authorization);
                    if (heard.isPresent()) {
                        return heard;
                    }
                }
                return Optional.empty();
            }

            @Override
            public Optional<Instant> lastUse(Sha256 token) {
                return all.stream().flatMap(each -> each.lastUse(token).stream()).findFirst();
            }

            @Override
            public List<TokenEntry> inFile() {
                return all.stream().flatMap(each -> each.inFile().stream()).toList();
            }

            @Override
            public void refresh() {
                all.forEach(Authenticator::refresh);
            }
        };
    }

    /** What was found. */
    sealed interface Judgement {
        /**
         * The caller is known, or is nobody and says so.
         *
         * @param issued the digest of its token, if the registry issued it: a node that is behind may not know of its revocation
         * @param ofFile likewise, if the node's file has it
         */
        record Known(Actor actor, Optional<Sha256> issued, Optional<Sha256> ofFile) implements Judgement {
            public Known(Actor actor, Optional<Sha256> issued) {
                this(actor, issued, Optional.empty());
            }

            /** A caller whom the registry does not know. */
            public Known(Actor actor) {
                this(actor, Optional.empty());
            }
        }

        /**
         * The caller brought something that is not good.
         *
         * @param detail what to do about it; never repeats what was brought
         */
        record Refused(String detail) implements Judgement {
            /** Nobody is known by this token. */
            public static final Refused UNKNOWN = new Refused(
                    Sentences.of(Cause.Refused.of(AccessRefusal.TOKEN_UNKNOWN)));

            /** A token of the node's file was revoked. */
            public static Refused ofFile(Actor holder) {
                return new Refused("this token of '" + holder.id() + "' was revoked. A command takes it from"
                        + " tokens.json if it is given no other; give yours with --token-file or ALTHING_TOKEN");
            }
        }

        /**
         * This node cannot tell now whether the token is good; another node may.
         *
         * @param detail the cause and the remedy
         * @param formerly who held the token when this node could last tell
         * @param keyAwaited whether the node is about to read the key that signed the token
         */
        record Undecided(String detail, Optional<Known> formerly, boolean keyAwaited) implements Judgement {
            /** For another cause than a missing key. */
            public Undecided(String detail, Optional<Known> formerly) {
                this(detail, formerly, false);
            }

            /** The token may have been issued since this node was last up to date. */
            public static final Undecided UNKNOWN = new Undecided(
                    "this node does not know the token, which may be new: it has no quorum or still catches up;"
                            + " ask another region, or try again later",
                    Optional.empty());
        }
    }
}
