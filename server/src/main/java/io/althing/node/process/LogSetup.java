package io.althing.node.process;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ConfiguratorRank;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.Layout;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.spi.ContextAwareBase;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * What every process logs, to standard error: one line an event that says when, how bad, who and what. In code, because each start would
 * parse a file anew. A file named by {@code -Dlogback.configurationFile}, or a {@code logback-test.xml}, takes its place;
 * {@code ALTHING_LOG=DEBUG} in the environment shows more, and {@code ALTHING_LOG_FORMAT=json} writes {@link JsonLines}.
 */
@ConfiguratorRank(ConfiguratorRank.CUSTOM_NORMAL_PRIORITY)
public final class LogSetup extends ContextAwareBase implements Configurator {
    private static final String LINE = "%d{yyyy-MM-dd'T'HH:mm:ss.SSS'Z', UTC} %-5level %-18logger{0} %words%n%rEx{8}";

    /** Libraries that warn of what is ordinary in a replicated group; what a person must know, our own classes say. */
    private static final Map<Level, List<String>> LIBRARIES = Map.of(
            Level.WARN, List.of("io.netty", "io.vertx"),
            // a server that closes refuses whoever connects in that moment; Vert.x lets Netty warn of that
            Level.ERROR, List.of("com.alipay.sofa.jraft", "io.micrometer", "io.netty.bootstrap.ServerBootstrap"),
            Level.OFF, List.of("com.alipay.sofa.jraft.rpc", "com.alipay.sofa.jraft.core.Replicator",
                    "com.alipay.sofa.jraft.core.ReplicatorGroupImpl", "com.alipay.remoting", "com.alipay.sofa.common"));

    @Override
    public ExecutionStatus configure(LoggerContext logs) {
        if (System.getProperty("logback.configurationFile") != null
                || LogSetup.class.getResource("/logback-test.xml") != null) {
            return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        }
        LIBRARIES.forEach((level, names) -> names.forEach(name -> logs.getLogger(name).setLevel(level)));
        logs.getLogger("io.althing").setLevel(Level.toLevel(
                Optional.ofNullable(System.getenv("ALTHING_LOG")).orElse("INFO"), Level.INFO));
        var root = logs.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.WARN);
        root.addAppender(errors(logs));
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    /** Whether a program reads the log. */
    public static boolean isJson() {
        return "json".equals(System.getenv("ALTHING_LOG_FORMAT"));
    }

    private static PatternLayout text() {
        var layout = new PatternLayout();
        layout.getInstanceConverterMap().put("words", LogLines.Indented::new);
        layout.setPattern(LINE);
        return layout;
    }

    private static ConsoleAppender<ILoggingEvent> errors(LoggerContext logs) {
        Layout<ILoggingEvent> layout = isJson() ? new JsonLines() : text();
        layout.setContext(logs);
        layout.start();
        var encoder = new LayoutWrappingEncoder<ILoggingEvent>();
        encoder.setContext(logs);
        encoder.setLayout(layout);
        encoder.start();
        var repeats = new LogLines.Repeats();
        repeats.start();
        var out = new ConsoleAppender<ILoggingEvent>();
        out.setContext(logs);
        out.setName("out");
        out.setTarget("System.err");
        out.addFilter(repeats);
        out.setEncoder(encoder);
        out.start();
        return out;
    }
}
