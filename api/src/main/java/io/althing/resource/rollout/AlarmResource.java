package io.althing.resource.rollout;

import io.althing.audit.json.Json;
import io.althing.http.Answer;
import io.althing.http.Call;
import io.althing.http.Resource;
import io.althing.http.Routes;
import io.althing.registry.Alarm;
import io.althing.registry.command.AcceptAlarms;
import io.althing.registry.command.Command;
import io.althing.registry.command.ReportAlarm;
import io.althing.registry.values.ModelName;
import io.althing.resource.paging.Pages;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;

/** Alarms about stable versions: listed, reported by regions and accepted by people. */
public final class AlarmResource implements Resource {
    @Override
    public void bind(Routes routes) {
        routes.operation("listAlarms",
                call -> call.read(Alarm::open).map(read -> call.fresh(read, list(call, read.value()))));
        routes.operation("reportAlarm", call -> {
            var command = call.command(ReportAlarm.class, Map.of("region", call.path("region")), Map.of());
            return change(call, command, command.model());
        });
        routes.operation("acceptAlarms", call -> {
            var command = call.command(AcceptAlarms.class, Map.of("model", call.path("model", ModelName::new).value()),
                    Map.of("regions", Json.array(List.of())));
            return change(call, command, command.model());
        });
    }

    /** Answers with the model's alarms that are open afterwards. */
    private static Future<Answer> change(Call call, Command command, ModelName model) {
        return call.propose(command).compose(receipt -> call.readBack(receipt, Alarm::open).map(read -> Call.written(
                receipt, list(call, read.value().stream().filter(alarm -> alarm.model().equals(model)).toList()))));
    }

    private static Answer list(Call call, List<Alarm> alarms) {
        return Answer.ok(Pages.whole(alarms.stream().map(call.wire()::json).toList()));
    }
}
