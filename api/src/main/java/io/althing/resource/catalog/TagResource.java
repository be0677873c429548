package io.althing.resource.catalog;

import io.althing.http.Answer;
import io.althing.http.Call;
import io.althing.http.Resource;
import io.althing.http.Routes;
import io.althing.registry.Table;
import io.althing.registry.catalog.Tag;
import io.althing.registry.command.Command;
import io.althing.registry.values.ModelName;
import io.althing.resource.paging.Pages;
import io.althing.resource.paging.Row;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.Map;

/**
 * Tags of models. The busiest of all resources: a write is answered from its receipt, without waiting until this
 * node has applied it.
 */
public final class TagResource implements Resource {
    @Override
    public void bind(Routes routes) {
        routes.operation("getTag", call -> row(call).get(call));
        routes.operation("putTag", this::put);
        routes.operation("deleteTag", this::delete);
        routes.operation("listTags", call -> Pages.of(call, Table.TAGS, call.path("model", ModelName::new) + "/"));
    }

    private static Row<Tag> row(Call call) {
        String key = Table.key(call.path("model", ModelName::new), call.path("key"));
        return Row.of("tag", Table.TAGS, key, Tag::revision);
    }

    private Future<Answer> put(Call call) {
        var command = call.command(Command.SetTag.class, Map.of("model", call.path("model"), "key", call.path("key")),
                Map.of());
        return call.propose(command).map(receipt -> {
            var tag = new Tag(command.model(), command.key(), command.value(), receipt.index());
            return Call.written(receipt, Answer.ok(call.wire().json(tag)).revision(tag.revision()));
        });
    }

    private Future<Answer> delete(Call call) {
        var command = new Command.DeleteTag(call.path("model", ModelName::new), call.path("key"));
        return call.propose(command).map(receipt -> Call.written(receipt, gone()));
    }

    /** The answer to a deletion. */
    public static Answer gone() {
        return new Answer(204, "", Buffer.buffer(), Map.of());
    }
}
