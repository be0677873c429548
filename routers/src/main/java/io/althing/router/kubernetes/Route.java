package io.althing.router.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.althing.codec.RecordJson;
import io.althing.registry.values.ModelName;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.WorkloadNames;
import java.io.IOException;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The object that holds a model's split. The same write puts the whole split into an annotation, for the agent that comes next. Any thread. */
interface Route {
    String RECORD = "split.althing.io/";
    RecordJson JSON = new RecordJson();

    Kind kind();

    String name(ModelName model);

    /** In basis points. */
    int weightStep();

    /**
     * Changes the object so that it has the split.
     *
     * @throws io.althing.serving.route.RouterUnavailableException if it cannot have it
     */
    void steer(ObjectNode object, ActualWeights split);

    /** Where the object sends the requests that the split is about, in words that differ whenever that does. */
    String traffic(JsonNode object, ActualWeights split);

    /** Why its controller has not taken it; empty if it has. */
    Optional<String> unaccepted(JsonNode object, ActualWeights split);

    /** Lets other objects follow a split that the route has. Called again and again. */
    default void follow(ActualWeights split) throws IOException {}

    default ObjectNode with(ObjectNode object, ActualWeights split) {
        ObjectNode copy = object.deepCopy();
        steer(copy, split);
        copy.withObject("/metadata/annotations").put(RECORD + WorkloadNames.of(split.model()), new String(JSON.write(
                ActualWeights.class,
                new ActualWeights(split.model(), split.index(), split.stable(), split.canary(), Optional.empty())),
                UTF_8));
        return copy;
    }

    default boolean has(ObjectNode object, ActualWeights split) {
        return traffic(object, split).equals(traffic(with(object, split), split));
    }

    /** The split that an agent wrote last, whatever has become of the traffic. */
    static Optional<ActualWeights> recorded(JsonNode object, ModelName model) {
        try {
            return Optional.of(JSON.read(ActualWeights.class,
                    Cluster.annotation(object, RECORD + WorkloadNames.of(model)).getBytes(UTF_8),
                    RecordJson.Reading.TOLERANT))
                    .filter(split -> split.model().equals(model));
        } catch (RecordJson.Problem | IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
