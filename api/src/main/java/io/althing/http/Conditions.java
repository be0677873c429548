package io.althing.http;

import io.althing.registry.Rejection;
import io.althing.store.Consistency;
import io.althing.store.Receipt;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The conditions a request sets: its identity, the revision it saw, its deadline, how fresh an answer must be. */
final class Conditions {
    private static final Pattern REVISION = Pattern.compile("0|[1-9][0-9]{0,17}");
    private static final long NOT_THERE = 0;
    /** The largest number JSON keeps exactly: no log gets that far, so nothing ever has this revision. */
    private static final long NEVER = (1L << 53) - 1;
    private static final int LONGEST_KEY = 128;

    private final HttpServerRequest request;
    private final ApiContext api;
    private final boolean conditional;
    private final Instant end;
    private Optional<String> id = Optional.empty();

    /** @param conditional whether the operation compares revisions */
    Conditions(HttpServerRequest request, ApiContext api, boolean conditional) {
        this.request = request;
        this.conditional = conditional;
        this.api = api;
        this.end = api.clock().instant().plus(deadline());
    }

    private Duration deadline() {
        Duration most = api.settings().deadline();
        Duration asked = header("Althing-Deadline-Ms").map(text -> {
            long millis = number("Althing-Deadline-Ms", text);
            if (millis == 0) {
                throw Problems.invalidField("Althing-Deadline-Ms", "a deadline must be 1 ms or more").asException();
            }
            return Duration.ofMillis(millis);
        }).orElse(most);
        return asked.compareTo(most) < 0 ? asked : most;
    }

    Duration left() {
        Duration left = Duration.between(api.clock().instant(), end);
        return left.isNegative() ? Duration.ZERO : left;
    }

    String requestId() {
        if (id.isEmpty()) {
            id = Optional.of(header("Idempotency-Key").map(Conditions::key)
                    .or(() -> header("traceparent").flatMap(caller -> TraceContext.requestId(caller, api.ids())))
                    .orElseGet(api.ids()));
        }
        return id.get();
    }

    private static String key(String text) {
        boolean visible = !text.isEmpty() && text.length() <= LONGEST_KEY;
        for (int i = 0; visible && i < text.length(); i++) {
            visible = text.charAt(i) > ' ' && text.charAt(i) <= '~';
        }
        if (!visible) {
            throw Problems.invalidField("Idempotency-Key", "it must have 1 to 128 visible ASCII characters")
                    .asException();
        }
        return text;
    }

    /** The revision to propose a change on; empty if the caller sets no condition. */
    Optional<Long> expectedRevision() {
        if (!conditional) {
            return Optional.empty();
        }
        Optional<EntityTags> absent = ConditionalGet.tags(request, "If-None-Match");
        if (absent.isPresent()) {
            if (!absent.get().any()) {
                throw Problems.invalidField("If-None-Match",
                        "a change takes only If-None-Match: *, which makes something that is not there yet")
                        .asException();
            }
            if (ConditionalGet.tags(request, "If-Match").filter(tags -> !tags.strong().equals(List.of("0")))
                    .isPresent()) {
                throw Problem.of("stale-revision", 412, "If-Match asks for what is there, and If-None-Match: * for what"
                        + " is not; leave one out. Nothing was changed").asException();
            }
            return Optional.of(NOT_THERE);
        }
        return ConditionalGet.tags(request, "If-Match")
                .map(tags -> tags.strong().stream().flatMap(tag -> revision(tag).stream()).findFirst().orElse(NEVER));
    }

    /**
     * The present revision, if a change was refused because it named another and the caller agrees to this one as well: {@code If-Match}
     * may hold several tags, or {@code *} for whatever is there.
     */
    Optional<Long> otherwise(Receipt receipt) {
        return stale(receipt).map(Rejection.StaleRevision::actual).filter(actual -> ConditionalGet
                .tags(request, "If-Match")
                .filter(tags -> tags.any() ? actual != NOT_THERE : tags.strong().contains(Long.toString(actual)))
                .isPresent());
    }

    /** What to say of a refusal whose expected revision the caller never named. */
    Optional<Problem> unmet(Receipt receipt) {
        return stale(receipt).filter(stale -> stale.expected() == NEVER).map(stale -> {
            String present = stale.actual() == NOT_THERE
                    ? "there is no " + stale.noun() + " '" + stale.id() + "' yet"
                    : stale.noun() + " '" + stale.id() + "' is at revision \"" + stale.actual() + "\"";
            return Problem.of("stale-revision", 412, present + ", which If-Match: " + request.getHeader("If-Match")
                    + " does not allow; nothing was changed").with("actual", Long.toString(stale.actual()));
        });
    }

    private static Optional<Rejection.StaleRevision> stale(Receipt receipt) {
        return receipt.rejection().filter(Rejection.StaleRevision.class::isInstance)
                .map(Rejection.StaleRevision.class::cast);
    }

    private static Optional<Long> revision(String tag) {
        return REVISION.matcher(tag).matches()
                ? Optional.of(Long.parseLong(tag)).filter(number -> number < NEVER)
                : Optional.empty();
    }

    boolean local() {
        return request.query() != null && switch (request.getParam("consistency", "linearizable")) {
            case "local" -> true;
            case "linearizable" -> false;
            default -> throw Problems.invalidField("consistency", "it must be linearizable or local").asException();
        };
    }

    Consistency consistency() {
        if (!local()) {
            return new Consistency.Linearizable(left());
        }
        Optional<Long> atLeast = header("Althing-Min-Index").map(text -> number("Althing-Min-Index", text));
        return atLeast.<Consistency>map(index -> new Consistency.AtLeast(index, left()))
                .orElseGet(Consistency.Local::new);
    }

    private static long number(String field, String text) {
        try {
            long value = Long.parseLong(text.strip());
            if (value >= 0) {
                return value;
            }
        } catch (NumberFormatException e) {
            throw notANumber(field).asException();
        }
        throw notANumber(field).asException();
    }

    private static Problem notANumber(String field) {
        return Problems.invalidField(field, "it must be a whole number of 0 or more");
    }

    private Optional<String> header(String name) {
        return Optional.ofNullable(request.getHeader(name));
    }
}
