package io.althing.cli.view;

import io.althing.answer.Need;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.UserError;
import io.althing.registry.values.ModelName;
import java.io.PrintWriter;
import java.util.List;

/** What needs a person, as the console lists it. */
public final class Needs {
    private Needs() {}

    /** In the whole cluster; nothing if no node says. */
    public static List<Need> of(ApiClient client) {
        return read(client, "");
    }

    /** Where the model is served. */
    public static List<Need> of(ApiClient client, ModelName model) {
        return read(client, "&model=" + model);
    }

    private static List<Need> read(ApiClient client, String query) {
        try {
            return client.newest(ApiRequest.get("/v1/needs?consistency=local" + query)).items(Need.class);
        } catch (UserError _) {
            return List.of();
        }
    }

    /** The first of them, and an empty line after them. */
    public static void print(List<Need> needs, int most, PrintWriter out) {
        if (needs.isEmpty()) {
            return;
        }
        out.println("Needs a person:");
        needs.stream().limit(most).forEach(need -> out.println("- " + Views.oneLine(need.words())));
        if (needs.size() > most) {
            out.println("and " + (needs.size() - most) + " more; `althing status --all` lists them");
        }
        out.println();
    }
}
