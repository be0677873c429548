package io.althing.cli.view;

import io.althing.answer.Lacking;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.UserError;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.Sha256;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The artifacts that policies name as {@code validation.dataset}. */
public final class RecordedRequests {
    private static final int NAMED = 5;
    private static final int MISSING = 404;

    private RecordedRequests() {}

    /**
     * A warning for each that every region says it lacks. Until a proposed policy names one, only the region that took it holds it.
     *
     * @param oneRegion whether the client leaves the other regions out
     */
    public static List<String> missing(ApiClient client, boolean oneRegion, List<RegionPolicy> files) {
        Map<String, SortedSet<String>> named = new TreeMap<>();
        files.stream().flatMap(file -> Stream.concat(Stream.of(file), file.forModels().stream()))
                .forEach(policy -> policy.validation().map(RegionPolicy.Validation::dataset).map(Sha256::value)
                        .ifPresent(digest -> named.computeIfAbsent(digest, first -> new TreeSet<>())
                                .add(policy.region().value())));
        return named.entrySet().stream()
                .filter(dataset -> client.places().stream()
                        .allMatch(place -> lacks(client.asking(List.of(place)), dataset.getKey())))
                .map(dataset -> (oneRegion ? client.places().getFirst().region() + " does not hold" : "no region holds")
                        + " the recorded requests sha256:" + dataset.getKey()
                        + (oneRegion ? "; unless another region does, " : ", so ")
                        + String.join(", ", dataset.getValue())
                        + " would refuse every version; store them: althing artifact put FILE")
                .toList();
    }

    /** The recorded requests and stored files that a node lacks, for people. */
    public static List<String> names(Lacking lacking) {
        return Stream
                .concat(lacking.recordedRequests().stream().map(digest -> "the recorded requests sha256:" + digest),
                        lacking.files().stream().map("the stored file "::concat))
                .toList();
    }

    /** The first few of the {@link #names}. */
    public static String some(List<String> lacking) {
        return lacking.stream().limit(NAMED)
                .collect(Collectors.joining(", ", "", lacking.size() > NAMED ? " and more" : ""));
    }

    private static boolean lacks(ApiClient region, String digest) {
        try {
            return region.send(ApiRequest.head("/v1/artifacts/" + digest).briefly()).status() == MISSING;
        } catch (UserError unreachable) {
            return false;
        }
    }
}
