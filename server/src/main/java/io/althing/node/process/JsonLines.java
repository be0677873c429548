package io.althing.node.process;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.LayoutBase;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.client.JsonNodes;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;

/**
 * A log line as a JSON object for programs that collect logs: {@code time}, {@code level}, {@code logger}, {@code message}, {@code error} with its
 * trace, and what the line is about under {@code rollout}, {@code model}, {@code version}, {@code region}, {@code node} and {@code request}.
 */
final class JsonLines extends LayoutBase<ILoggingEvent> {
    private final LogLines.Words words = new LogLines.Words();

    @Override
    public String doLayout(ILoggingEvent event) {
        ObjectNode line = JsonNodes.object().put("time", event.getInstant().toString())
                .put("level", event.getLevel().toString()).put("logger", event.getLoggerName())
                .put("message", words.convert(event));
        for (Object argument : Optional.ofNullable(event.getArgumentArray()).orElse(new Object[0])) {
            name(argument).ifPresent(name -> line.put(name, argument.toString()));
        }
        Optional.ofNullable(event.getKeyValuePairs()).orElse(List.of()).stream().filter(pair -> pair.value != null)
                .forEach(pair -> line.put(pair.key, pair.value.toString()));
        Optional.ofNullable(event.getThrowableProxy())
                .ifPresent(fault -> line.put("error", ThrowableProxyUtil.asString(fault)));
        return line + "\n";
    }

    private static Optional<String> name(Object argument) {
        return switch (argument) {
            case null -> Optional.empty();
            case RolloutId rollout -> Optional.of("rollout");
            case ModelName model -> Optional.of("model");
            case VersionId version -> Optional.of("version");
            case Region region -> Optional.of("region");
            case NodeId node -> Optional.of("node");
            default -> Optional.empty();
        };
    }
}
