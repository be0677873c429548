package io.althing.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.cli.CommandGroup;
import java.util.List;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

class CommandGroupsTest {

    @Test
    void every_command_and_its_group_say_what_they_do_and_answer_help() {
        List<CommandLine> groups = ServiceLoader.load(CommandGroup.class).stream()
                .map(group -> new CommandLine(group.get())).toList();

        assertThat(groups).extracting(CommandLine::getCommandName).containsExactly("bench", "drill", "chaos", "docs");
        for (CommandLine line : groups) {
            explained(line);
            assertThat(line.getCommand() instanceof Callable || !line.getSubcommands().isEmpty()).isTrue();
            line.getSubcommands().values().forEach(CommandGroupsTest::explained);
        }
    }

    private static void explained(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        assertThat(spec.usageMessage().description()).as(spec.name()).isNotEmpty();
        assertThat(spec.mixinStandardHelpOptions()).as(spec.name()).isTrue();
    }
}
