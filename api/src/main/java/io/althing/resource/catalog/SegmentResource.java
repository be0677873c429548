package io.althing.resource.catalog;

import io.althing.http.Answer;
import io.althing.http.Call;
import io.althing.http.Resource;
import io.althing.http.Routes;
import io.althing.registry.Segment;
import io.althing.registry.Table;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.values.ModelName;
import io.althing.resource.paging.Pages;
import io.althing.resource.paging.Row;
import io.vertx.core.Future;
import java.util.Map;

/** The segments of a model's users. */
public final class SegmentResource implements Resource {
    @Override
    public void bind(Routes routes) {
        routes.operation("listSegments",
                call -> Pages.of(call, Table.SEGMENTS, call.path("model", ModelName::new) + "/"));
        routes.operation("getSegment", call -> row(call, call.path("segment")).get(call));
        routes.operation("createSegment", SegmentResource::create);
        routes.operation("deleteSegment", SegmentResource::delete);
    }

    private static Row<Segment> row(Call call, String name) {
        return Row.of("segment", Table.SEGMENTS, Table.key(call.path("model", ModelName::new), name),
                Segment::revision);
    }

    private static Future<Answer> create(Call call) {
        var command = call.command(CatalogCommand.CreateSegment.class, Map.of("model", call.path("model")), Map.of());
        return call.propose(command).compose(receipt -> row(call, command.name()).after(call, receipt, 201,
                () -> Future.succeededFuture(
                        new Segment(command.model(), command.name(), command.attribute(), command.values(),
                                Segment.modelOf(command.model(), command.name()), receipt.index()))));
    }

    private static Future<Answer> delete(Call call) {
        var command = new CatalogCommand.DeleteSegment(call.path("model", ModelName::new), call.path("segment"));
        return call.propose(command).map(receipt -> Call.written(receipt, TagResource.gone()));
    }
}
