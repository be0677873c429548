package io.althing.node.process;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.pattern.ClassicConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.helpers.MessageFormatter;

/** How a process's log reads: one line for one cause, and no traces of the language it is written in. */
public final class LogLines {
    private LogLines() {}

    /** The message, with the value of an {@link Optional} in place of its Java form, and how often it was left out before. */
    public static final class Words extends ClassicConverter {
        @Override
        public String convert(ILoggingEvent event) {
            Object[] arguments = event.getArgumentArray();
            boolean plain = arguments == null || Arrays.stream(arguments).noneMatch(Optional.class::isInstance);
            String message = plain
                    ? event.getFormattedMessage()
                    : MessageFormatter.arrayFormat(event.getMessage(),
                            Arrays.stream(arguments).map(Words::value).toArray()).getMessage();
            return message + Repeats.told(event);
        }

        private static Object value(Object argument) {
            return argument instanceof Optional<?> optional
                    ? optional.<Object>map(held -> held).orElse("none")
                    : argument;
        }
    }

    /** The words with their further lines indented, so that a pasted reason cannot pass for other entries. */
    public static final class Indented extends ClassicConverter {
        private final Words words = new Words();

        @Override
        public String convert(ILoggingEvent event) {
            return words.convert(event).replaceAll("\\R", "\n  ");
        }
    }

    /**
     * Lets a warning or error through when it is new, again after a minute, and then after pauses that double up to an hour. A time or size
     * in it makes no new one.
     */
    public static final class Repeats extends Filter<ILoggingEvent> {
        private static final Pattern MEASURED = Pattern.compile("[0-9.]+ ?(ms|s|bytes|MiB|times|entries)\\b");
        private static final long FIRST_PAUSE = 60_000;
        private static final long LONGEST_PAUSE = 3_600_000;
        private static final int REMEMBERED = 500;
        private static final Map<ILoggingEvent, Integer> LEFT_OUT = java.util.Collections
                .synchronizedMap(new java.util.WeakHashMap<>());

        private static final Seen NEVER = new Seen(0, 0, 0);

        private final Map<String, Seen> seen = new LinkedHashMap<>(16, 0.75f, true) {
            private static final long serialVersionUID = 1L;

            @Override
            protected boolean removeEldestEntry(Map.Entry<String, Seen> eldest) {
                return size() > REMEMBERED;
            }
        };

        private record Seen(long written, long pause, int leftOut) {}

        @Override
        public synchronized FilterReply decide(ILoggingEvent event) {
            if (!event.getLevel().isGreaterOrEqual(Level.WARN)) {
                return FilterReply.NEUTRAL;
            }
            String cause = event.getLoggerName() + MEASURED.matcher(event.getFormattedMessage()).replaceAll("$1");
            Seen before = seen.getOrDefault(cause, NEVER);
            long now = event.getTimeStamp();
            // the clock may have been set back
            if (Math.abs(now - before.written()) < before.pause()) {
                seen.put(cause, new Seen(before.written(), before.pause(), before.leftOut() + 1));
                return FilterReply.DENY;
            }
            boolean still = before.leftOut() > 0;
            long pause = still ? Math.min(LONGEST_PAUSE, 2 * before.pause()) : FIRST_PAUSE;
            seen.put(cause, new Seen(now, pause, 0));
            if (still) {
                LEFT_OUT.put(event, before.leftOut());
            }
            return FilterReply.NEUTRAL;
        }

        private static String told(ILoggingEvent event) {
            Integer times = LEFT_OUT.remove(event);
            return times == null ? "" : " (and " + times + " times since this was last written)";
        }
    }
}
