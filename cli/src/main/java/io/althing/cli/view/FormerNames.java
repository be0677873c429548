package io.althing.cli.view;

import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.UserError;
import io.althing.history.Names;
import io.althing.registry.values.ModelName;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** What a model was called before. */
public final class FormerNames {
    private FormerNames() {}

    /** None if the node does not say. */
    public static Names of(ApiClient client, ModelName model) {
        try {
            ApiResponse answer = client.send(ApiRequest.get("/v1/models/" + model + "/names").briefly());
            return answer.ok() ? answer.as(Names.class) : Names.none(model);
        } catch (UserError _) {
            return Names.none(model);
        }
    }

    /** A line for each. */
    public static List<String> lines(Names names) {
        return names.former().stream().map(name -> names.model() + " was named " + name.model() + " until "
                + name.until().truncatedTo(ChronoUnit.SECONDS)).toList();
    }
}
