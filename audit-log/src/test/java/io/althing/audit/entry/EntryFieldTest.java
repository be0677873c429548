package io.althing.audit.entry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class EntryFieldTest {
    private static final byte[] ENTRY = """
            {"action":"act","actor":{"id":"zoë \\"z\\"","region":"eu"},"events":[\
            {"cause":{"id":"no actor","type":"no event"},"model":"old","to":"new","type":"model-renamed"},\
            {"files":[{"version":"1"}],"metrics":{"model":"no model"},"n":-1,"to":"no name","type":"moved"},\
            {"kept":[],"regions":["ap",["no region"],{"stable":"2"},"us"],"rollbackVote":"vote","time":"never"},\
            {"type":"version-renamed","value":"\\\\\\",\\"model\\":\\"quoted"}],\
            "requestId":"one","time":"2026-01-02T03:04:05Z"}""".getBytes(UTF_8);
    private static final RolloutSubjects SUBJECTS = new RolloutSubjects() {
        @Override
        public Optional<Subject> of(String rollout) {
            return Optional.of(new Subject("rolled", "3"));
        }

        @Override
        public Optional<String> rolloutOf(String rollbackVote) {
            return Optional.of("of-" + rollbackVote);
        }
    };

    @Test
    void a_name_counts_only_where_it_means_its_field() {
        assertThat(EntryRecord.of(0, ENTRY).fields(SUBJECTS)).isEqualTo(Map.of(EntryField.ACTION, Set.of("act"),
                EntryField.ACTOR, Set.of("zoë \"z\""), EntryField.REGION, Set.of("ap", "eu", "us"),
                EntryField.EVENT, Set.of("model-renamed", "moved", "version-renamed"),
                EntryField.MODEL, Set.of("old", "new", "rolled"), EntryField.VERSION, Set.of("1", "2", "3"),
                EntryField.ROLLOUT, Set.of("of-vote"), EntryField.REQUEST_ID, Set.of("one")));
        assertThat(EntryField.forEach(ENTRY, SUBJECTS, (_, _) -> {})).contains(Instant.parse("2026-01-02T03:04:05Z"));
    }

    @Test
    void damaged_bytes_stop_no_index() {
        assertThatCode(() -> {
            EntryField.valuesIn(("{\"a\":" + "[".repeat(100_000)).getBytes(UTF_8), SUBJECTS);
            for (int at = 0; at < ENTRY.length; at++) {
                EntryField.valuesIn(Arrays.copyOf(ENTRY, at), SUBJECTS);
                for (byte other : "\"\\{}[],é".getBytes(UTF_8)) {
                    byte[] damaged = ENTRY.clone();
                    damaged[at] = other;
                    EntryField.valuesIn(damaged, SUBJECTS);
                }
            }
        }).doesNotThrowAnyException();
    }
}
