package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.client.ExitCode;
import io.althing.node.process.Build;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files of a release agree with each other. */
class ReleaseFilesTest {
    private static String read(String file) throws IOException {
        return Files.readString(Path.of("..", file));
    }

    @Test
    void all_name_the_same_version() throws IOException {
        String version = Build.NAME.replace("althing ", "");
        assertThat(read("pom.xml")).contains("<artifactId>althing</artifactId>\n  <version>" + version + "</version>");
        assertThat(read("deploy/helm/althing/Chart.yaml")).contains("appVersion: \"" + version + "\"");
        assertThat(read("api/python/pyproject.toml")).contains("\nversion = \"" + version + "\"");
        assertThat(read("CHANGELOG.md")).contains("\n## " + version + "\n");
        for (String page : List.of("README.md", "CONTRIBUTING.md", "docs/operate/install.md",
                "docs/operate/upgrades.md")) {
            assertThat(Pattern.compile("althing-(\\d+\\.\\d+\\.\\d+)").matcher(read(page)).results()
                    .map(found -> found.group(1))).as(page).containsOnly(version);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"node", "agent"})
    void a_service_is_not_restarted_after_the_exit_codes_that_need_a_person(String role) throws IOException {
        String sentence = read("docs/reference/exit-codes.md").split("Do not restart automatically after ", 2)[1].split(
                ":",
                2)[0];
        assertThat(read("deploy/systemd/althing-" + role + ".service"))
                .contains("RestartPreventExitStatus=" + sentence.replaceAll("\\D+", " ") + "\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bench registry --against etcd", "drill run routine", "chaos --help", "test --all"})
    void a_command_of_the_workshop_says_where_it_is(String command) {
        var err = new StringWriter();
        String[] words = command.split(" ");
        assertThat(Althing.commandLine(List.of(), words).setErr(new PrintWriter(err)).execute(words))
                .isEqualTo(ExitCode.USAGE);
        assertThat(err.toString()).contains("Clone Althing's repository and run `./althing " + words[0] + "`");
    }
}
