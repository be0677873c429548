package io.althing.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReferenceTest {
    private static final Path PAGE = Path.of("page.md");
    private static final String END = "<!-- end -->\n";

    @Test
    void the_reference_pages_say_what_their_sources_say_and_everything_is_described() {
        Reference reference = Reference.of(Path.of("..").toAbsolutePath().normalize());
        assertThat(reference.faults()).as("Describe these at their source, then run `./althing docs`").isEmpty();
        assertThat(reference.stale().keySet()).as("These pages are stale; run `./althing docs`").isEmpty();
    }

    @Test
    void an_entry_goes_to_the_longest_name_that_selects_it_and_written_text_stays() {
        String page = "Top\n<!-- generated s api -->\nold\n" + END + "Between\n<!-- generated s api.tls -->\n" + END;
        Reference reference = reference(page, Entry.row("api.tls.key", "a|b"), Entry.row("api.port", "costs $1"));
        assertThat(reference.faults()).isEmpty();
        String fresh = "Top\n<!-- generated s api -->\n\n| costs $1 |\n\n" + END
                + "Between\n<!-- generated s api.tls -->\n\n| a\\|b |\n\n" + END;
        assertThat(reference.stale()).isEqualTo(Map.of(PAGE, fresh));
    }

    @Test
    void an_entry_without_a_description_or_a_place_and_a_name_that_selects_nothing_are_faults() {
        assertThat(reference("<!-- generated s api gone -->\n" + END, Entry.row("api.port", "port", " "),
                Entry.row("apiary", "bees")).faults())
                .containsExactly("s: api.port has no description",
                        "s: apiary is on no page; name it in a marker <!-- generated s ... -->",
                        "s: the marker's name 'gone' selects nothing");
    }

    private static Reference reference(String page, Entry... entries) {
        return new Reference(Map.of(PAGE, page), Map.of("s", new Source("", List.of(entries))));
    }
}
