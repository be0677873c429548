package io.althing.chaos.bench;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import javax.net.SocketFactory;

/**
 * One kind of request to a {@link Population}.
 *
 * @param goal how many times MLflow's rate is required; 0 for none
 * @param connections each is a load of its own
 * @param requests by their number
 */
record Query(String name, int goal, List<Integer> connections, LongFunction<Request> requests) {
    static final String OF_SMALL = ", a small model";
    static final String OF_LARGE = ", the large model";
    private static final String MLFLOW = "/api/2.0/mlflow/";
    private static final List<Integer> ONE = List.of(1);
    private static final List<Integer> ALSO_MANY = List.of(1, 4, 64);
    private static final int SEARCH_GOAL = 10;

    /**
     * @param body empty for a GET
     * @param expected a text that the answer must have
     */
    record Request(String path, String body, String expected) {
        byte[] bytes(String token) {
            return ((body.isEmpty() ? "GET " : "POST ") + path
                    + " HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer " + token
                    + (body.isEmpty() ? "" : "\r\nContent-Type: application/json\r\nContent-Length: " + body.length())
                    + "\r\n\r\n" + body).getBytes(StandardCharsets.US_ASCII);
        }

        RawHttp connect(int port, String token) throws IOException {
            return new RawHttp(SocketFactory.getDefault(), port, List.of(bytes(token)), 0);
        }

        String sendTo(int port, String token) throws IOException {
            try (RawHttp http = connect(port, token)) {
                return sendOn(http, token);
            }
        }

        String sendOn(RawHttp http, String token) throws IOException {
            String answer = new String(http.exchange(bytes(token)), StandardCharsets.UTF_8);
            if (!answer.contains(expected)) {
                throw new IOException("the answer to " + path + " lacks " + expected);
            }
            return answer;
        }
    }

    boolean writes() {
        return !requests.apply(0).body().isEmpty();
    }

    boolean ofMlflow() {
        return requests.apply(0).path().startsWith(MLFLOW);
    }

    static List<Query> reads(Population all) {
        return Stream.of(gets(all), searches(all), lists(all)).flatMap(List::stream).toList();
    }

    private static List<Query> gets(Population all) {
        List<Query> gets = new ArrayList<>();
        gets.add(
                new Query("alias get, any model", 60, ALSO_MANY, among(all.models(), model -> alias(all.name(model)))));
        gets.add(new Query("version get, any version", 0, ONE,
                among(all.versions(), place -> version(all.version(place).model(), all.version(place).number()))));
        gets.addAll(smallAndLarge(all, "alias get", Query::alias));
        gets.addAll(smallAndLarge(all, "version get", model -> version(model, 1)));
        gets.addAll(smallAndLarge(all, "model get",
                model -> new Request(MLFLOW + "registered-models/get?name=" + model, "", model)));
        return gets;
    }

    private static List<Query> smallAndLarge(Population all, String name, Function<String, Request> request) {
        return List.of(new Query(name + OF_SMALL, 0, ONE, number -> request.apply(all.name(0))),
                new Query(name + OF_LARGE, 0, ONE, number -> request.apply(all.largeModel())));
    }

    private static Request alias(String model) {
        return new Request(MLFLOW + "registered-models/alias?name=" + model + "&alias=" + Population.ALIAS, "", model);
    }

    private static Request version(String model, int number) {
        return new Request(MLFLOW + "model-versions/get?name=" + model + "&version=" + number, "", model);
    }

    private static List<Query> searches(Population all) {
        String newest = all.version(all.versions() - 1).run();
        return List.of(search("models, no filter", 1, any -> models("", all.name(0))),
                search("models by a name's start", all.models(),
                        model -> models("name LIKE '" + all.name(model).replaceFirst(".$", "%") + "'",
                                all.name(model))),
                search("models by a part of a name", all.models(),
                        model -> models("name ILIKE '%" + all.name(model).substring(7) + "%'", all.name(model))),
                search("models by tag", all.models(),
                        model -> models("tags." + Population.MODEL_TAG + " = '" + all.tag(model) + "'",
                                all.tag(model))),
                search("versions, no filter", 1, any -> versions("", newest)),
                search("versions of a small model", all.models() - 1, model -> versionsWith("name", all.name(model))),
                search("versions of the large model", 1, any -> versions("name = '" + all.largeModel() + "'", newest)),
                search("versions by run", all.versions(), place -> versionsWith("run_id", all.version(place).run())),
                search("versions by tag", all.versions(),
                        place -> versionsWith("tags." + Population.VERSION_TAG, all.version(place).tag())));
    }

    private static Query search(String name, int choices, IntFunction<Request> request) {
        return new Query("search " + name, SEARCH_GOAL, ONE, among(choices, request));
    }

    private static Request models(String filter, String expected) {
        return page("registered-models", filter, expected);
    }

    private static Request versions(String filter, String expected) {
        return page("model-versions", filter, expected);
    }

    private static Request versionsWith(String field, String value) {
        return versions(field + " = '" + value + "'", value);
    }

    private static Request page(String noun, String filter, String expected) {
        return new Request(
                MLFLOW + noun + "/search?max_results=100&filter=" + URLEncoder.encode(filter, StandardCharsets.UTF_8),
                "", expected);
    }

    /** Pages of Althing's own API, the newest first, that begin anywhere. */
    private static List<Query> lists(Population all) {
        IntFunction<String> until = place -> "?pageSize=100&until=" + all.created(place + 1);
        return List.of(
                new Query("list models", 0, ONE,
                        among(all.models(),
                                model -> new Request("/v1/search/models" + until.apply(model), "", all.name(model)))),
                new Query("list versions", 0, ONE,
                        among(all.versions(),
                                place -> new Request("/v1/search/versions" + until.apply(all.models() + place), "",
                                        all.version(place).run()))),
                new Query("list versions of the large model", 0, ONE,
                        number -> new Request("/v1/search/versions?pageSize=100&model=" + all.largeModel(), "",
                                all.version(all.versions() - 1).run())));
    }

    static Query create(Population all) {
        return new Query("version create", 20, ALSO_MANY, number -> {
            var version = new Population.Version(all.versions() + (int) number, all.name(drawn(number, all.models())),
                    0, Instant.EPOCH);
            return new Request(MLFLOW + "model-versions/create",
                    "{\"name\":\"" + version.model() + "\",\"source\":\"" + version.source()
                            + "\",\"run_id\":\"" + version.run() + "\",\"tags\":[{\"key\":\"" + Population.VERSION_TAG
                            + "\",\"value\":\""
                            + version.tag() + "\"}]}",
                    version.run());
        });
    }

    private static LongFunction<Request> among(int choices, IntFunction<Request> request) {
        return number -> request.apply(drawn(number, choices));
    }

    private static int drawn(long number, int choices) {
        return new SplittableRandom(number).nextInt(choices);
    }
}
