package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.althing.client.Endpoints;
import io.althing.client.ExitCode;
import io.althing.client.UserError;
import io.althing.node.process.ConfigException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class MistakesTest {
    @Test
    void an_option_before_its_subcommand_is_not_dropped_in_silence(@TempDir Path backups) {
        var said = new StringWriter();
        assertThat(Althing.commandLine(List.of(), "backup").setOut(new PrintWriter(said)).execute("backup",
                "--output=json", "list", backups.toString())).isEqualTo(ExitCode.OK);
        assertThat(said.toString()).startsWith("{");
    }

    @Test
    void a_wrong_configuration_is_a_line_of_the_log_where_a_program_reads_that() {
        var log = (Logger) LoggerFactory.getLogger(BadConfig.class);
        var lines = new ListAppender<ILoggingEvent>();
        lines.start();
        log.addAppender(lines);
        try {
            assertThat(BadConfig.exit(new ConfigException("node.json is empty"), true)).isEqualTo(ExitCode.USAGE);
        } finally {
            log.detachAppender(lines);
        }
        assertThat(lines.list).extracting(ILoggingEvent::getFormattedMessage).containsExactly("node.json is empty");
    }

    @Test
    void a_port_with_a_digit_too_many_is_a_mistake_of_the_file(@TempDir Path town) throws IOException {
        Path file = Files.writeString(town.resolve("endpoints.json"), """
                {"cluster": "town", "regions": [{"region": "us", "api": "https://127.0.0.1:77011"}]}""");
        assertThatThrownBy(() -> Endpoints.read(file)).isInstanceOf(UserError.class)
                .hasMessageContaining("api of us has no valid host and port");
    }
}
