package io.althing.chaos.script;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.chaos.arena.RegisterModel;
import io.althing.chaos.arena.ServedModel;
import io.althing.chaos.cluster.Waiting;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.Listing;
import io.althing.client.UserError;
import java.util.UUID;

/** The drill's own model on a cluster of somebody's own. All runs share it. */
record TargetModel(ApiClient client, String name) {

    static final String OWNER = "drill";
    static final int NOT_FOUND = 404;
    private static final int CONFLICT = 409;

    private String path() {
        return "/v1/models/" + name;
    }

    /** Creates what is not there yet. The versions for aliases have real files, since nodes and backups look for every file. */
    void create(ServedModel files) throws InterruptedException {
        if (lacks(path())) {
            change(ApiRequest
                    .post("/v1/models",
                            JsonNodes.object().put("model", name)
                                    .put("description", "written to and rolled out by drills").put("owner", OWNER)))
                    .orThrow();
        }
        for (int i = 0; i < RegisterModel.VERSIONS; i++) {
            if (lacks(path() + "/versions/v" + i)) {
                files.register(client, "v" + i);
            }
        }
    }

    /** Ends its rollouts, stops serving it, and deletes its tags and aliases. */
    void clear() throws InterruptedException {
        if (lacks(path())) {
            return;
        }
        for (JsonNode rollout : items("/v1/rollouts?active=true&model=" + name)) {
            end("/v1/rollouts/" + rollout.path("id").asText() + "/abort");
        }
        end(path() + "/stop");
        if (items(path() + "/serving").valueStream().anyMatch(target -> target.hasNonNull("stable"))) {
            throw new UserError(ExitCode.REFUSED, name + " is still served");
        }
        delete("/tags", "key");
        delete("/aliases", "name");
    }

    private void delete(String list, String field) throws InterruptedException {
        for (JsonNode item : items(path() + list)) {
            // one that is still being written to is left for the next run
            change(ApiRequest.delete(path() + list + "/" + item.path(field).asText())
                    .ifMatch(item.path("revision").asLong()));
        }
    }

    /** What has ended already is no failure. */
    private void end(String path) throws InterruptedException {
        ApiResponse answer = change(ApiRequest.post(path, JsonNodes.object().put("reason", "the drill ends")));
        if (answer.status() != NOT_FOUND && answer.status() != CONFLICT) {
            answer.orThrow();
        }
    }

    private JsonNode items(String path) {
        return Listing.all(client, path).path("items");
    }

    private boolean lacks(String path) throws InterruptedException {
        return Waiting.answer(client, ApiRequest.get(path)).status() == NOT_FOUND;
    }

    private ApiResponse change(ApiRequest request) throws InterruptedException {
        return Waiting.answer(client, request.withKey(UUID.randomUUID().toString()));
    }
}
