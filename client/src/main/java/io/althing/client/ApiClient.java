package io.althing.client;

import io.althing.audit.HttpTiles;
import io.althing.audit.TileSource;
import io.althing.time.Poll;
import io.althing.web.Http;
import io.althing.web.Peers;
import io.althing.web.SharedSecret;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Asks the cluster over HTTP: a given region, or the first that can answer. A call that may be repeated goes on to the next region
 * when one cannot be reached or does not know; any other is sent once. The next call begins at the region that answered.
 * Thread-safe; blocks its caller.
 */
public final class ApiClient {
    /** Answers that say nothing about an earlier request with the same key. */
    private static final Set<Integer> UNHEARD = Set.of(401, 408, 429, 500);
    private static final int TOO_MANY = 429;
    /** Slow lines need a while for what has left this process and waits in the system's buffers. */
    private static final Duration PAUSE = Duration.ofMinutes(2);
    private static final Duration BETWEEN_TRIES = Duration.ofMillis(500);
    /** Waits for a node that is about to read the identity provider's key. */
    static final Poll KEY_IS_READ = Poll.every(BETWEEN_TRIES).atMost(ApiProblem.KEY_READ_WITHIN);
    /** How long a region is asked for its quorum before the next one is asked, too. */
    private static final Duration HEAD_START = Duration.ofMillis(300);
    /** Enough for an election. */
    private static final Duration CHOOSING = Duration.ofSeconds(5);

    /** A proxy without its node, no quorum, no answer from it in time, or a full disk: another region may do better. */
    private static final Set<Integer> UNAVAILABLE = Stream.concat(ApiProblem.NO_ANSWER.stream(), Stream.of(503, 507))
            .collect(Collectors.toUnmodifiableSet());

    private final HttpClient http;
    private final List<Place> places;
    private final Optional<SharedSecret> token;
    /** The places, with the one that answered last in front. */
    private volatile List<Place> order;

    /**
     * A region to ask.
     *
     * @param api base of its API, without a slash at the end
     */
    public record Place(String region, URI api) {
        /** Why it could not be reached, if that is part of the error. */
        public Optional<String> causeIn(UserError error) {
            return error.text().lines().filter(line -> line.startsWith(label()))
                    .map(line -> line.substring(label().length())).findFirst();
        }

        private String label() {
            return "  " + region + " at " + api + ": ";
        }
    }

    /** @param places in the order in which they are asked; at least one */
    public ApiClient(List<Place> places, Optional<String> token) {
        this(Http.client(ConnectTimeout.here()), places, token.map(SharedSecret::of));
    }

    private ApiClient(HttpClient http, List<Place> places, Optional<SharedSecret> token) {
        this.http = http;
        this.places = List.copyOf(places);
        this.order = this.places;
        this.token = token;
        token.ifPresent(ApiClient::bearer);
    }

    private static String bearer(SharedSecret secret) {
        try {
            return secret.bearer();
        } catch (IllegalArgumentException e) {
            throw new UserError(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
    }

    /** A client of every region of the file. */
    public static ApiClient of(Endpoints endpoints, Optional<String> token) {
        return of(endpoints, Http.client(ConnectTimeout.here(), endpoints.tls()), token);
    }

    /** A client over an HTTP client that stays the caller's. */
    public static ApiClient of(Endpoints endpoints, HttpClient http, Optional<String> token) {
        return new ApiClient(http, endpoints.regions().stream().map(r -> new Place(r.region(), r.api())).toList(),
                token.map(SharedSecret::of));
    }

    /** A client that asks only this region. */
    public ApiClient only(String region) {
        List<Place> one = places.stream().filter(p -> p.region().equals(region)).toList();
        if (one.isEmpty()) {
            throw UserError.usage("there is no region '" + region + "'; there are "
                    + places.stream().map(Place::region).collect(Collectors.joining(", ")));
        }
        return new ApiClient(http, one, token);
    }

    /** A client for another principal. */
    public ApiClient as(Optional<String> otherToken) {
        return new ApiClient(http, places, otherToken.map(SharedSecret::of));
    }

    /** A client that takes its token from the secret at each request, since the secret's file may be replaced meanwhile. */
    public ApiClient as(SharedSecret secret) {
        return new ApiClient(http, places, Optional.of(secret));
    }

    /** A client that asks this region before the others. */
    public ApiClient first(String region) {
        return asking(places.stream().sorted(Comparator.comparing(place -> !place.region().equals(region))).toList());
    }

    /**
     * A client that first asks a region with a quorum, if one shows that soon. A region that is cut off refuses a change only after seconds,
     * and takes uploads that the others cannot fetch.
     */
    public ApiClient connectedFirst() {
        if (places.size() == 1) {
            return this;
        }
        var found = new CompletableFuture<ApiClient>();
        var _ = CompletableFuture
                .allOf(IntStream.range(0, places.size()).mapToObj(turn -> CompletableFuture.runAsync(() -> {
                    if (!found.isDone() && hasQuorum(places.get(turn))) {
                        found.complete(asking(inFront(places.get(turn), places)));
                    }
                }, CompletableFuture.delayedExecutor(turn * HEAD_START.toMillis(), TimeUnit.MILLISECONDS,
                        Thread::startVirtualThread))).toArray(CompletableFuture<?>[]::new))
                .whenComplete((all, failure) -> found.complete(this));
        return found.completeOnTimeout(this, CHOOSING.toMillis(), TimeUnit.MILLISECONDS).join();
    }

    private boolean hasQuorum(Place place) {
        try {
            return !othersMayDoBetter(
                    exchange(place, ApiRequest.get("/v1/models?consistency=linearizable&pageSize=1")));
        } catch (IOException e) {
            return false;
        }
    }

    static boolean othersMayDoBetter(ApiResponse answer) {
        return (UNAVAILABLE.contains(answer.status()) && !answer.problem().removedSince()) || answer.errorOfProxy();
    }

    /** A client that asks these places in this order. */
    public ApiClient asking(List<Place> otherPlaces) {
        return new ApiClient(http, otherPlaces, token);
    }

    /** A client that asks these places, but still first the one that answered last. */
    public ApiClient among(List<Place> otherPlaces) {
        return asking(inFront(order.getFirst(), otherPlaces));
    }

    private static List<Place> inFront(Place first, List<Place> all) {
        return all.stream().sorted(Comparator.comparing(place -> !place.equals(first))).toList();
    }

    public Optional<String> authorization() {
        return token.map(ApiClient::bearer);
    }

    public List<Place> places() {
        return places;
    }

    /**
     * Sends the call and returns the answer, error answers included.
     *
     * @throws UserError if no region could be reached, or none told what came of a change
     */
    public ApiResponse send(ApiRequest call) {
        try {
            return KEY_IS_READ.result(() -> sendInTurn(call), answer -> answer.ok() || !answer.problem().keyAwaited());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UserError(ExitCode.UNREACHABLE, "interrupted", e);
        }
    }

    private ApiResponse sendInTurn(ApiRequest call) {
        Optional<ApiResponse> refused = Optional.empty();
        Optional<IOException> unanswered = Optional.empty();
        StringBuilder tried = new StringBuilder();
        boolean late = true;
        List<Place> turns = new ArrayList<>(order);
        for (int turn = 0; turn < turns.size(); turn++) {
            Place place = turns.get(turn);
            try {
                ApiResponse answer = exchange(place, call);
                boolean unknown = unanswered.isPresent()
                        || refused.filter(earlier -> earlier.problem().outcomeUnknown()).isPresent();
                boolean busy = (answer.status() == TOO_MANY || answer.status() == 500) && !call.changes();
                if (!call.repeatable()
                        || !(busy || othersMayDoBetter(answer) || (unknown && UNHEARD.contains(answer.status())))) {
                    order = inFront(place, places);
                    return answer;
                }
                refused = Optional.of(refused.filter(earlier -> earlier.outweighs(answer)).orElse(answer));
            } catch (IOException e) {
                // on a busy machine, a process that has just started needs longer for its first TLS handshake
                if (turns.size() == order.size() && e instanceof HttpConnectTimeoutException) {
                    turns.add(place);
                    continue;
                }
                tried.append(why(place, e));
                late &= e instanceof HttpTimeoutException;
                if (call.changes() && !Unreached.neverSent(e)) {
                    unanswered = Optional.of(e);
                    if (!call.repeatable()) {
                        break;
                    }
                }
            }
        }
        if (unanswered.isPresent()) {
            throw new UserError(ExitCode.OUTCOME_UNKNOWN,
                    "the connection broke before the answer came; " + call.whatNext() + tried, unanswered.get());
        }
        String unreached = Unreached.all(tried.toString(), late);
        return refused.orElseThrow(() -> new UserError(ExitCode.UNREACHABLE, unreached));
    }

    private static String why(Place place, IOException failure) {
        return "\n" + place.label() + switch (failure) {
            case ConnectException nobody ->
                Unreached.byName(nobody) ? "the host's name is not known" : "nobody listens";
            case HttpTimeoutException late -> "no answer in time";
            default -> Unreached.byTrust(failure).orElse(failure.getMessage());
        };
    }

    /**
     * Sends the call; an error answer is thrown. While it is unknown whether a change was made, the same is asked again under the same key, which
     * changes nothing twice, until the call's deadline has passed.
     */
    public ApiResponse need(ApiRequest call) {
        long end = System.nanoTime() + call.deadline().toNanos();
        Optional<UserError> unknown = Optional.empty();
        while (true) {
            boolean unheard = false;
            try {
                ApiResponse answer = send(call);
                unheard = UNHEARD.contains(answer.status()) || othersMayDoBetter(answer);
                return answer.orThrow();
            } catch (UserError e) {
                if (ApiProblemException.worthRepeating(e)) {
                    unknown = Optional.of(e instanceof ApiProblemException said ? said.toPerson(call) : e);
                } else if (e.exitCode() != ExitCode.UNREACHABLE && !(unknown.isPresent() && unheard)) {
                    throw e;
                }
                if (unknown.isEmpty() || call.key().isEmpty() || !pause(end)) {
                    throw unknown.orElse(e);
                }
            }
        }
    }

    /** Like {@link #need} for a read of a region's own state: while the answer is stale, the next regions are asked for a newer one. */
    public ApiResponse newest(ApiRequest read) {
        List<Place> turns = order;
        ApiResponse first = need(read);
        ApiResponse newest = first;
        for (Place place : turns.stream().dropWhile(asked -> !asked.region().equals(first.region())).skip(1)
                .toList()) {
            if (newest.stale()) {
                Duration age = newest.age();
                newest = answerOf(place, read).filter(other -> other.age().compareTo(age) < 0).orElse(newest);
            }
        }
        return newest;
    }

    private Optional<ApiResponse> answerOf(Place place, ApiRequest read) {
        try {
            return Optional.of(exchange(place, read)).filter(ApiResponse::ok);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Waits before the next try; whether there is time for one. */
    static boolean pause(long end) {
        try {
            Thread.sleep(BETWEEN_TRIES);
            return System.nanoTime() < end;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    ApiResponse exchange(Place place, ApiRequest call) throws IOException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(place.api() + call.path()));
        call.contentType().ifPresent(type -> request.header("Content-Type", type));
        call.headers().forEach(request::header);
        token.ifPresent(secret -> request.header("Authorization", bearer(secret)));
        try {
            HttpResponse<byte[]> answer = call.isUpload()
                    ? new Sending(http, PAUSE).send(request, call)
                    : Http.send(http, request.timeout(call.deadline()).method(call.method(), call.publisher()).build(),
                            BodyHandlers.ofByteArray());
            NoApiException.check(answer, http, place.api());
            return new ApiResponse(place.region(), answer.statusCode(), answer.headers(), answer.body(), call.changes())
                    .whole();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /**
     * Fetches bytes into a file, from the first region that has them.
     *
     * @param size how many are expected, for how long the line may stand still; two minutes at most
     * @throws UserError if no region gives them, or the file cannot be written
     */
    public void fetch(String path, Path into, long size) {
        fetch(path, new Download(into, false, bytes -> {}), size, file -> true);
    }

    /** Fetches bytes into a file, from the first region whose bytes pass the check. */
    public void fetch(String path, Download into, long size, Predicate<Path> whole) {
        StringBuilder tried = new StringBuilder();
        boolean refused = false;
        List<Duration> pauses = new ArrayList<>();
        Duration patience = ApiRequest.patience(size);
        for (Place place : order) {
            HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(place.api() + path))
                    .timeout(patience.compareTo(PAUSE) < 0 ? patience : PAUSE);
            token.ifPresent(secret -> request.header("Authorization", bearer(secret)));
            try {
                HttpResponse<Void> answer = into.send(http, request.build());
                NoApiException.checkDownload(answer, into.received(), http, place.api());
                String type = answer.headers().firstValue("Content-Type").orElse("");
                boolean page = type.startsWith("text/html");
                boolean given = Download.isFile(answer.statusCode(), answer.headers());
                if (given && into.passes(whole)) {
                    order = inFront(place, places);
                    return;
                }
                RateLimit.pause(answer.statusCode(), answer.headers()).ifPresent(pauses::add);
                refused |= given || (type.contains("json") && !UNAVAILABLE.contains(answer.statusCode()));
                tried.append("\n  ").append(place.region())
                        .append(given ? ": it arrived damaged" : " answers " + answer.statusCode())
                        .append(page ? " with a web page" : "");
            } catch (IOException e) {
                refused |= !Unreached.neverSent(e) && !(e instanceof HttpTimeoutException);
                tried.append("\n  ").append(place.region()).append(": ").append(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                tried.append("\n  interrupted");
            }
        }
        int exit = refused ? ExitCode.REFUSED : ExitCode.UNREACHABLE;
        String why = "no region gives this file:" + tried;
        throw pauses.isEmpty() ? new UserError(exit, why) : new RateLimit.Reached(exit, why, pauses);
    }

    /** A place's audit log. */
    public TileSource log(Place place) {
        var files = new HttpTiles(http, URI.create(place.api() + "/audit/"), () -> token.map(SharedSecret::shown));
        return new RegionTiles(new PatientTiles(files), this, place);
    }

    /** The event stream of the first place that gives one, without changes of tags; the caller closes it. */
    public EventStream events(Optional<String> lastEventId) {
        StringBuilder tried = new StringBuilder();
        for (Place place : places) {
            try {
                return EventStream.open(http, place, new Peers(List.of(), token, Optional.empty()), lastEventId);
            } catch (IOException e) {
                tried.append(why(place, e));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new UserError(ExitCode.UNREACHABLE, "interrupted", e);
            }
        }
        throw new UserError(ExitCode.UNREACHABLE, "no region gives events:" + tried);
    }
}
